// Renders the run table and the task table. The task table is the text alternative to the timeline.

import { clock, duration, middle, number } from './text.js';
import { sum } from './statistics.js';
import { titleOf } from './causes.js';
import { describeUnlisted, isMatch, patternsOf, search } from './search.js';
import { describeSize, lossesOf, stateOf, totalsOf } from './summary.js';
import { bar, byId, element, fill, mark, runLink, taskLink } from './dom.js';
import { PagedTable } from './pagedtable.js';

const TONES = ['bad', 'running', 'good'];  // the sort order of the Outcome column

export const taskTable = new PagedTable(byId('tasks'), 50, 'Started');
export const runTable = new PagedTable(byId('runs'), 20, 'Outcome');

/** Shows the tasks in the search result `found`, or all tasks if it is null. */
export function showTasks(run, found) {
  const { index, outcome, start, duration: took, count } = run.tasks;
  const details = [...run.more.values()];
  const more = (row, field) => run.more.get(row)?.[field];
  const ifAny = (field, column) => details.some(detail => field in detail) ? [column] : [];
  const ofText = (name, text) => ({ name, key: text, cell: row => middle(text(row), 200) });
  const time = (row, micros) => run.isEarlier(row) ? '' : duration(micros);
  const tries = row => run.triesOf(row);
  const counted = sum(run.blockCounts.map(([succeeded, failed, cancelled]) => succeeded + failed + cancelled));
  taskTable.show(found?.rows ?? Array(count).keys(), [
    { name: 'Task', key: row => index[row], cell: row => taskLink({ run, row }, 'table', Math.max(30, Math.floor(innerWidth / 18))) },
    { name: 'Outcome', key: row => outcome[row], cell: row => markOf(run.task(row)), isDescending: true },
    { name: 'Started', key: row => start[row], cell: row => time(row, start[row] - run.began) },
    { name: 'Duration', key: row => took[row], cell: row => time(row, took[row]), isDescending: true },
    ...ifAny('waited', { name: 'Waited', key: row => more(row, 'waited') ?? 0, cell: row => duration(more(row, 'waited')), isDescending: true }),
    ...ifAny('queued', ofText('Queued', row => more(row, 'queued')?.reason ?? '')),
    ...ifAny('attempts', { name: 'Attempts', key: tries, cell: tries, isDescending: true }),
    ...ifAny('key', ofText('Key', row => more(row, 'key') ?? '')),
    ...ifAny('member', ofText('Member', row => more(row, 'member') ?? '')),
    ofText('Message', row => run.more.has(row) ? messageOf(run.task(row)) : ''),
  ], counted ? `, plus ${number(counted)} not recorded individually` : '');
  fill(byId('tasks-unlisted'), describeUnlisted([run]));
}

const markOf = ({ outcome, outcomeText }) => mark(outcome, outcomeText);

/** Returns the task's failure message or, if it did not fail, the message of its last failed attempt. */
function messageOf(task) {
  const { cause, message } = task.cause ? task : task.attempts.findLast(attempt => attempt.cause) ?? {};
  return cause ? `${task.cause ? '' : 'earlier attempt: '}${titleOf(cause.kind, message).title}` : '';
}

/** Shows the runs whose name or tasks match `text`, each with a bar that shows when it ran. */
export function showRuns(log, shown, text) {
  byId('runs').hidden = log.runs.size < 2;
  if (byId('runs').hidden) return;
  const runs = log.inOrder, states = runs.map(run => stateOf(run, log.isAlive)), patterns = patternsOf(text);
  const { began, length } = totalsOf(runs);
  const isWanted = run => patterns.every(pattern => isMatch(pattern, run.label)) || search(run, { search: text }).rows.length;
  const ofNumber = (name, value, format) => ({ name, key: i => value(runs[i]), cell: i => format(value(runs[i])), isDescending: true });
  const period = ({ began: from, length: own }, tone) => bar(tone, own / (length || 1), (from - began) / (length || 1));
  runTable.show([...runs.keys()].filter(i => isWanted(runs[i])), [
    { name: 'Run', key: i => runs[i].name, cell: i => runLink(runs[i], 'runs', runs[i] === shown ? 'true' : undefined) },
    { name: 'Outcome', key: i => TONES.indexOf(states[i].tone), cell: i => mark(states[i].tone, states[i].word) },
    { name: 'Tasks', key: i => runs[i].elements?.read ?? runs[i].counts.all, cell: i => describeSize(runs[i]), isDescending: true },
    ofNumber('Failed', run => lossesOf(run).failed, number),
    ofNumber('Duration', run => run.length, duration),
    { name: 'Started', key: i => runs[i].began, cell: i => clock(log.clockAt(runs[i].began), { year: undefined }) },
    ...runs.some(run => run.inner.length) ? [{ name: 'Parent', key: i => placeOf(runs[i], log), cell: i => placeOf(runs[i], log) }] : [],
    { name: 'Timeline', key: i => runs[i].began, cell: i => element('span', { class: 'track' }, period(runs[i], states[i].tone)) },
  ]);
  fill(byId('runs-unlisted'), patterns.length ? describeUnlisted(runs) : '');
}

function placeOf({ outerRun, outerTask }, log) {
  const outer = log.runs.get(outerRun);
  if (!outer) return '';
  return outerTask === undefined || outer.isWrapper ? outer.label : `${outer.label}/${outerTask}`;
}
