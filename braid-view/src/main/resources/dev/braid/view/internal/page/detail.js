// Renders a task's stack trace or output, and the command that reruns the task.

import { element, lines } from './dom.js';
import { causesFirst } from './stack.js';

/** Renders a stack trace or process output. If it has causes, they come first, and the full text is collapsed unless `pattern` matches. */
export function detailOf(text, key, pattern) {
  if (!text) return [];
  const causes = causesFirst(text);
  if (!causes) return lines(text, `text${key}`, pattern);
  const isFound = Boolean(pattern?.test(text));
  return [
    lines(causes, `causes${key}`, pattern),
    element('details', { class: 'whole', 'data-key': `whole${isFound}${key}`, open: isFound ? '' : undefined },
      element('summary', { 'data-key': `full${key}` }, 'Full text'),
      lines(text, `text${key}`, pattern)),
  ];
}

export function commandOf(command, key, label) {
  return command && element('p', { class: 'command' },
    label ? element('small', {}, label) : undefined,
    // Invisible characters are displayed as symbols, so keep the exact command for the Copy button.
    element('code', { tabindex: 0, 'data-key': `code${key}`, 'data-exact': encodeURIComponent(JSON.stringify(command)) }, command),
    element('button', { 'data-key': `copy${key}`, 'aria-label': 'Copy command' }, 'Copy'));
}

/** Copies the command next to `button` to the clipboard. If the browser denies access, selects the command instead. */
export async function copyCommand(button) {
  const code = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(JSON.parse(decodeURIComponent(code.dataset.exact)));
    button.textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(code);
  }
}
