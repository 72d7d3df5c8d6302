// Draws the duration, concurrency and throughput charts with uPlot.

import { compact, duration, instant, number, plural, rate, ticks } from './text.js';
import { sum } from './statistics.js';
import { describeMax } from './summary.js';
import { byId, facts } from './dom.js';
import { colors } from './canvas.js';

const { bars, stepped } = uPlot.paths;

/** A chart. Its horizontal axis is { range, splits(from, to, count), label(place), explain(place, ...values) }. */
class Chart {
  #root;
  #output;  // the element that describes the hovered data point
  #paths;
  #data;
  #axis;
  #plot;

  constructor(id, paths) {
    this.#root = byId(id);
    this.#output = this.#root.parentNode.querySelector('output');
    this.#paths = paths;
  }

  show(data, axis, label) {
    this.#data = data;
    this.#axis = axis;
    this.#root.setAttribute('aria-label', label);
    if (this.#plot) this.#plot.setData(data);
    else this.draw();
  }

  /** Redraws the chart with the page's current width and colors. */
  draw() {
    if (!this.#data || !this.#root.clientWidth) return;
    this.#plot?.destroy();
    this.#plot = new uPlot(this.#options(), this.#data, this.#root);
  }

  #options() {
    const color = colors();
    const look = {
      stroke: color.muted,
      font: '11px system-ui',
      ticks: { show: false },
      grid: { stroke: color.line, width: 1 },
    };
    return {
      width: this.#root.clientWidth,
      height: 150,
      padding: [8, 22, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false }, points: { show: false } },
      scales: {
        x: { time: false, range: () => this.#axis.range },
        y: { range: (_, minValue, maxValue) => [0, (maxValue || 1) * 1.08] },
      },
      axes: [{
        ...look,
        size: 24,
        gap: 4,
        grid: { show: false },
        splits: (plot, _, from, to) => this.#axis.splits(from, to, plot.width / 80),
        values: (_, places) => places.map(this.#axis.label),
      }, {
        ...look,
        size: 44,
        gap: 6,
        space: 36,
        values: (_, values) => values.map(compact),
      }],
      series: [{}, { stroke: color.succeeded, fill: color.area }, { stroke: color.ink, dash: [4, 3] }]
        .slice(0, this.#data.length).map(line => ({ ...line, paths: this.#paths, points: { show: false } })),
      hooks: { setCursor: [plot => this.#showPoint(plot.cursor.idx)] },
    };
  }

  #showPoint(index) {
    this.#output.textContent = index == null ? '' : this.#axis.explain(...this.#data.map(values => values[index] ?? 0));
  }
}

const timesChart = new Chart('histogram', bars({ size: [0.92, 200], align: 1 }));
const runningChart = new Chart('concurrency', stepped({ align: 1 }));
const endedChart = new Chart('throughput', stepped({ align: 1 }));
const alikeChart = new Chart('histograms', stepped({ align: 1 }));

export function drawCharts() {
  for (const chart of [timesChart, runningChart, endedChart, alikeChart]) chart.draw();
}
const chartSizes = new ResizeObserver(drawCharts);
for (const id of ['charts', 'histograms']) chartSizes.observe(byId(id));

export function showSeries(run, { width, running, ended }) {
  const axis = timeAxis(run.length, width);
  runningChart.show(steps(running, width), axis, `Peak concurrency: ${rate(Math.max(...running))} tasks`);
  endedChart.show(steps(ended, width), axis, `Peak throughput: ${rate(Math.max(...ended))} tasks per second`);
}

export function showTimes(histogram, usual, slowestTask) {
  const words = [...['p50', 'p90', 'p95', 'p99'].map(name => [name, duration(usual[name])]), ['max', describeMax(usual, slowestTask)]];
  facts(byId('percentiles'), words);
  const data = [histogram.bars.map((_, bar) => histogram.first + bar), histogram.bars];
  timesChart.show(data, durationAxis(histogram), `Task durations: ${words.map(pair => pair.join(' ')).join(', ')}`);
}

/** Overlays two histograms in one chart, each scaled to a percentage of its tasks. */
export function showTimesAlike([before, after]) {
  const shares = ({ bars: counts }) => [...counts.map(count => 100 * count / (sum(counts) || 1)), 0];
  const axis = durationAxis(after);
  const explain = (place, now, then) => `${axis.label(place)} to ${axis.label(place + 1)}: ${number(then)}% before, ${number(now)}% after`;
  const places = shares(after).map((_, bar) => after.first + bar);
  alikeChart.show([places, shares(after), shares(before)], { ...axis, explain }, 'Task durations before and after; see the table for values');
}

/** Returns the data for a step chart. The last value is repeated to give the last step an end point. */
function steps(values, width) {
  const times = Array.from({ length: values.length + 1 }, (_, part) => part * width);
  return [times, [...values, values.at(-1)]];
}

function timeAxis(length, width) {
  let step = 1;
  return {
    range: [0, length],
    splits(from, to, count) {
      const found = ticks(from, to, count);
      step = found.step;
      return found.at;
    },
    label: time => instant(time, step),
    explain: (time, value) => `${instant(time, width)}: ${rate(value)}`,
  };
}

function durationAxis(histogram) {
  const { first, position, at } = histogram;
  const label = place => duration(Math.round(at(place)));
  return {
    range: [first, first + Math.max(1, histogram.bars.length)],
    splits: (from, to, count) => roundDurations(histogram, from, to, count).map(position),
    label,
    explain: (place, tasks) => `${label(place)} to ${label(place + 1)}: ${plural(tasks, 'task')}`,
  };
}

/** Returns up to `count` round durations to use as ticks between two positions on a histogram's axis. */
function roundDurations({ logarithmic, at }, from, to, count) {
  const minMicros = at(from), maxMicros = at(to);
  if (!logarithmic) return ticks(minMicros, maxMicros, count).at;
  const decades = Math.log10(maxMicros / minMicros);
  const factors = decades * 2.5 < count ? [1, 2, 5] : [1];
  const every = Math.ceil(decades / count);
  const result = [];
  for (let power = 1; power <= maxMicros; power *= 10 ** every) {
    for (const factor of factors) result.push(factor * power);
  }
  return result.filter(micros => micros >= minMicros && micros <= maxMicros);
}
