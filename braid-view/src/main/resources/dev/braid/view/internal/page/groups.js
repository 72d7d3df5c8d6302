// Groups tasks by key, by host, or by the cluster member that ran them.

import { FAILED } from './run.js';
import { median, sum } from './statistics.js';

export const GROUP_KINDS = ['key', 'host', 'member'];

/**
 * Returns the task groups as { kind, name, tasks, failed, retried, median }, with the most failures first. Grouping by key or host is
 * skipped if it yields only one group, or one group per task. Hosts are also skipped if they duplicate the keys.
 */
export function groupsOf(runs) {
  const [keys, hosts, members] = GROUP_KINDS.map(kind => groupsBy(kind, runs));
  const tells = groups => groups.length > 1 && groups.some(group => group.tasks > 1);
  const keyNames = new Set(keys.map(({ name }) => name));
  const areKeys = hosts.every(({ name }) => keyNames.has(name));
  return [...tells(keys) ? keys : [], ...tells(hosts) && !areKeys ? hosts : [], ...members]
    .sort((a, b) => b.failed - a.failed || b.retried - a.retried || b.median - a.median);
}

function groupsBy(kind, runs) {
  const groups = new Map();
  for (const run of runs) {
    for (let row = 0; row < run.tasks.count; row++) {
      const name = run.groupOf(row, kind);
      if (name === undefined) continue;
      if (!groups.has(name)) groups.set(name, { kind, name, tasks: 0, failed: 0, retried: 0, times: [] });
      const group = groups.get(name), outcome = run.tasks.outcome[row];
      group.tasks++;
      if (outcome === FAILED) group.failed++;
      if (run.isRetried(row)) group.retried++;
      if (outcome <= FAILED && !run.isEarlier(row)) group.times.push(run.tasks.duration[row]);
    }
  }
  return [...groups.values()].map(({ times, ...group }) => ({ ...group, median: median(Float64Array.from(times).sort()) }));
}

/** Returns { group, count } for a group that contains a disproportionate majority of `tasks`, or undefined if there is none. */
export function culpritOf(tasks, groups) {
  if (tasks.length < 2) return undefined;
  for (const kind of GROUP_KINDS) {
    const ofKind = groups.filter(group => group.kind === kind), counts = new Map();
    const all = sum(ofKind.map(group => group.tasks));
    for (const { run, row } of ofKind.length ? tasks : []) {
      const name = run.groupOf(row, kind);
      counts.set(name, (counts.get(name) ?? 0) + 1);
    }
    for (const group of ofKind) {
      const count = counts.get(group.name) ?? 0, share = count / tasks.length;
      if (share >= 0.6 && share >= 1.5 * group.tasks / all) return { group, count };
    }
  }
  return undefined;
}

/** Returns { group, usual } for a group that is several times slower than the other groups, or undefined if there is none. */
export function slowGroupOf(groups) {
  for (const kind of GROUP_KINDS) {
    const [group, ...others] = groups.filter(each => each.kind === kind && each.tasks >= 5 && each.median >= 0).sort((a, b) => b.median - a.median);
    const usual = median(others.map(other => other.median).reverse());
    if (group?.median >= 3 * usual && group.median - usual >= 10_000) return { group, usual };
  }
  return undefined;
}
