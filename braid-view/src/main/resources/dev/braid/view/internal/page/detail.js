// The stack or the output of a task, and the command that runs it again.

import { element, lines } from './dom.js';
import { causesFirst } from './stack.js';

/** A stack or an output. If it has causes, they stand first, and the whole text below them is open only if `pattern` finds something. */
export function detailOf(text, key, pattern) {
  if (!text) return [];
  const causes = causesFirst(text);
  if (!causes) return lines(text, pattern);
  const isFound = Boolean(pattern?.test(text));
  return [
    lines(causes, pattern),
    element('details', { class: 'whole', 'data-key': `whole${isFound}${key}`, open: isFound ? '' : undefined },
      element('summary', {}, 'Full text'),
      lines(text, pattern)),
  ];
}

export function commandOf(command, key, label) {
  return command && element('p', { class: 'command' },
    label ? element('small', {}, label) : undefined,
    // The text shows invisible characters as symbols, but a copy needs the characters themselves.
    element('code', { tabindex: 0, 'data-exact': encodeURIComponent(JSON.stringify(command)) }, command),
    element('button', { 'data-key': `copy${key}`, 'aria-label': 'Copy command' }, 'Copy'));
}

/** Copies the command beside a button. Where the browser forbids that, the command stays selected. */
export async function copyCommand(button) {
  const code = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(JSON.parse(decodeURIComponent(code.dataset.exact)));
    button.textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(code);
  }
}
