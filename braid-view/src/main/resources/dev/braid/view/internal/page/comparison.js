// Shows a comparison of two runs: the tasks that changed, and the durations before and after.

import { clock, duration, middle, number, plural } from './text.js';
import { histogramsAlike, percentiles, slowest } from './statistics.js';
import { titleOf } from './causes.js';
import { changesOf } from './changes.js';
import { describeMax, totalsOf } from './summary.js';
import { byId, element, fill, table, taskLink } from './dom.js';
import { showTimesAlike } from './charts.js';

const SHOWN = 8;  // the number of tasks that a collapsed list shows
const MAX_LISTED_TASKS = 1000;

/** Shows the differences between two logs, and returns sentences that summarize them. */
export function showComparison(oldLog, newLog) {
  const changes = changesOf(oldLog, newLog);
  const taskOf = ({ run, row }) => run.task(row);
  byId('comparison').hidden = false;
  showList('failing', changes.failing, ({ after }) => {
    const { kind, message } = taskOf(after);
    return [taskLink(after, 'failing'), element('small', {}, middle(titleOf(kind, message).title, 120))];
  });
  showList('slower', changes.slower, ({ before, after }) => {
    const { duration: took, outcome, outcomeText } = taskOf(after);
    const text = `${duration(taskOf(before).duration)} → ${duration(took)}${outcome === 'succeeded' ? '' : `, ${outcomeText}`}`;
    return [taskLink(after, 'slower'), element('small', {}, text)];
  });
  showList('gone', changes.gone, ({ before }) => middle(taskOf(before).name, 60), changes.isPartial ? 'Unknown.' : 'None.');
  if (changes.isStopped) fill(byId('gone').previousSibling, 'Removed or not started');
  showSides([oldLog, newLog], changes.times);
  showTimesAlike(histogramsAlike(changes.times));
  return describeChanges(changes, oldLog);
}

function showList(id, pairs, describe, none = 'None.') {
  const list = (from, to) => element('ul', {}, pairs.slice(from, to).map(pair => element('li', {}, describe(pair))));
  const unlisted = pairs.length - MAX_LISTED_TASKS;
  fill(byId(id), pairs.length ? list(0, SHOWN) : none, pairs.length <= SHOWN ? undefined : element('details', { class: 'whole' },
    element('summary', {}, `and ${number(pairs.length - SHOWN)} more`),
    list(SHOWN, MAX_LISTED_TASKS),
    unlisted > 0 ? `and ${number(unlisted)} more not shown` : undefined));
}

function showSides(logs, times) {
  table(byId('sides'), ['Run', 'Tasks', 'Failed', 'Duration', 'p50', 'p90', 'p99', 'max', 'Started'], logs.map((log, side) => {
    const runs = log.inOrder.filter(run => !run.isWrapper), { all, failed, length, began } = totalsOf(runs);
    const usual = percentiles(times[side]), { p50, p90, p99 } = usual, max = describeMax(usual, slowest(runs, 1)[0]);
    const name = element('span', { class: `swatch ${side ? 'after' : 'before'}` }, `${side ? 'After' : 'Before'}: ${middle(log.file, 40)}`);
    return [name, number(all), number(failed), ...[length, p50, p90, p99].map(duration), max, clock(log.clockAt(began))];
  }));
}

function describeChanges({ failing, slower, gone, unfinished, fixed, added, isStopped, isPartial }, oldLog) {
  const listed = counts => counts.filter(([count]) => count).map(([count, one, many]) => plural(count, one, many)).join(', ');
  const worse = listed([
    [failing.length, 'new failure', 'new failures'],
    [slower.length, 'task much slower', 'tasks much slower'],
    [unfinished, 'task unfinished', 'tasks unfinished'],
    isStopped ? [gone.length, 'task missing', 'tasks missing'] : [gone.length, 'task removed', 'tasks removed'],
  ]);
  const others = listed([[fixed, 'task no longer fails', 'tasks no longer fail'], [added, 'task is new', 'tasks are new']]);
  return [
    `Compared with ${oldLog.file}: ${worse || 'no new failures or major slowdowns'}`,
    others,
    isPartial && 'Some tasks were not recorded individually and cannot be compared',
  ].filter(Boolean).map(text => [text]);
}
