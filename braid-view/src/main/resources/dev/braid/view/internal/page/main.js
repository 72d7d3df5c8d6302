// The page's entry point. Loads the runs, shows the selection in the URL fragment, and wires up the components.

import { number, plural, visible } from './text.js';
import { Log, readLogs } from './log.js';
import { histogram } from './statistics.js';
import { patternsOf, search } from './search.js';
import { ALL_RUNS, formatAddress, parseAddress } from './address.js';
import { analyze } from './analysis.js';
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
const RESTARTED = 'The program has restarted. Reload this page to see its new runs.';
const CANCELLING = 'Cancelling…';
const REFUSALS = {
  disabled: 'This server does not allow cancelling runs. In Spring Boot, set management.endpoint.fanoutpage.access=unrestricted.',
  failed: 'The run could not be cancelled.',
};
// The report of an active run reloads after this many milliseconds, unless the user interacts with it.
const RELOAD = 5000;

const logs = isLive ? [new Log({ isLive })] : readLogs([...document.querySelectorAll('script.braid-run')].map(data => data.textContent).join('\n'));
const log = logs.at(-1);
const waterfall = new Waterfall(selectTask, planRange);

let address = parseAddress(location.hash);
let opening;  // the ID of the run to show if the URL does not specify a run
let isOpening = true;  // true until two seconds after the first run arrives
let analysis;  // the analysis of the displayed runs
let changes = [];  // the sentences that summarize a comparison
let found = null;  // the tasks that match the search and the filters
let opener = '';  // the data-key of the link that opened the selected task
let lastNews = 0;  // the value of performance.now() when the last line arrived

// Rendering

/** Renders the current state of the runs. On the first call, the tables further down are deferred until after the first paint. */
function refresh() {
  if (!log.runs.size) {
    byId('outcome').textContent = explainNothing();
    return;
  }
  const isFirst = !analysis;
  const run = log.runs.get(Number(address.run ?? opening));
  analysis = analyze(log, run);
  byId('page').hidden = false;
  byId('page').classList.toggle('all', !run);
  byId('follow').hidden = !isLive || Boolean(run?.ended);
  showHeader(analysis, changes);
  showCommands(analysis.scope, logs.length === 2 ? logs[0].inOrder : []);
  showTimeLeft();
  showFindings(analysis);
  showTimes(histogram(analysis.times), analysis.usual, analysis.longest[0]);
  if (run) showRun(run);
  if (isFirst) requestAnimationFrame(() => setTimeout(showChoiceOfLink));
  else showChoice();
}

function explainNothing() {
  if (log.version !== undefined && !log.isReadable) {
    return `The data uses format version ${visible(log.version)}, but this page supports only version 1.`;
  }
  if (log.silence) return 'Connection lost';
  return isLive ? 'Waiting for a run…' : 'This report contains no runs.';
}

function showRun(run) {
  if (run.ended) {
    clearNote(CANCELLING);
    byId('question').close();
  }
  waterfall.show(run, isLive);
  fill(byId('legend').querySelector('.running'), run.ended ? 'running' : run.wordFor('running'));
  showSeries(run, waterfall.series);
  byId('waterfall').setAttribute('aria-label', `${number(run.tasks.count)} tasks on ${number(waterfall.numbers.length)} lanes`);
}

function showTimeLeft() {
  const { run } = analysis;
  if (run) fill(byId('left'), describeTimeLeft(run, 1000 * (isLive ? performance.now() - lastNews : Date.now() - log.clockAt(run.now))));
}

/** Applies the search, filters and task selection from the URL fragment. */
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

/** Shows the task or the search results that a link points to, and scrolls them into view. */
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

/** Debounces the update of the range statistics, which takes longer than a frame. The delay fits between two live refreshes. */
function planRange() {
  clearTimeout(rangeTimer);
  rangeTimer = setTimeout(() => keepingSelection(() => showRange(waterfall.run, waterfall.view)), 80);
}

// Navigation and selection

/** Navigates to an address that comes from a link or from the browser history. */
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

/** Updates fields of the URL fragment without adding a browser history entry. */
function changeAddress(fields) {
  address = { ...address, run: analysis.run.id, ...fields };
  remember('replaceState');
}

function remember(method) {
  try {
    history[method](null, '', formatAddress(address));
  } catch { }  // sandboxed pages cannot change the history, and browsers rate-limit changes
}

function follow(link) {
  const next = parseAddress(link.hash);
  const isTaskHere = next.task && Number(next.run) === analysis.run?.id;
  opener = link.dataset.key;
  if (isTaskHere) {
    address = { ...address, ...next };  // keep the filters and the current table page
    showChoiceOfLink();
  } else {
    goTo(next);
  }
  remember('pushState');
}

/** Selects a task, or closes the task panel if `row` is -1. Closing returns focus to the link that opened the panel. */
function selectTask(row) {
  const wasInside = byId('task').contains(document.activeElement);
  changeAddress({ task: row < 0 ? undefined : String(analysis.run.tasks.index[row]) });
  showSelected();
  revealMark();
  if (row < 0 && wasInside) withKey(opener)?.focus();
}

/** Selects the next search match if `by` is 1, or the previous match if it is -1. */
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
  changeAddress({});  // pin this run, so that the dashboard does not switch to a newer run
  byId('question').showModal();
}

async function cancel() {
  byId('question').close();
  const answer = await cancelRun(analysis.run);
  byId('note').textContent = REFUSALS[answer] ?? (analysis.run?.ended ? '' : CANCELLING);
}

function clearNote(text) {
  if (byId('note').textContent === text) byId('note').textContent = '';
}

function followEnd() {
  waterfall.view.follows = true;
  waterfall.view.resize(analysis.run.began, analysis.run.now);
}

// The click handlers, keyed by button ID.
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

// Use a single delegated listener, because links and buttons are recreated as the data changes.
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

// Color scheme and printing

function repaint() {
  waterfall.draw();
  drawCharts();
}
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', repaint);

let closed = [];  // the collapsed details elements that are expanded for printing
function setPrinting(isPrinting) {
  if (isPrinting) closed = [...document.querySelectorAll('details:not([open], .whole)')];
  for (const details of closed) details.open = isPrinting;
  document.documentElement.classList.toggle('printing', isPrinting);
  repaint();
}
addEventListener('beforeprint', () => setPrinting(true));
addEventListener('afterprint', () => setPrinting(false));

// Startup and live updates

let timer = 0;
let pause = 100;  // the delay between refreshes, in milliseconds

/** Schedules a refresh. The page refreshes ten times per second, less often if rendering is slow, and never during a click. */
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

/** Returns the ID of the run to show initially. For a pipeline, all runs are shown so that every stage is visible. */
function idToOpen(run) {
  return !run || run.isWrapper || run.stage ? ALL_RUNS : run.id;
}

/** Handles new data. For the first two seconds, while the server sends its history, the dashboard keeps switching to the newest run. */
function onNews() {
  if (!analysis && log.runs.size) setTimeout(() => isOpening = false, 2000);
  if (opening === undefined && log.runs.size) opening = idToOpen(log.newest);
  lastNews = performance.now();
  planRefresh();
}

function showConnection(state) {
  setSilence(state === 'open' ? undefined : 'lost');
  if (state === 'open') clearNote(LOST);
  else if (state === 'restarted') byId('note').textContent = RESTARTED;
  else if (log.hasUnfinishedRuns || !log.runs.size) byId('note').textContent = LOST;
}

/** Records why there is no news, or that there is again. Refreshes even a hidden page, because its tab shows the state. */
function setSilence(silence) {
  if (silence === log.silence) return;
  Object.assign(log, { silence, isAlive: !silence });
  keepingSelection(refresh);
}

/** Counts down the time left. A report that no longer reloads itself cannot know whether its run is still active. */
function tick() {
  if (!isLive && !log.isGrowing(Date.now())) setSilence('stale');
  if (analysis) keepingSelection(showTimeLeft);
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
if (log.isAlive) setInterval(tick, 500);
