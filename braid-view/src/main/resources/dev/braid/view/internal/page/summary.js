// Summarizes the outcomes and task counts of runs as text.

import { duration, number, plural } from './text.js';
import { sum } from './statistics.js';

const EXHAUSTED = 'with retries exhausted';

// The tone (good, bad or running), label and default reason for each run outcome.
const STATES = {
  running: { tone: 'running', word: 'Running' },
  lost: { tone: 'bad', word: 'Connection lost' },
  stale: { tone: 'bad', word: 'Out of date' },
  cutOff: { tone: 'bad', word: 'Incomplete' },
  completed: { tone: 'good', word: 'Completed' },
  satisfied: { tone: 'good', word: 'Satisfied', reason: 'enough results; the remaining tasks were cancelled' },
  failed: { tone: 'bad', word: 'Stopped by a failure' },
  deadline: { tone: 'bad', word: 'Deadline exceeded' },
  interrupted: { tone: 'bad', word: 'Interrupted' },
  cancelled: { tone: 'bad', word: 'Cancelled' },
  stopped: { tone: 'bad', word: 'Stopped' },
  unknown: { tone: 'bad', word: 'End unknown' },
};

/** Returns a run's state as { tone, word, reason }. An unfinished run is "Running" if its log is still growing, or else "Incomplete". */
export function stateOf(run, isAlive) {
  const outcome = run.ended?.outcome ?? run.log.silence ?? (isAlive ? 'running' : 'cutOff');
  const { tone, word, reason = '' } = STATES[outcome] ?? { tone: 'bad', word: outcome };
  const losses = listCounts(lossesOf(run), '');
  if (outcome === 'completed' && losses) return { tone: 'bad', word: `${word}, ${losses}`, reason };
  return { tone, word, reason: run.ended?.cause ?? reason };
}

/** Counts a run's failures and exhausted retries. For a pipeline, the counts include its stages. */
export function lossesOf(run) {
  const runs = run.elements ? [run, ...run.allWithin.filter(inner => inner.stage)] : [run];
  const elements = test => sum(runs.flatMap(each => each.failedElements).filter(test).map(({ count }) => count));
  // A failure that stops a stage also fails the pipeline's own task.
  const stages = runs.slice(1), isPassedOn = stages.some(stage => stage.ended?.outcome === 'failed' && stage.counts.failed);
  return {
    failed: sum((isPassedOn ? stages : runs).map(each => each.counts.failed)) + elements(group => !group.isExhausted),
    [EXHAUSTED]: sum(runs.map(each => each.counts.exhausted)) + elements(group => group.isExhausted),
  };
}

/** Returns the combined state of all runs in a log. */
export function stateOfAll(log) {
  if (log.outermost.length === 1) return stateOf(log.first, log.isAlive);
  const runs = log.inOrder, count = test => runs.filter(test).length;
  const failed = count(hasFailed), open = count(run => !run.ended), stopped = count(isStopped);
  const unknown = count(run => isEndUnknown(run) && !hasFailed(run));
  const counts = listCounts(
    { failed, [log.isAlive ? 'running' : 'incomplete']: open, stopped, 'with an unknown end': unknown }, 'none failed');
  if (open && log.silence) return { ...STATES[log.silence], reason: counts };
  const isBad = failed || stopped || unknown || (open && !log.isAlive);
  return { tone: isBad ? 'bad' : open ? 'running' : 'good', word: `${plural(runs.length, runs.every(run => run.stage) ? 'stage' : 'run')}: ${counts}`, reason: '' };
}

/** Returns whether a run failed. Cancellation does not count, because it often just means that the result was no longer needed. */
export function hasFailed(run) {
  const outcome = run.ended?.outcome;
  if (outcome === 'completed' || outcome === 'unknown') return Object.values(lossesOf(run)).some(Boolean);
  return outcome === 'failed' || outcome === 'deadline';
}

/** Returns whether a run was replayed from JSON lines that do not prove how it ended. It may have had more tasks. */
export const isEndUnknown = run => run.ended?.outcome === 'unknown';

const isStopped = run => run.outerRun === undefined && ['cancelled', 'interrupted', 'stopped'].includes(run.ended?.outcome);

/** Returns the combined task counts of `runs`, and the time from the earliest start to the latest update. */
export function totalsOf(runs) {
  const began = runs.reduce((first, run) => Math.min(first, run.began), Infinity);
  const now = runs.reduce((last, run) => Math.max(last, run.now), began);
  const counts = Object.keys(runs[0].counts).map(name => [name, sum(runs.map(run => run.counts[name]))]);
  return { ...Object.fromEntries(counts), began, length: now - began };
}

/** Summarizes the task counts of `runs` in a sentence. `usual` holds the percentiles of the task durations. */
export function summaryOf(runs, isAlive, usual) {
  const { all, notStarted, length, succeeded, failed, exhausted, cancelled, running } = totalsOf(runs);
  const begun = { succeeded, failed, [EXHAUSTED]: exhausted, cancelled, [runs[0].wordFor('running')]: running };
  const tasks = plural(all, 'task'), took = duration(length);
  const half = usual.count < 2 ? '' : `; ${describeHalf(usual)}`;
  const unstarted = runs.some(run => run.hasUnreadInput) ? 'or more not started' : 'not started';
  if (runs.every(run => run.ended)) return `${tasks} in ${took}: ${listCounts({ ...begun, [unstarted]: notStarted })}${half}`;
  if (isAlive) return `${tasks}, ${took} so far: ${listCounts({ ...begun, waiting: notStarted })}${half}`;
  return `${tasks}, after ${took}: ${listCounts({ ...begun, 'not started': notStarted })}${half}`;
}

/** Summarizes the element counts of the pipelines in `runs`, or returns an empty string if there are no pipelines. */
export function elementsOf(runs) {
  const pipelines = runs.filter(run => run.elements), total = field => sum(pipelines.map(field));
  if (!pipelines.length) return '';
  return `${plural(total(run => run.elements.read), 'element')} read, ${plural(total(run => run.elements.delivered), 'result')} delivered`;
}

/** Describes how much work a run had. For a pipeline it counts the elements read, because its failures are elements too. */
export const describeSize = run => run.elements ? plural(run.elements.read, 'element') : number(run.counts.all);

/** Describes the longest duration. Unlike the percentiles in `usual`, it includes the `slowest` task if that is cancelled or running. */
export function describeMax(usual, slowest) {
  const isExcluded = ['cancelled', 'running'].includes(slowest?.outcome) && slowest.duration > (usual.max ?? 0);
  return isExcluded ? `${duration(slowest.duration)} (${slowest.outcomeText})` : duration(usual.max);
}

/** Describes the median. It is shown as at least 1 µs, because shorter durations are rounded down to zero. */
export const describeHalf = ({ p50 }) => `half took less than ${duration(Math.max(1, p50))}`;

/** Describes an active run's remaining time, given that its last update was `since` microseconds ago. */
export function describeTimeLeft({ left }, since) {
  const rest = left - since;
  return rest > -1e6 ? `about ${duration(Math.max(1, Math.ceil(rest / 1e6)) * 1e6)} left` : 'time left unknown';
}

/** Formats the nonzero counts as a list, such as "5 succeeded, 2 failed". */
function listCounts(counts, none = 'none finished') {
  const listed = Object.entries(counts).filter(([, count]) => count);
  return listed.map(([word, count]) => `${number(count)} ${word}`).join(', ') || none;
}
