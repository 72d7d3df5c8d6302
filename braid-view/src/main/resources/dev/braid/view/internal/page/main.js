// Starts the page: reads the runs, shows what the address names, and connects the parts.

import { number, plural, visible } from './text.js';
import { Log, readLogs } from './log.js';
import { histogram } from './statistics.js';
import { patternsOf, search } from './search.js';
import { ALL_RUNS, formatAddress, parseAddress } from './address.js';
import { analyse } from './analysis.js';
import { describeTimeLeft } from './summary.js';
import { byId, fill, keepingSelection, withKey } from './dom.js';
import { Waterfall } from './waterfall.js';
import { drawCharts, showSeries, showTimes } from './charts.js';
import { runTable, showRuns, showTasks, taskTable } from './tables.js';
import { showHeader } from './header.js';
import { showFindings } from './findings.js';
import { listenToFilters, showFilters, showRange } from './filters.js';
import { showComparison } from './comparison.js';
import { showCommands } from './commands.js';
import { copyCommand } from './detail.js';
import { revealMark, showTask } from './task.js';
import { cancelRun, connect, isLive } from './connection.js';

const LOST = 'Connection lost. Reconnecting…';
const CANCELLING = 'Cancelling…';
const RELOAD = 5000;  // milliseconds after which the report of a run in progress is loaded again, unless somebody uses it

const logs = isLive ? [new Log({ isLive })] : readLogs([...document.querySelectorAll('script.braid-run')].map(data => data.textContent).join('\n'));
const log = logs.at(-1);
const waterfall = new Waterfall(selectTask, planRange);

let address = parseAddress(location.hash);
let opening;  // the id of the run that is shown if the address names none
let isOpening = true;  // until some time has passed
let analysis;  // of what is shown
let changes = [];  // sentences about a comparison
let found = null;  // what the search and the filters have found
let opener = '';  // data-key of the link that led to the selected task
let lastNews = 0;  // when the last line arrived, by performance.now()

// Showing

/** Shows the runs as they are now. What stands further down waits until the first picture has been painted. */
function refresh() {
  if (!log.runs.size) {
    byId('outcome').textContent = explainNothing();
    return;
  }
  const isFirst = !analysis;
  const run = log.runs.get(Number(address.run ?? opening));
  analysis = analyse(log, run);
  byId('page').hidden = false;
  byId('page').classList.toggle('all', !run);
  byId('follow').hidden = !isLive || Boolean(run?.ended);
  showHeader(analysis, changes);
  showCommands(analysis.scope, logs.length === 2 ? logs[0].inOrder : []);
  showTimeLeft();
  showFindings(analysis);
  showTimes(histogram(analysis.times), analysis.usual);
  if (run) showRun(run);
  if (isFirst) requestAnimationFrame(() => setTimeout(showChoiceOfLink));
  else showChoice();
}

function explainNothing() {
  if (log.version !== undefined && !log.isReadable) {
    return `The data uses format version ${visible(log.version)}, but this page supports only version 1.`;
  }
  return isLive ? 'Waiting for a run…' : 'This report contains no runs.';
}

function showRun(run) {
  if (run.ended) {
    clearNote(CANCELLING);
    byId('question').close();
  }
  waterfall.show(run, isLive);
  showSeries(run, waterfall.series);
  byId('waterfall').setAttribute('aria-label', `${number(run.tasks.count)} tasks on ${number(waterfall.numbers.length)} lanes`);
}

function showTimeLeft() {
  const { run } = analysis;
  if (run) fill(byId('left'), describeTimeLeft(run, 1000 * (isLive ? performance.now() - lastNews : Date.now() - log.clockAt(run.now))));
}

/** Shows the tasks that the address chooses. */
function showChoice() {
  const { run } = analysis;
  showRuns(log, run, byId('search-runs').value);
  fill(byId('missing'), describeMissing(run));
  if (!run) return;
  found = search(run, address);
  waterfall.matches = found?.matches;
  showFilters(analysis, address, found);
  showTasks(run, found);
  showSelected();
}

function showSelected() {
  const { run } = analysis;
  waterfall.selected = run.rowOf(Number(address.task));
  waterfall.redraw();
  showTask(log, waterfall.selected < 0 ? undefined : run.task(waterfall.selected), patternsOf(address.search)[0]);
}

function describeMissing(run) {
  if (!run) return address.run && address.run !== ALL_RUNS ? `Run ${address.run} was not found.` : '';
  return address.task && run.rowOf(Number(address.task)) < 0 ? `Task ${address.task} was not found.` : '';
}

/** Shows what a link has chosen, and moves it into sight. */
function showChoiceOfLink() {
  showChoice();
  if (!analysis.run || (waterfall.selected < 0 && !found)) return;
  if (waterfall.selected >= 0) {
    waterfall.reveal(waterfall.selected);
    revealMark();
    byId('task').focus({ preventScroll: true });
  }
  byId(waterfall.selected < 0 ? 'tasks' : 'task').scrollIntoView({ block: 'nearest' });
}

let rangeTimer = 0;

/** Shows the numbers of the range once the timeline rests: they take longer than a frame. A live page rests between two refreshes. */
function planRange() {
  clearTimeout(rangeTimer);
  rangeTimer = setTimeout(() => keepingSelection(() => showRange(waterfall.run, waterfall.view)), 80);
}

// Choosing

/** Shows what a link or the browser's history names. */
function goTo(next) {
  const before = analysis?.run;
  address = next;
  taskTable.rewind();
  if (log.runs.get(Number(next.run ?? opening)) !== before) {
    refresh();
    scrollTo(0, 0);
  }
  if (analysis) showChoiceOfLink();
}

/** Changes fields of the address, without a step in the browser's history. */
function changeAddress(fields) {
  address = { ...address, run: analysis.run.id, ...fields };
  remember('replaceState');
}

function remember(method) {
  try {
    history[method](null, '', formatAddress(address));
  } catch { }  // a page in a sandbox may not, and browsers limit how often
}

function follow(link) {
  const next = parseAddress(link.hash);
  const isTaskHere = next.task && Number(next.run) === analysis.run?.id;
  opener = link.dataset.key;
  if (isTaskHere) {
    address = { ...address, ...next };  // the filters stay, and the page of the table
    showChoiceOfLink();
  } else {
    goTo(next);
  }
  remember('pushState');
}

/** Selects a task; none for -1. If a link led to it, closing it leads back there. */
function selectTask(row) {
  const wasInside = byId('task').contains(document.activeElement);
  changeAddress({ task: row < 0 ? undefined : String(analysis.run.tasks.index[row]) });
  showSelected();
  revealMark();
  if (row < 0 && wasInside) withKey(opener)?.focus();
}

/** Selects the next match of the search, or the one before. */
function step(by) {
  const rows = found?.rows ?? [];
  if (!rows.length) return;
  const place = rows.indexOf(waterfall.selected);
  const isBeforeFirst = place < 0 && by < 0;
  selectTask(rows.at(isBeforeFirst ? -1 : (place + by) % rows.length));
  waterfall.reveal(waterfall.selected);
}

function askToCancel() {
  const { name, counts } = analysis.run;
  fill(byId('question-text'), `Cancel ${name}? It has ${plural(counts.running, 'running task')}. This cannot be undone.`);
  changeAddress({});  // a live page stays at this run
  byId('question').showModal();
}

async function cancel() {
  byId('question').close();
  const isAccepted = await cancelRun(analysis.run);
  byId('note').textContent = !isAccepted ? 'The run could not be cancelled.' : analysis.run?.ended ? '' : CANCELLING;
}

function clearNote(text) {
  if (byId('note').textContent === text) byId('note').textContent = '';
}

function followEnd() {
  waterfall.view.follows = true;
  waterfall.view.resize(analysis.run.began, analysis.run.now);
}

// By the id of a button.
const actions = {
  'zoom-in': () => waterfall.view.zoom(1 / 2),
  'zoom-out': () => waterfall.view.zoom(2),
  'fit': () => waterfall.view.fit(),
  'follow': followEnd,
  'previous': () => step(-1),
  'next': () => step(1),
  'close': () => selectTask(-1),
  'zoom-task': () => waterfall.zoomTo(waterfall.selected),
  'cancel': askToCancel,
  'confirm': cancel,
  'keep': () => byId('question').close(),
  'reload': () => location.reload(),
  'skip': () => byId(analysis.run ? 'tasks' : 'runs').focus(),
};

// One listener for all, because links and buttons come and go with the data.
document.addEventListener('click', event => {
  const target = event.target.closest('a, button');
  if (target?.hash && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
    event.preventDefault();
    follow(target);
  } else if (target?.matches('.command button')) {
    copyCommand(target);
  } else if (target?.id in actions) {
    actions[target.id]();
    waterfall.redraw();
  }
});
addEventListener('hashchange', () => goTo(parseAddress(location.hash)));
listenToFilters(fields => {
  changeAddress(fields);
  taskTable.rewind();
  showChoice();
  revealMark();
});
byId('search-runs').addEventListener('input', () => {
  runTable.rewind();
  showChoice();
});
byId('task').addEventListener('keydown', event => {
  if (event.key === 'Escape') selectTask(-1);
});
byId('search').addEventListener('keydown', event => {
  if (event.key === 'Enter') step(event.shiftKey ? -1 : 1);
});

// Colours and paper

function repaint() {
  waterfall.draw();
  drawCharts();
}
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', repaint);

let closed = [];  // details that are open only on paper
function setPrinting(isPrinting) {
  if (isPrinting) closed = [...document.querySelectorAll('details:not([open], .whole)')];
  for (const details of closed) details.open = isPrinting;
  document.documentElement.classList.toggle('printing', isPrinting);
  repaint();
}
addEventListener('beforeprint', () => setPrinting(true));
addEventListener('afterprint', () => setPrinting(false));

// Opening

let timer = 0;
let pause = 100;  // milliseconds

/** Shows the run again soon: ten times a second, less often if that is slow, and never during a click. */
function planRefresh() {
  if (!document.hidden) timer ||= setTimeout(refreshAsPlanned, pause);
}

function refreshAsPlanned() {
  timer = 0;
  if (document.querySelector(':active')) {
    planRefresh();
    return;
  }
  const begin = performance.now();
  if (isOpening) opening = idToOpen(log.newest);
  keepingSelection(refresh);
  pause = Math.max(100, 5 * (performance.now() - begin));
}

/** A pipeline is opened as a whole. */
function idToOpen(run) {
  return !run || run.isWrapper || run.stage ? ALL_RUNS : run.id;
}

/** A live page opens at the newest run. That is another one again and again while the lines that the server has kept arrive. */
function onNews() {
  if (!analysis && log.runs.size) setTimeout(() => isOpening = false, 2000);
  if (opening === undefined && log.runs.size) opening = idToOpen(log.newest);
  lastNews = performance.now();
  planRefresh();
}

function showConnection(isThere) {
  if (isThere) clearNote(LOST);
  else if (analysis?.scope.some(run => !run.ended) ?? true) byId('note').textContent = LOST;
}

function openFile() {
  opening = log.outermost.length === 1 ? idToOpen(log.first) : ALL_RUNS;
  log.isAlive = logs.length === 1 && log.isGrowing(Date.now());
  if (logs.length === 2 && logs.every(each => each.runs.size)) {
    byId('page').hidden = false;
    changes = showComparison(...logs);
  }
  byId('cancel').hidden = true;
  byId('reload').hidden = !log.isAlive;
  if (!log.isAlive) return;
  const reloading = setTimeout(actions.reload, RELOAD);
  for (const type of ['pointerdown', 'keydown', 'wheel']) addEventListener(type, () => clearTimeout(reloading));
}

if (isLive) {
  connect(log, onNews, showConnection);
  document.addEventListener('visibilitychange', planRefresh);
} else {
  openFile();
}
refresh();
if (log.isAlive) setInterval(() => analysis && keepingSelection(showTimeLeft), 500);
