// Compares the tasks of two logs.

import { FAILED, SUCCEEDED } from './run.js';
import { percentiles, timesOf } from './statistics.js';

const MIN_DELAY = 10_000;  // slowdowns below this many microseconds are noise

/**
 * Compares two logs and returns { failing, slower, gone, unfinished, fixed, added, isStopped, isPartial, times }. The first three are lists
 * of { before, after } pairs, where each side is a { run, row } or undefined.
 *
 * `isStopped` means that the new run may have stopped early, so `gone` includes its unstarted tasks. `isPartial` means that some tasks were
 * not recorded individually, or belong to an earlier run, so removed and added tasks cannot be identified.
 */
export function changesOf(oldLog, newLog) {
  const sides = [oldLog, newLog].map(log => log.inOrder.filter(run => !run.isWrapper));
  const hasSeveralNames = sides.some(runs => new Set(runs.map(run => run.name)).size > 1);
  const [before, after] = sides.map(runs => tasksByName(runs, hasSeveralNames));
  const times = sides.map(timesOf);
  const isPartial = sides.flat().some(run => run.blocks.count || run.succeededEarlier);
  const [wasStopped, isStopped] = sides.map(runs => runs.some(run => run.ended?.outcome !== 'completed' || run.counts.notStarted > 0));
  const noise = Math.max(MIN_DELAY, percentiles(times[0]).p50 ?? 0);
  const pairs = [...after].map(([name, task]) => ({ before: before.get(name), after: task }))
    .filter(pair => pair.before || !pair.after.run.isEarlier(pair.after.row));  // such a job may be named only by its number
  const delay = pair => tookOf(pair.after) - tookOf(pair.before);
  return {
    failing: pairs.filter(pair => outcomeOf(pair.after) === FAILED && outcomeOf(pair.before) !== FAILED),
    slower: pairs
      .filter(pair => outcomeOf(pair.before) === SUCCEEDED && outcomeOf(pair.after) !== FAILED)
      .filter(pair => delay(pair) >= Math.max(noise, tookOf(pair.before)))
      .sort((a, b) => delay(b) - delay(a)),
    gone: isPartial ? [] : [...before].filter(([name]) => !after.has(name)).map(([, task]) => ({ before: task })),
    fixed: pairs.filter(pair => outcomeOf(pair.before) === FAILED && outcomeOf(pair.after) === SUCCEEDED).length,
    unfinished: pairs.filter(pair => outcomeOf(pair.before) === SUCCEEDED && outcomeOf(pair.after) > FAILED).length,
    added: isPartial || wasStopped ? 0 : pairs.filter(pair => !pair.before).length,
    isStopped,
    isPartial,
    times,
  };
}

const outcomeOf = task => task?.run.tasks.outcome[task.row];
const tookOf = ({ run, row }) => run.tasks.duration[row];

/** Indexes tasks by name. Duplicate names are numbered, so that the nth occurrence in one log matches the nth in the other. */
function tasksByName(runs, withRunName) {
  const tasks = new Map(), seen = new Map();
  for (const run of runs) {
    const { index, count } = run.tasks;
    for (const row of Int32Array.from(Array(count).keys()).sort((a, b) => index[a] - index[b])) {
      const name = `${withRunName ? run.name : ''}\n${run.nameOf(row)}`;
      seen.set(name, (seen.get(name) ?? 0) + 1);
      tasks.set(`${seen.get(name)}\n${name}`, { run, row });
    }
  }
  return tasks;
}
