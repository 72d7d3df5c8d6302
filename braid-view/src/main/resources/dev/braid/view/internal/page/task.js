// Renders the detail panel for the selected task.

import { clock, duration, middle, plural } from './text.js';
import { titleOf } from './causes.js';
import { byId, element, fill, facts, table, runLink, mark } from './dom.js';
import { commandOf, detailOf } from './detail.js';
import { commandOfRun } from './commands.js';

const MAX_NESTED_RUNS = 50;  // the maximum number of nested runs to list
const NO_OUTPUT = 'This page omits the output of successful jobs. Use --results or --jsonl to keep it.';

/** Shows a task, or hides the panel if `task` is undefined. Matches of `pattern` in the stack trace or output are highlighted. */
export function showTask(log, task, pattern) {
  const root = byId('task');
  root.hidden = !task;
  if (!task) return;
  const { title, context } = task.cause ? titleOf(task.kind, task.message) : {};
  const inner = task.run.runsWithin(task.row).slice(0, MAX_NESTED_RUNS);
  fill(root,
    element('div', { class: 'line' },
      element('h3', { id: 'task-name' }, task.name),
      element('button', { id: 'zoom-task', 'data-key': 'zoom' }, 'Zoom to task'),
      element('button', { id: 'close', 'aria-label': 'Close', 'data-key': 'close' }, '×')),
    element('p', {}, mark(task.outcome, task.outcomeText), ' ', title, context ? element('small', {}, context) : undefined),
    facts(element('dl', {}), factsOf(task, log)),
    commandOf(task.command, 'task'),
    task.attempts.length ? element('div', { class: 'scroll' }, attemptsTable(task)) : undefined,
    task.attempts.length && task.tries > task.attempts.length
      ? element('small', {}, `and ${plural(task.tries - task.attempts.length, 'later attempt')}`) : undefined,
    inner.length ? element('p', { class: 'list' }, 'Nested runs:', inner.map(other => runLink(other, 'inner'))) : undefined,
    task.detail && task.isDetailOfOther ? element('small', {}, 'From the first task with this failure:') : undefined,
    task.outcome === 'succeeded' && commandOfRun(task.run) ? element('small', {}, NO_OUTPUT) : undefined,
    detailOf(task.detail, 'task', pattern));
}

/** Scrolls the task's stack trace or output to the first highlighted match. */
export function revealMark() {
  for (const text of byId('task').querySelectorAll('pre')) {
    const found = text.querySelector('mark');
    if (found) text.scrollTop += found.getBoundingClientRect().top - text.getBoundingClientRect().top - 40;
  }
}

function factsOf(task, log) {
  if (task.isEarlier) return [['Index', task.index]];
  const values = {
    'Duration': duration(task.duration),
    'Started': clock(log.clockAt(task.start), { fractionalSecondDigits: 3 }),
    'Start offset': duration(task.start - task.run.began),
    'Waited': task.waited === undefined ? undefined : duration(task.waited),
    'Queued': task.queued && `${duration(task.queued.time)} ${task.queued.reason}`,
    'Index': task.index,
    'Lane': task.lane,
    'Key': task.key,
    'Member': task.member,
  };
  return Object.entries(values).filter(([, value]) => value !== undefined);
}

function attemptsTable({ run, attempts, start }) {
  return table(element('table', {}), ['Attempt', 'Start offset', 'Duration', 'Outcome', 'Reason'], attempts.map((attempt, place) => [
    attempt.isHedge ? `${place + 1} (hedge)` : place + 1,
    duration(attempt.start - start),
    duration(attempt.duration),
    mark(attempt.outcome, run.wordFor(attempt.outcome)),
    attempt.cause ? middle(titleOf(attempt.cause.kind, attempt.message).title, 200) : '',
  ]));
}
