// Groups the failures and retries of any number of runs by cause.

import { FAILED } from './run.js';

const VARIABLE = '…';  // marks a variable part of a message pattern
const CAUSED_BY = '\nCaused by: ';  // separates a message from its root cause

const patternOf = cause => cause?.pattern ?? cause?.text ?? '';
const keyOf = cause => `${cause?.kind}: ${patternOf(cause)}`;

/** Collects tasks by cause. */
class CauseGroups {
  #groups = new Map();

  of(cause) {
    const key = keyOf(cause);
    if (!this.#groups.has(key)) this.#groups.set(key, { key, cause, tasks: [], messages: new Set(), count: 0 });
    return this.#groups.get(key);
  }

  add(cause, message, run, row) {
    const group = this.of(cause), last = group.tasks.at(-1);
    group.messages.add(message);
    if (last?.run === run && last.row === row) return;  // count a task only once, even if several attempts failed
    group.tasks.push({ run, row, cause });
    group.count++;
  }

  /** The groups as { key, kind, text, detail, tasks, count }, largest first. */
  get sorted() {
    return [...this.#groups.values()].sort((a, b) => b.count - a.count).map(({ key, cause, tasks, messages, count }) => (
      { key, kind: cause?.kind ?? '', text: commonText(patternOf(cause), [...messages]), detail: cause?.detail, tasks, count }));
  }
}

/**
 * Groups failures by cause, most frequent first. `count` includes failures that are not listed individually. A group of failed pipeline
 * elements has a `stage` and `samples` instead of tasks.
 */
export function failureGroups(runs) {
  const groups = new CauseGroups();
  for (const run of runs) {
    const passedOn = failuresWithin(run);
    for (let row = 0; row < run.tasks.count; row++) {
      if (run.tasks.outcome[row] !== FAILED) continue;
      const more = run.more.get(row), cause = run.causes.get(more?.cause), message = more?.text ?? cause?.text ?? '';
      if (!passedOn.has(`${run.tasks.index[row]} ${message}`)) groups.add(cause, message, run, row);
    }
    for (const [number, count] of run.mergedFailures) groups.of(run.causes.get(number)).count += count;
  }
  return [...groups.sorted, ...elementGroups(runs)].sort((a, b) => b.count - a.count);
}

/** Groups failed pipeline elements by stage and exception class. The first sample represents its group. */
function elementGroups(runs) {
  const groups = new Map();
  for (const run of runs) {
    for (const { stage, kind, count, isExhausted } of run.failedElements) {
      const key = JSON.stringify([run.name, stage, kind, isExhausted]);
      if (!groups.has(key)) groups.set(key, { key, kind, stage, isExhausted, tasks: [], samples: [], count: 0 });
      groups.get(key).samples.push(...run.samples.filter(sample => sample.failedIn === stage && sample.kind === kind));
      groups.get(key).count += count;
    }
  }
  return [...groups.values()].map(group => {
    const [{ text = '', detail } = {}] = group.samples;
    return { ...group, text, detail, isExample: group.samples.some(other => other.text !== text) };
  });
}

/** Whether the tasks or elements of a group returned a rejected result instead of throwing. */
export function areExhausted({ tasks, isExhausted }) {
  return isExhausted ?? (tasks.length > 0 && tasks.every(({ run, row }) => run.isExhausted(row)));
}

/** Returns a "parent task index, message" key for each failure in a nested run, so that a rethrown failure is not counted twice. */
function failuresWithin(outer) {
  const found = new Set();
  for (const run of outer.inner) {
    for (const more of run.more.values()) {
      if (more.cause) found.add(`${run.outerTask} ${more.text ?? run.causes.get(more.cause)?.text}`);
    }
  }
  return found;
}

/** Groups the tasks that were retried, or await a retry, by the failures that caused their retries. */
export function retryGroups(runs) {
  const groups = new CauseGroups();
  for (const run of runs) {
    for (const row of run.more.keys()) {
      const awaitsRetry = run.awaitsRetry(row);
      if (!awaitsRetry && !run.isRetried(row)) continue;
      for (const { cause, message } of run.attemptsOf(row).slice(0, awaitsRetry ? undefined : -1)) {
        if (cause) groups.add(cause, message, run, row);
      }
    }
  }
  return groups.sorted;
}

/** Returns the pattern, filling in each placeholder that has the same value in all messages. */
export function commonText(pattern, messages) {
  if (messages.length === 1) return messages[0];
  const fixed = pattern.split(VARIABLE);
  const parts = messages.map(message => variableParts(fixed, message));
  const common = place => {
    const first = parts[0]?.[place];
    return first !== undefined && parts.every(own => own?.[place] === first) ? first : VARIABLE;
  };
  return fixed.map((text, place) => (place ? common(place - 1) : '') + text).join('');
}

/** Returns the substrings of `message` between the `fixed` parts of a pattern, or undefined if the message does not match. */
function variableParts(fixed, message) {
  if (!message.startsWith(fixed[0]) || !message.endsWith(fixed.at(-1))) return undefined;
  const parts = [];
  let from = fixed[0].length;
  for (let place = 1; place < fixed.length; place++) {
    const to = place === fixed.length - 1 ? message.length - fixed[place].length : message.indexOf(fixed[place], from + 1);
    if (to < from) return undefined;
    parts.push(message.slice(from, to));
    from = to + fixed[place].length;
  }
  return parts;
}

/** Splits a failure into a `title`, preferably its root cause, and a `context` with the outer exception's type and message. */
export function titleOf(kind = '', text = '') {
  const oneLine = part => part.trim().replace(/\s*\n\s*/g, ' ').replace(/^…: /, '');
  const at = text.lastIndexOf(CAUSED_BY);
  if (at < 0) return text && text !== VARIABLE ? { title: oneLine(text), context: kind } : { title: kind || 'unknown cause', context: '' };
  const outer = oneLine(text.slice(0, at)), root = oneLine(text.slice(at + CAUSED_BY.length));
  const hasMessage = root.includes(': ');
  return hasMessage || !outer ? { title: root, context: [kind, outer].filter(Boolean).join(': ') } : { title: `${outer} (${root})`, context: kind };
}
