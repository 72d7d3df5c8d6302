// Builds elements. All text goes through visible() here, so that no caller can forget it.

import { middle, visible, visibleLines } from './text.js';
import { formatAddress } from './address.js';

export const byId = id => document.getElementById(id);
export const withKey = key => document.querySelector(`[data-key="${CSS.escape(key)}"]`);

/** An element. Attributes and children that are undefined are left out; a child may be a list of children. */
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

let keptRange;  // what the user has selected, while the page changes by itself

/** Calls `change`, in which no element is filled that holds selected text: the user may be about to copy it. */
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
 * Replaces those descendants of an element that differ: a live page changes ten times a second, and people scroll in it. The focus stays on
 * the element with the same data-key, and details with one stay open or closed.
 */
export function fill(parent, ...children) {
  if (keptRange?.intersectsNode(parent)) return parent;
  const { activeElement } = document;
  const focused = parent.contains(activeElement) ? activeElement.dataset.key : undefined;
  const next = parent.cloneNode();
  append(next, children);
  const wasOpen = new Map([...parent.querySelectorAll('details')].map(details => [details.dataset.key, details.open]));
  for (const details of next.querySelectorAll('details')) details.open = wasOpen.get(details.dataset.key) ?? details.open;
  replaceDifferent(parent, [...next.childNodes]);
  if (focused) withKey(focused)?.focus({ preventScroll: true });
  return parent;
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

/** Text of several lines, such as a stack trace. What `pattern` finds in it is marked. */
export function lines(text, pattern) {
  const result = element('pre', { tabindex: 0 });
  const parts = pattern ? visibleLines(text).split(new RegExp(`(${pattern.source})`, 'i')) : [visibleLines(text)];
  parts.forEach((part, place) => result.append(place % 2 ? Object.assign(element('mark', {}), { textContent: part }) : part));
  return result;
}

/** A link to what an address shows; main.js listens. `key` tells it from others to the same address. */
export function link(address, key, text, attributes = {}) {
  const href = formatAddress(address);
  return element('a', { href, 'data-key': key + href, ...attributes }, text);
}

/** A link that selects a task, with at most `most` letters of its name. */
export function taskLink({ run, row }, key, most = 42) {
  const name = run.nameOf(row), shown = middle(name, most);
  return link({ run: run.id, task: run.tasks.index[row] }, key, shown, { title: shown === name ? undefined : name });
}

export function runLink(run, key, current) {
  return link({ run: run.id }, key, middle(run.label, 60), { 'aria-current': current });
}

/** A link to the tasks of a run in one group; only the name if no run is given. */
export function groupLink(run, { kind, name }, key) {
  return run ? link({ run: run.id, [kind]: name }, key, middle(name, 60)) : middle(name, 60);
}

/** A bar that fills a share of its place. */
export function bar(kind, share, offset = 0) {
  const result = element('span', { class: `bar ${kind}` });
  result.style.width = `${100 * share}%`;
  result.style.marginLeft = `${100 * offset}%`;
  return result;
}

/** An outcome: a shape and a word, so that colour is never alone. */
export function mark(outcome, text = outcome) {
  return element('span', { class: `mark ${outcome}` }, text);
}

export function facts(root, pairs) {
  return fill(root, pairs.map(([name, value]) => element('div', {}, element('dt', {}, name), element('dd', {}, value))));
}

/** Fills a table. A heading is a text, or an element of its own. */
export function table(root, headings, rows) {
  const heads = headings.map(heading => heading instanceof Node ? heading : element('th', { scope: 'col' }, heading));
  const body = rows.map(cells => element('tr', {}, cells.map(cell => element('td', {}, cell))));
  return fill(root, element('thead', {}, element('tr', {}, heads)), element('tbody', {}, body));
}
