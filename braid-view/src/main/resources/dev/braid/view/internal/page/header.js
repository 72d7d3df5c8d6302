// Renders the page header: the run's name, outcome, diagnosis and totals.

import { clock, duration, keepingSpaces, number, plural, visible } from './text.js';
import { ALL_RUNS } from './address.js';
import { byId, element, fill, groupLink, link, taskLink } from './dom.js';
import { elementsOf, hasFailed, stateOf, stateOfAll, summaryOf, totalsOf } from './summary.js';
import { diagnose } from './diagnosis.js';

const unbroken = text => text.replace(/(\d) (?=(µs|ms|s|min|h)\b)/g, '$1\u00a0');  // prevents line breaks between numbers and units

/** Shows the header for an analysis. The sentences in `changes` describe a comparison and come before the diagnosis. */
export function showHeader(analysis, changes) {
  const { log, run, scope } = analysis;
  const state = run ? stateOf(run, log.isAlive) : stateOfAll(log);
  const title = titleOfPage(log, run);
  const began = log.clockAt(totalsOf(scope).began);
  const isBrief = state.reason.length <= 70;  // a long reason would push the headline down
  document.title = keepingSpaces(visible(`${state.word} – ${title}`));
  fill(byId('title'), run && log.runs.size > 1 ? [linkToAll(log), ' › '] : [], title);
  fill(byId('time'), clock(began));
  fill(byId('state'), element('strong', { class: `mark ${state.tone}`, id: 'outcome' }, state.word), state.reason && isBrief ? `: ${state.reason}` : '');
  byId('stop').hidden = isBrief;
  fill(byId('stop').lastChild, state.reason);
  const [first, ...others] = [...changes, ...diagnose(analysis)].map(sentence => sentence.map(part => partOf(part, run)));
  fill(byId('headline'), first);
  fill(byId('reasons'), others.map(sentence => element('li', {}, sentence)));
  fill(byId('summary'), unbroken(describeCounts(analysis)), describeLongest(analysis));
  showProgress(log, run);
}

function titleOfPage(log, run) {
  const names = [...new Set(run ? [run.label] : log.outermost.map(each => each.name))];
  const own = names.slice(0, 5).join(', ') + (names.length > 5 ? ', …' : '');
  return log.file ? `${log.file}: ${own}` : log.title || own;
}

function linkToAll(log) {
  const failed = log.inOrder.filter(hasFailed).length;
  return link({ run: ALL_RUNS }, 'title', `All ${plural(log.runs.size, 'run')}${failed ? ` (${number(failed)} failed)` : ''}`);
}

function partOf(part, run) {
  // Prefix a numeric task name with "Task", so that it is not mistaken for a count.
  if (part.task) return [/^\d+$/.test(part.task.name) ? 'Task ' : '', taskLink(part.task, 'reason', 60)];
  return part.group ? groupLink(run, part.group, 'reason') : unbroken(part);
}

/** Summarizes the counts. For a pipeline it counts elements, because a pipeline's run always has exactly one task. */
function describeCounts({ log, counted, pipelineRuns, usual }) {
  const elements = elementsOf(pipelineRuns), withTasks = counted.filter(run => !run.elements);
  if (!withTasks.length) return `${elements} in ${duration(totalsOf(counted).length)}`;
  return (elements && `${elements}; `) + summaryOf(withTasks, log.isAlive, usual);
}

function describeLongest({ longest: [task, second] }) {
  if (!second) return [];
  const outcome = task.outcome === 'succeeded' ? '' : `, ${task.outcomeText}`;
  return [unbroken(`; slowest ${duration(task.duration)} (`), taskLink(task, 'summary', 60), `${outcome})`];
}

function showProgress(log, run) {
  byId('progress').hidden = !log.isAlive || !run || Boolean(run.ended);
  if (byId('progress').hidden) return;
  const { all, running, notStarted } = run.counts;
  byId('bar').max = all;
  byId('bar').value = all - running - notStarted;
}
