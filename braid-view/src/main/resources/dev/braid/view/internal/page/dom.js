// Builds DOM elements. All text is sanitized with visible() here, so that callers cannot forget to do it.

import { middle, visible, visibleLines } from './text.js';
import { formatAddress } from './address.js';

export const byId = id => document.getElementById(id);
export const withKey = (key, root = document) => root.querySelector(`[data-key="${CSS.escape(key)}"]`);

/** Creates an element. Undefined attributes and children are skipped, and arrays of children are flattened. */
export function element(tag, attributes, ...children) {
  const result = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined) result.setAttribute(name, visible(value));
  }
  append(result, children);
  return result;
}

function append(parent, children) {
  for (const child of children.flat(Infinity)) {
    if (child !== undefined) parent.append(child instanceof Node ? child : visible(child));
  }
}

let keptRange;  // the user's text selection, which is preserved during automatic updates

/** Calls `change`, during which fill() skips elements that contain selected text, because the user may be about to copy it. */
export function keepingSelection(change) {
  const selection = getSelection();
  keptRange = selection.isCollapsed ? undefined : selection.getRangeAt(0);
  try {
    change();
  } finally {
    keptRange = undefined;
  }
}

/**
 * Updates an element's content, replacing only the nodes that changed, so that the live dashboard's frequent refreshes do not disturb
 * scrolling. Focus and the open state of details elements are preserved by matching their data-key attributes. If the focused element is
 * gone, `parent` takes the focus, so that the user keeps their place in the tab order.
 */
export function fill(parent, ...children) {
  if (keptRange?.intersectsNode(parent)) return parent;
  const focused = document.activeElement;
  parent.classList.add('filled');
  const next = parent.cloneNode();
  append(next, children);
  const wasOpen = new Map([...parent.querySelectorAll('details')].map(details => [details.dataset.key, details.open]));
  for (const details of next.querySelectorAll('details')) details.open = wasOpen.get(details.dataset.key) ?? details.open;
  replaceDifferent(parent, [...next.childNodes]);
  if (focused && !focused.isConnected) restoreFocus(parent, focused.dataset.key);
  return parent;
}

function restoreFocus(parent, key) {
  withKey(key, parent)?.focus({ preventScroll: true });
  if (parent.contains(document.activeElement)) return;
  parent.tabIndex = -1;
  parent.focus({ preventScroll: true });
}

function replaceDifferent(parent, nodes) {
  const old = [...parent.childNodes];
  nodes.forEach((node, place) => {
    if (place >= old.length) parent.append(node);
    else if (old[place].isEqualNode(node)) return;
    else if (node instanceof Element && old[place].cloneNode().isEqualNode(node.cloneNode())) replaceDifferent(old[place], [...node.childNodes]);
    else old[place].replaceWith(node);
  });
  for (const node of old.slice(nodes.length)) node.remove();
}

/** Renders multiline text, such as a stack trace, and highlights the matches of `pattern`. */
export function lines(text, key, pattern) {
  const result = element('pre', { tabindex: 0, 'data-key': key });
  const parts = pattern ? visibleLines(text).split(new RegExp(`(${pattern.source})`, 'i')) : [visibleLines(text)];
  parts.forEach((part, place) => result.append(place % 2 ? Object.assign(element('mark', {}), { textContent: part }) : part));
  return result;
}

/** Creates an in-page link, whose clicks main.js handles. `key` distinguishes links that have the same address. */
export function link(address, key, text, attributes = {}) {
  const href = formatAddress(address);
  return element('a', { href, 'data-key': key + href, ...attributes }, text);
}

/** Creates a link that selects a task. The task's name is abbreviated to `maxLength` characters. */
export function taskLink({ run, row }, key, maxLength = 42) {
  const name = run.nameOf(row), shown = middle(name, maxLength);
  return link({ run: run.id, task: run.tasks.index[row] }, key, shown, { title: shown === name ? undefined : name });
}

export function runLink(run, key, current) {
  return link({ run: run.id }, key, middle(run.label, 60), { 'aria-current': current });
}

/** Creates a link that filters a run's tasks by a group. Without a run, returns just the group's name. */
export function groupLink(run, { kind, name }, key) {
  return run ? link({ run: run.id, [kind]: name }, key, middle(name, 60)) : middle(name, 60);
}

/** Creates a bar whose width and offset are fractions of its container's width. */
export function bar(kind, share, offset = 0) {
  const result = element('span', { class: `bar ${kind}` });
  result.style.width = `${100 * share}%`;
  result.style.marginLeft = `${100 * offset}%`;
  return result;
}

/** Renders an outcome as a symbol and a word, so that it is never conveyed by color alone. */
export function mark(outcome, text = outcome) {
  return element('span', { class: `mark ${outcome}` }, text);
}

export function facts(root, pairs) {
  return fill(root, pairs.map(([name, value]) => element('div', {}, element('dt', {}, name), element('dd', {}, value))));
}

/** Fills a table. Each heading is either a string or a ready-made element. */
export function table(root, headings, rows) {
  const heads = headings.map(heading => heading instanceof Node ? heading : element('th', { scope: 'col' }, heading));
  const body = rows.map(cells => element('tr', {}, cells.map(cell => element('td', {}, cell))));
  return fill(root, element('thead', {}, element('tr', {}, heads)), element('tbody', {}, body));
}
