// Explains what went wrong in a few sentences. A sentence is an array of strings and of { task } and { group } objects, which become links.

import { duration, middle, number, percent, plural } from './text.js';
import { CANCELLED, OUTCOMES, RUNNING } from './run.js';
import { attemptCounts, slowest, sum } from './statistics.js';
import { areExhausted, titleOf } from './causes.js';
import { culpritOf, slowGroupOf } from './groups.js';
import { bottleneckOf } from './stages.js';
import { whereOf } from './stack.js';
import { elementsOf, isEndUnknown, totalsOf } from './summary.js';

const MAX_FAILURES = 3;  // the maximum number of failure causes to describe
const MAX_QUEUES = 3;
const MAX_MESSAGE_LENGTH = 160;
const STOPPED = { deadline: 'when the deadline passed', interrupted: 'when the run was interrupted' };

/** Returns at least one sentence that describes the analysis, most important first. */
export function diagnose(analysis) {
  const failures = describeFailures(analysis), slow = describeSlow(analysis);
  const isStoppedByFailure = analysis.scope.some(run => run.ended?.outcome === 'failed');
  const troubles = [
    describeSilence(analysis) ?? describeCutOff(analysis),
    ...isStoppedByFailure ? [...failures, slow] : [slow ?? describeStop(analysis), ...failures],
    describeUnknownEnd(analysis),
    describeWithdrawn(analysis),
    ...describeQueues(analysis),
    describeStarved(analysis),
    describeEarlyEnd(analysis),
    describeBottleneck(analysis),
    describeRetries(analysis),
    describeAwaitedRetries(analysis),
    describeSlowGroup(analysis),
    describeDropped(analysis),
  ].filter(Boolean);
  return [...troubles.length ? troubles : [describeHealthy(analysis)], ...describeEarlier(analysis)];
}

function describeSilence({ log, scope, counted }) {
  if (!log.silence || scope.every(run => run.ended)) return undefined;
  const { running, length } = totalsOf(counted);
  const when = `after ${duration(length)}${running ? `, while ${plural(running, 'task was', 'tasks were')} running` : ''}`;
  return [log.silence === 'lost'
    ? `The connection to the program was lost ${when}; it may have exited or been killed`
    : `This page shows the run ${when}; reload it to see what has happened since`];
}

function describeCutOff({ log, counted }) {
  const open = counted.filter(run => !run.ended);
  if (log.isAlive || !open.length) return undefined;
  const { running, length } = totalsOf(open);
  const text = `The program was probably killed: this report ends after ${duration(length)}`;
  if (running === 1) return [`${text}, while `, { task: slowest(open, 1, RUNNING)[0] }, ' was running'];
  return [running ? `${text}, while ${plural(running, 'task')} were running` : text];
}

function describeUnknownEnd({ counted }) {
  const runs = counted.filter(isEndUnknown);
  if (!runs.length) return undefined;
  const subject = counted.length === 1 ? 'the run' : plural(runs.length, 'run');
  return [`The end of ${subject} is unknown: the data stops after ${plural(totalsOf(runs).all, 'task')}`];
}

function describeWithdrawn({ counted }) {
  const count = sum(counted.map(run => run.withdrawn));
  if (!count) return undefined;
  return [`${plural(count, 'input')} that failed in an earlier run ${count === 1 ? 'was' : 'were'} then changed or removed`];
}

function describeEarlier({ counted }) {
  const count = sum(counted.map(run => run.succeededEarlier));
  return count ? [[`${plural(count, 'other task')} succeeded in an earlier run, and ${count === 1 ? 'is' : 'are'} not listed`]] : [];
}

/**
 * Describes running or cancelled tasks that have run several times longer than the 99th percentile. They are never called hung, because the
 * log cannot show whether a task would have finished.
 */
function describeSlow({ log, longest, usual }) {
  const isSlow = ({ outcome, duration: took, run }) => took > 3 * (usual.p99 ?? Infinity)
    && (outcome === 'running' ? took >= 2e6 : outcome === 'cancelled' && took >= 50_000 && run.ended?.outcome !== 'satisfied');
  const [outer, ...others] = longest.filter(task => isSlow(task) && !isWaiting(task));
  if (!outer) return undefined;
  const task = innermost(outer);
  const took = duration(task.duration), where = whereOf(task.detail);
  const when = task.run.ended ? STOPPED[task.run.ended.outcome] ?? 'when the run was stopped' : 'at the end of the report';
  const text = log.isAlive && task.outcome === 'running'
    ? ` is slow: it has been running for ${took}`
    : ` was slow: it had been running for ${took} ${when}${where && `, ${where}`}`;
  const more = others.length ? `, along with ${others.length + 1 === longest.length ? 'at least ' : ''}${plural(others.length, 'other task')}` : '';
  return [{ task }, `${text}${more}`];
}

const isWaiting = task => isStarved(task) || task.run.awaitsRetry(task.row);

/** Finds the task that is really slow. If `task` mostly waited for a nested run, the search continues with that run's slowest task. */
function innermost(task) {
  const [inner] = slowest(task.run.runsWithin(task.row), 1, OUTCOMES.indexOf(task.outcome));
  return inner?.duration > task.duration / 2 ? innermost(inner) : task;
}

/** Describes a stage that was cancelled for an unrecorded reason: a failure elsewhere in the pipeline, a deadline, or enough results. */
function describeEarlyEnd({ log, scope }) {
  const stage = scope.find(run => run.stage && run.ended?.outcome === 'cancelled' && !log.runs.get(run.outerRun)?.isWrapper);
  const hasReason = run => run.stage?.pipeline === stage.stage.pipeline && run.ended?.outcome === 'failed';
  if (!stage || log.inOrder.some(hasReason)) return undefined;
  return [`The pipeline stopped before stage ${stage.label} finished: it failed elsewhere, timed out, or had enough results`];
}

/**
 * Describes runs that were stopped without a slow task. Cancellation is reported only for the selected run or the sole top-level run,
 * because other runs are often cancelled when they are no longer needed.
 */
function describeStop({ scope, counted, run, log }) {
  const words = {
    deadline: 'The deadline passed', interrupted: 'The run was interrupted', cancelled: 'The run was cancelled',
    stopped: 'The run was stopped',
  };
  const single = run ?? (log.outermost.length === 1 ? log.first : undefined);
  const late = scope.filter(each => each.ended?.outcome === 'deadline');
  const own = words[single?.ended?.outcome];
  if (!own && !late.length) return undefined;
  const { succeeded, failed, exhausted, all } = totalsOf(counted);
  const finished = succeeded + failed + exhausted;
  const tasks = counted.some(each => each.hasUnreadInput) ? plural(finished, 'task') : `${number(finished)} of ${plural(all, 'task')}`;
  const done = single?.elements ? elementsOf([single]) : `${tasks} done`;
  const text = own
    ? `${own}${own === words.stopped ? '' : ` after ${duration(single.length)}`}, with ${done}`  // nothing says when it was stopped
    : `The deadline passed for ${plural(late.length, 'run')}`;
  const [task] = slowest(own ? counted : late, 1, CANCELLED), where = whereOf(task?.detail);
  // A pipeline's own task is not worth mentioning, because it only waits for the stages.
  if (!task || task.run.elements || isWaiting(task)) return [text];
  return [`${text}; `, { task }, ` had been running for ${duration(task.duration)}${where && `, ${where}`}`];
}

/** Describes the queues in which tasks of unfinished runs are waiting, longest queue first. */
function describeQueues({ log, scope }) {
  const counts = new Map(), verbs = log.isAlive ? ['task is', 'tasks are'] : ['task was', 'tasks were'];
  for (const [reason, count] of scope.flatMap(run => Object.entries(run.queues))) counts.set(reason, (counts.get(reason) ?? 0) + count);
  return [...counts].sort(([, a], [, b]) => b - a).slice(0, MAX_QUEUES)
    .map(([reason, count]) => [`${plural(count, ...verbs)} ${middle(reason, MAX_MESSAGE_LENGTH)}`]);
}

/** Whether a task spent most of its time waiting for permits or a rate limit. */
const isStarved = ({ queued, waited = 0, duration: took }) => queued?.time > (waited + took) / 2;

/** Describes cancelled tasks that spent most of their time queued. Skips runs that failed or had enough results, where that is normal. */
function describeStarved({ scope }) {
  const tasks = scope.filter(run => run.ended && !['failed', 'satisfied'].includes(run.ended.outcome))
    .flatMap(run => [...run.more.keys()].filter(row => run.tasks.outcome[row] === CANCELLED).map(row => run.task(row)))
    .filter(isStarved);
  if (!tasks.length) return undefined;
  const task = tasks.reduce((longest, other) => other.queued.time > longest.queued.time ? other : longest);
  const others = tasks.length > 1 ? `; ${plural(tasks.length - 1, 'other cancelled task')} also spent most of the time waiting` : '';
  return [{ task }, ` was cancelled after ${duration(task.queued.time)} ${middle(task.queued.reason, MAX_MESSAGE_LENGTH)}${others}`];
}

function describeFailures({ failures, groups, scope }) {
  const all = sum(failures.map(({ count }) => count));
  const described = failures.slice(0, MAX_FAILURES).map((group, place) => {
    const { kind, text, tasks, count, stage, isExample } = group, why = middle(titleOf(kind, text).title, MAX_MESSAGE_LENGTH);
    const verb = areExhausted(group) ? ' returned a rejected result' : ' failed';
    if (stage) return [`${plural(count, 'element')}${verb} in stage ${stage}${isExample ? ', for example' : ''}: ${why}`];
    const subject = count === 1 && tasks.length ? { task: tasks[0].run.task(tasks[0].row) } : plural(count, 'task');
    // If the headline covers only some failures, include the total so that readers do not confuse the two.
    const isPart = place === 0 && count > 1 && count < all;
    const counted = isPart ? [`${number(count)} of ${number(all)} failures`] : [subject, verb];
    return [...counted, ...describeCulprit(tasks, groups), `: ${why}`];
  });
  const failedRun = scope.find(run => run.ended?.outcome === 'failed');
  if (!described.length && failedRun) {
    return [[`${failedRun.label} failed outside its tasks: ${middle(failedRun.ended.cause ?? '', MAX_MESSAGE_LENGTH)}`]];
  }
  const rest = failures.slice(MAX_FAILURES);
  const others = sum(rest.map(({ count }) => count));
  return others ? [...described, [`${plural(others, rest.some(group => group.stage) ? 'element' : 'task')} failed for ${plural(rest.length, 'other reason')}`]] : described;
}

function describeCulprit(tasks, groups) {
  const culprit = culpritOf(tasks, groups);
  if (!culprit) return [];
  const { group, count } = culprit;
  return [`, ${count === tasks.length ? 'all' : number(count)} of them ${group.kind === 'key' ? 'with key' : 'on'} `, { group }];
}

function describeRetries({ retries, groups, scope }) {
  const { tasks, why } = mainCauseOf(retries, ({ run, row }) => run.isRetried(row)), { retried } = attemptCounts(scope);
  if (!tasks) return undefined;
  const all = `${plural(retried, 'task was', 'tasks were')} retried`;
  // Retry causes are known only for individually listed tasks.
  if (scope.some(run => run.mergedRetries[0])) return [`${all}, for example after: ${why}`];
  const subject = tasks.length < retried ? `${number(tasks.length)} of ${number(retried)} retried tasks` : all;
  return [subject, ...describeCulprit(tasks, groups), `: ${why}`];
}

function describeAwaitedRetries({ log, retries, scope }) {
  const { tasks, why } = mainCauseOf(retries, ({ run, row }) => run.awaitsRetry(row));
  if (!tasks) return undefined;
  const awaiting = sum(scope.map(run => [...run.more.keys()].filter(row => run.awaitsRetry(row)).length));
  const verbs = log.isAlive && tasks.some(({ run }) => !run.ended) ? ['task is', 'tasks are'] : ['task was', 'tasks were'];
  return [`${plural(awaiting, ...verbs)} waiting for a retry${tasks.length < awaiting ? ', for example after' : ''}: ${why}`];
}

/** Returns { tasks, why } for the cause that has the most tasks that pass `test`, or an empty object if no task does. */
function mainCauseOf(causes, test) {
  const [main] = causes.map(cause => ({ ...cause, tasks: cause.tasks.filter(test) })).sort((a, b) => b.tasks.length - a.tasks.length);
  return main?.tasks.length ? { tasks: main.tasks, why: middle(titleOf(main.kind, main.text).title, MAX_MESSAGE_LENGTH) } : {};
}

function describeBottleneck({ pipelines: [stages] }) {
  const { stage, stalled, before, after } = (stages && bottleneckOf(stages)) ?? {};
  if (stalled) {
    return [`Stage ${stalled.name} is blocked on its window ${percent(stalled.window)} of the time, waiting for slow tasks (head-of-line blocking): `
      + 'enlarge it with withWindow, or use parallelUnordered if the order does not matter'];
  }
  if (stage) return [`Stage ${stage.name} is the bottleneck: it is busy ${percent(stage.working)} of the time while other stages wait`];
  if (before) return [`The source is the bottleneck: stage ${before.name} waits for input ${percent(before.input)} of the time`];
  return after && [`The bottleneck is downstream of stage ${after.name}, which is blocked on output ${percent(after.output)} of the time`];
}

function describeSlowGroup({ groups }) {
  const slow = slowGroupOf(groups);
  return slow && [{ group: slow.group }, ` is slow: its median is ${duration(slow.group.median)}, versus ${duration(slow.usual)} elsewhere`];
}

function describeDropped({ scope }) {
  const count = sum(scope.map(run => run.dropped));
  return count ? [`${plural(count, 'task was', 'tasks were')} counted but not recorded, because recording stalled`] : undefined;
}

function describeHealthy({ counted }) {
  if (counted.every(run => run.elements)) return [`${elementsOf(counted)}; no failures${counted.every(run => run.ended) ? '' : ' so far'}`];
  const { all, succeeded } = totalsOf(counted);
  if (counted.some(run => !run.ended)) return [`${plural(succeeded, 'task')} done, no failures so far`];
  if (!all) return ['There were no tasks'];
  // Limit the claim to parallel stages, because unobserved parts of the pipeline may have failed.
  const tasks = plural(succeeded, 'task') + (counted.every(run => run.stage) ? ' in parallel stages' : '');
  return [succeeded === all && all > 1 ? `All ${tasks} succeeded` : `${tasks} succeeded and none failed`];
}
