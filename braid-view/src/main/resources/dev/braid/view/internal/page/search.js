// Implements full-text search and filtering of tasks.

import { plural } from './text.js';
import { CANCELLED, FAILED, RUNNING } from './run.js';
import { sum } from './statistics.js';
import { GROUP_KINDS } from './groups.js';

const STATE_TESTS = {
  failed: (run, row) => run.tasks.outcome[row] === FAILED && !run.isExhausted(row),
  exhausted: (run, row) => run.isExhausted(row),
  retried: (run, row) => run.isRetried(row),
  cancelled: (run, row) => run.tasks.outcome[row] === CANCELLED,
  running: (run, row) => run.tasks.outcome[row] === RUNNING,
};

/** Converts a query to regular expressions that must all match. An ellipsis is a wildcard, so users can search for abbreviated text. */
export function patternsOf(text = '') {
  const parts = text.split('…').map(part => part.trim()).filter(Boolean);
  return parts.map(part => new RegExp(inBothForms(part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).replace(/\s+/g, '\\s+'), 'i'));
}

/** Makes each accented letter of a pattern match whether it is composed or decomposed, so that unnormalized text can be highlighted. */
const inBothForms = source => source.normalize().replace(/\P{ASCII}/gu, letter => (
  letter === letter.normalize('NFD') ? letter : `(?:${letter}|${letter.normalize('NFD')})`));

export const isMatch = (pattern, text) => text !== undefined && pattern.test(text.normalize('NFD'));

/** Explains that a search cannot find the tasks of `runs` that have not started. Returns an empty string if the runs have completed. */
export function describeUnlisted(runs) {
  const count = sum(runs.map(run => run.counts.notStarted));
  if (runs.some(run => run.log.isAlive && !run.ended)) return 'Inputs are not listed until their tasks start.';
  if (count && !runs.some(run => run.hasUnreadInput)) return `${plural(count, 'task')} never started, and such inputs are not listed.`;
  return runs.every(run => run.ended?.outcome === 'completed') ? '' : 'Inputs that never started are not listed.';
}

/**
 * Returns { matches, rows }: a match flag for each row, and the matching rows sorted by start time. Returns null if there are no criteria.
 * The criteria in `wanted` are `search` (text), `only` (a task state), `cause` (a cause ID), `key`, `host` and `member`.
 */
export function search(run, wanted) {
  const tests = GROUP_KINDS.filter(kind => wanted[kind]).map(kind => row => run.groupOf(row, kind) === wanted[kind]);
  if (Object.hasOwn(STATE_TESTS, wanted.only)) tests.push(row => STATE_TESTS[wanted.only](run, row));
  if (wanted.cause) tests.push(row => hasCause(run, row, Number(wanted.cause), wanted.only));
  tests.push(...patternsOf(wanted.search).map(pattern => textTest(run, pattern)));
  if (!tests.length) return null;
  const matches = new Uint8Array(run.tasks.count);
  const rows = [];
  for (let row = 0; row < matches.length; row++) {
    if (!tests.every(test => test(row))) continue;
    matches[row] = 1;
    rows.push(row);
  }
  const { start } = run.tasks;
  rows.sort((a, b) => start[a] - start[b]);
  return { matches, rows };
}

function hasCause(run, row, number, only) {
  const isOfAttempt = () => run.attemptsOf(row).some(({ cause }) => cause?.cause === number);
  return only === 'retried' ? isOfAttempt() : run.more.get(row)?.cause === number || (!only && isOfAttempt());
}

function textTest(run, pattern) {
  const has = text => isMatch(pattern, text);
  const causes = [...run.causes.values()];
  const [byKind, byDetail] = ['kind', 'detail'].map(field => new Set(causes.filter(cause => has(cause[field]))));
  return row => {
    if (has(run.nameOf(row))) return true;
    const more = run.more.get(row);
    if (!more) return false;
    const cause = run.causes.get(more.cause);
    // Tasks with the same cause share the first task's stack trace. Ignore a match in that task's message if this task has its own.
    const isInDetail = more.detail === undefined ? byDetail.has(cause) && (more.text === undefined || !has(cause.text)) : has(more.detail);
    return isInDetail || byKind.has(cause) || [more.text ?? cause?.text, more.command, more.key, more.member].some(has)
      || run.attemptsOf(row).some(attempt => has(attempt.message) || byKind.has(attempt.cause));
  };
}
