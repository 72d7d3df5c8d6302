// Renders the lists of failures, retries, slowest tasks, task groups and pipeline stages.

import { duration, middle, number, percent, plural } from './text.js';
import { attemptCounts } from './statistics.js';
import { areExhausted, titleOf } from './causes.js';
import { bar, byId, element, fill, groupLink, link, taskLink, runLink, table, mark } from './dom.js';
import { commandOf, detailOf } from './detail.js';

const MAX_CAUSES = 50;
const MAX_TASKS = 8;  // the maximum number of task links per cause
const MAX_SAMPLES = 10;  // the maximum number of samples per stage and exception class
const MAX_GROUPS = 12;
const MAX_PIPELINES = 5;

export function showFindings(analysis) {
  const { failures, retries, longest, scope, counted, groups, pipelines, run } = analysis;
  fill(byId('failures'), failures.length ? causeList(failures, 'failed') : 'None.');
  showAttempts(scope, retries);
  showSlowest(longest, run);
  showGroups(groups, run, counted.some(each => each.blocks.count));
  showStages(pipelines);
}

/** Renders a list of causes. `only` is the matching task filter, 'failed' or 'retried'. The first failure cause starts out expanded. */
function causeList(groups, only) {
  const hidden = groups.length - MAX_CAUSES;
  return [
    groups.slice(0, MAX_CAUSES)
      .map((group, place) => (group.stage ? elementDetails : causeDetails)(group, only, place === 0 && only === 'failed')),
    hidden > 0 ? `and ${plural(hidden, 'other cause')}` : undefined,
  ];
}

function causeDetails(group, only, isOpen) {
  const { key, detail, tasks, count } = group;
  const [first] = tasks, example = first && only === 'failed' ? first.run.task(first.row) : undefined;
  const filter = only === 'failed' && areExhausted(group) ? 'exhausted' : only;
  return groupDetails(group, only, isOpen, [
    element('p', { class: 'list' }, tasks.slice(0, MAX_TASKS).map(task => taskLink(task, only + key)), linkToRest(tasks, count, filter)),
    commandOf(example?.command, key),
    detailOf(example?.detail ?? detail, only + key),
  ]);
}

/** Renders the failed elements of a stage. There are no tasks to link to, so it lists sample failures instead. */
function elementDetails(group, only, isOpen) {
  const samples = group.samples.slice(0, MAX_SAMPLES), hidden = group.count - samples.length;
  return groupDetails(group, only, isOpen, [
    element('ul', { class: 'samples' },
      samples.map(({ kind, text, note }) => element('li', {}, middle(titleOf(kind, text).title, 200), element('small', {}, note))),
      hidden > 0 ? element('li', {}, `and ${number(hidden)} more`) : undefined),
    detailOf(group.detail, only + group.key),
  ]);
}

function groupDetails({ key, kind, text, count, stage, isExample }, only, isOpen, content) {
  const { title, context } = titleOf(kind, text);
  return element('details', { 'data-key': only + key, open: isOpen ? '' : undefined },
    element('summary', { 'data-key': `summary${only}${key}` },
      element('strong', {}, number(count)),
      element('span', {}, middle(stage ? `Stage ${stage}${isExample ? ', for example' : ''}: ${title}` : title, 300), element('small', {}, middle(context, 300)))),
    content);
}

function linkToRest(tasks, count, only) {
  const hidden = count - Math.min(tasks.length, MAX_TASKS), runs = new Set(tasks.map(({ run }) => run));
  if (hidden <= 0) return undefined;
  if (!tasks.length) return 'not recorded individually';
  if (runs.size !== 1) return `and ${number(hidden)} more in ${plural(runs.size, 'run')}`;
  const [{ run, cause }] = tasks;
  // A task that awaits its first retry does not pass the filter for retried tasks.
  const isCovered = only !== 'retried' || tasks.every(({ row }) => run.isRetried(row));
  return link({ run: run.id, only: isCovered ? only : undefined, cause: cause?.cause }, 'rest', `and ${number(hidden)} more`);
}

function showAttempts(runs, retries) {
  const { retried, retriedWell, hedged, hedgeWon } = attemptCounts(runs);
  const tasksWere = count => plural(count, 'task was', 'tasks were');
  const sentences = [];
  // These tasks may not have recovered, because Retry.onResult does not normally test the result of the last attempt.
  if (retried) sentences.push(`${tasksWere(retried)} retried; ${number(retriedWell)} finished without a reported failure.`);
  if (hedged) sentences.push(`${tasksWere(hedged)} hedged; the hedge won ${plural(hedgeWon, 'time')}.`);
  if (runs.some(run => run.mergedRetries[0])) sentences.push('The causes below cover only individually recorded tasks.');
  byId('attempts').hidden = !sentences.length && !retries.length;
  const lead = sentences.join(' ') || 'These attempts failed, and no retry has started.';
  fill(byId('retries'), element('p', {}, lead), causeList(retries, 'retried'));
}

function showSlowest(tasks, shown) {
  fill(byId('slowest'), tasks.map(task => {
    const took = duration(task.duration);
    return element('li', {},
      element('span', {}, taskLink(task, 'slow', 38), task.run === shown ? undefined : element('small', {}, middle(task.run.label, 38))),
      task.outcome === 'succeeded' ? element('span', {}, took) : mark(task.outcome, took),
      bar(task.outcome, task.duration / (tasks[0].duration || 1)));
  }));
}

function showGroups(groups, run, isPartial) {
  const kinds = [...new Set(groups.map(({ kind }) => kind))], hidden = groups.length - MAX_GROUPS;
  byId('groups').hidden = !groups.length;
  fill(byId('groups-title'), `By ${kinds.join(' and ')}${isPartial ? ' (individually recorded tasks only)' : ''}`);
  fill(byId('groups-rest'), hidden > 0 ? `and ${number(hidden)} more with fewer failures and retries` : '');
  table(byId('groups-table'), ['Name', 'Tasks', 'Failed', 'Retried', 'Median duration'], groups.slice(0, MAX_GROUPS).map(group => [
    [kinds.length > 1 ? `${group.kind} ` : '', groupLink(run, group, 'groups')],
    ...[group.tasks, group.failed, group.retried].map(number),
    duration(group.median),
  ]));
}

function showStages(pipelines) {
  const shares = ['working', 'window', 'input', 'output'];
  byId('stages').hidden = !pipelines.length;
  const headings = ['Busy', 'Blocked on window', 'Waiting for input', 'Blocked on output']
    .map((text, place) => element('th', { scope: 'col', class: `swatch ${shares[place]}` }, text));
  table(byId('stages-table'), ['Stage', ...headings, 'Breakdown'], pipelines.slice(0, MAX_PIPELINES).flat().map(stage => [
    runLink({ id: stage.run.id, label: stage.name }, 'stages'),
    ...shares.map(share => percent(stage[share])),
    element('span', { class: 'track' }, shares.map(share => bar(share, stage[share]))),
  ]));
}
