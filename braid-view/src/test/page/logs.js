// Helpers that build small logs for tests.

import { Log } from '../../main/resources/dev/braid/view/internal/page/log.js';

/** Builds a log from lines, which can be strings or objects. */
export function logOf(...lines) {
  const log = new Log();
  log.readAll(['{"braid":1,"at":0}', ...lines.flat().map(line => typeof line === 'string' ? line : JSON.stringify(line))].join('\n'));
  return log;
}

/**
 * Returns the log lines of a run whose tasks all start at time 0. A task is [name, milliseconds, outcome, optional fields].
 * Pass `end: null` for an unfinished run.
 */
export function runOf(run, tasks, { causes = [], end = { outcome: 'completed' }, ...first } = {}) {
  const ended = tasks.map(([name, millis, outcome = 0, more], index) => [index, index, 0, 1000 * millis, outcome, name, more]);
  const last = Math.max(0, ...ended.map(([, , , took]) => took));
  return [
    { run, began: 0, name: 'run', ...first },
    ...causes.map((cause, place) => ({ run, cause: place + 1, kind: 'IOException', ...cause })),
    { run, now: last, ended },
    ...end ? [{ run, end: last, ...end }] : [],
  ];
}

export const quick = (count, name = i => `t${i}`, millis = 10) => Array.from({ length: count }, (_, i) => [name(i), millis]);
