// Computes percentiles, histograms and time series for runs.

import { FAILED, RUNNING, SUCCEEDED } from './run.js';

// Histogram bucket b holds durations from 2^(b/8) to 2^((b+1)/8) µs. The log uses the same buckets for merged tasks.
const bucketOf = micros => Math.floor(8 * Math.log2(Math.max(1, micros)) + 1e-9);
const bucketStart = bucket => 2 ** (bucket / 8);

const increase = (counts, key, by = 1) => counts.set(key, (counts.get(key) ?? 0) + by);

export const sum = values => values.reduce((total, value) => total + value, 0);
export const median = sorted => sorted[Math.ceil(sorted.length / 2) - 1];

/** Returns the durations of succeeded and failed tasks: `sorted` for individually listed tasks, and the histogram `merged` for the rest. */
export function timesOf(runs) {
  const listed = new Float64Array(sum(runs.map(run => run.tasks.count))), merged = new Map();
  let length = 0;
  for (const run of runs) {
    const { tasks: { count, outcome, duration }, times } = run;
    for (let row = 0; row < count; row++) {
      if (outcome[row] <= FAILED && !run.isEarlier(row)) listed[length++] = duration[row];
    }
    for (const [bucket, tasks] of times) increase(merged, bucket, tasks);
  }
  return { sorted: listed.subarray(0, length).sort(), merged };
}

/** Returns all durations as [bucket, count] pairs, in ascending order. */
function bucketsOf({ sorted, merged }) {
  const counts = new Map(merged);
  for (const micros of sorted) increase(counts, bucketOf(micros));
  return [...counts].sort(([a], [b]) => a - b);
}

/** Returns percentiles and the maximum. They are exact if every task is listed, and otherwise accurate to one bucket (9%). */
export function percentiles(times) {
  const { count, max, at } = times.merged.size ? estimated(bucketsOf(times), times.sorted.at(-1)) : exact(times.sorted);
  return { count, p50: at(0.5), p90: at(0.9), p95: at(0.95), p99: at(0.99), max };
}

function exact(sorted) {
  return {
    count: sorted.length,
    max: sorted.at(-1),
    at: part => sorted[Math.ceil(part * sorted.length) - 1],
  };
}

function estimated(buckets, longest) {
  const count = sum(buckets.map(([, tasks]) => tasks));
  const max = longest ?? bucketStart(buckets.at(-1)[0] + 1);
  const at = part => {
    let left = part * count;
    for (const [bucket, tasks] of buckets) {
      if (left <= tasks) return Math.min(max, bucketStart(bucket + left / tasks));
      left -= tasks;
    }
    return max;
  };
  return { count, max, at };
}

/** Builds a histogram, with a log scale if durations vary widely. `position` maps a duration to the axis, and `at` is its inverse. */
export function histogram(times) {
  const { sorted, merged } = times;
  const differMuch = sorted.at(-1) > 20 * Math.max(1, sorted[0]);
  return merged.size || differMuch ? logarithmicHistogram(bucketsOf(times)) : linearHistogram(sorted);
}

/** Builds one histogram per set of durations, all with the same axis. */
export function histogramsAlike(sets) {
  const buckets = sets.map(bucketsOf);
  const used = buckets.flat().map(([bucket]) => bucket);
  return buckets.map(own => logarithmicHistogram(own, Math.min(...used, Math.max(0, ...used)), Math.max(0, ...used)));
}

function logarithmicHistogram(buckets, minBucket = buckets[0][0], maxBucket = buckets.at(-1)[0]) {
  const width = Math.ceil((maxBucket - minBucket + 1) / 48);  // the number of buckets per bar
  const first = Math.floor(minBucket / width);
  const bars = Array(Math.floor(maxBucket / width) - first + 1).fill(0);
  for (const [bucket, tasks] of buckets) bars[Math.floor(bucket / width) - first] += tasks;
  return {
    logarithmic: true,
    first,
    bars,
    position: micros => 8 * Math.log2(Math.max(1, micros)) / width,
    at: place => bucketStart(place * width),
  };
}

function linearHistogram(sorted) {
  const bars = Array(sorted.length ? 24 : 0).fill(0);
  const width = Math.max(1, sorted.at(-1) ?? 1) / 24;  // the number of microseconds per bar
  for (const micros of sorted) bars[Math.min(23, Math.floor(micros / width))]++;
  return {
    logarithmic: false,
    first: 0,
    bars,
    position: micros => micros / width,
    at: place => place * width,
  };
}

/** A time series with one value for each of `parts` equal intervals. */
class Curve {
  #parts;
  #changes;  // a difference array for the intervals that spans cover completely

  constructor(parts) {
    this.#parts = new Float64Array(parts);
    this.#changes = new Float64Array(parts + 1);
  }

  /** Adds `height` to each interval between `from` and `to`. Partially covered intervals get a proportional amount. */
  add(from, to, height) {
    const first = this.partAt(from), last = this.partAt(to);
    this.#parts[first] += height * (Math.min(to, first + 1) - from);
    if (first === last) return;
    this.#parts[last] += height * (to - last);
    this.#changes[first + 1] += height;
    this.#changes[last] -= height;
  }

  partAt(place) {
    return Math.min(this.#parts.length - 1, Math.floor(place));
  }

  get values() {
    let covering = 0;
    return this.#parts.map((value, part) => {
      covering += this.#changes[part];
      return value + covering;
    });
  }
}

/** Divides a run into `parts` equal intervals, and returns the average concurrency, throughput and failure count of each. */
export function series(run, parts) {
  const width = Math.max(1, run.length) / parts;
  const placeOf = time => Math.max(0, (time - run.began) / width);
  const running = new Curve(parts), endedInBlocks = new Curve(parts), failedInBlocks = new Curve(parts);
  const ended = new Float64Array(parts), failed = new Float64Array(parts);

  const { tasks, blocks } = run;
  for (let row = 0; row < tasks.count; row++) {
    const from = placeOf(tasks.start[row]), to = placeOf(tasks.start[row] + tasks.duration[row]);
    const last = running.partAt(to);
    running.add(from, to, 1);
    if (tasks.outcome[row] !== RUNNING) ended[last]++;
    if (tasks.outcome[row] === FAILED) failed[last]++;
  }
  // Assume that a block's tasks are spread evenly over its duration.
  run.blockCounts.forEach(([succeeded, failures, cancelled, busy], block) => {
    const start = blocks.start[block], length = Math.max(1, blocks.duration[block]);
    const from = placeOf(start), to = placeOf(start + length);
    running.add(from, to, busy / length);
    endedInBlocks.add(from, to, (succeeded + failures + cancelled) / (to - from));
    if (failures) failedInBlocks.add(from, to, failures / (to - from));
  });
  failedInBlocks.values.forEach((failures, part) => failed[part] += failures > 1e-9 ? failures : 0);  // ignore rounding errors
  const counts = endedInBlocks.values.map((value, part) => value + ended[part]);
  const failedShare = failed.map((failures, part) => failures && Math.min(1, failures / counts[part]));
  return { width, running: running.values, ended: evenedOut(counts).map(count => count * 1e6 / width), failed, failedShare };
}

/** Averages adjacent intervals so that each value covers several tasks. Otherwise, one task in 16 ms would show as "60 per second". */
function evenedOut(counts) {
  const steps = Math.max(1, Math.min(counts.length, Math.floor(sum(counts) / 8)));
  const result = new Float64Array(counts.length);
  for (let step = 0; step < steps; step++) {
    const from = Math.floor(step * counts.length / steps), to = Math.floor((step + 1) * counts.length / steps);
    result.fill(sum(counts.subarray(from, to)) / (to - from), from, to);
  }
  return result;
}

/** Returns the `maxTasks` slowest tasks, including cancelled and running tasks. `wanted` optionally restricts them to one outcome. */
export function slowest(runs, maxTasks, wanted) {
  const result = [];
  for (const run of runs) {
    const { count, duration, outcome } = run.tasks;
    for (let row = 0; row < count; row++) {
      if ((wanted !== undefined && outcome[row] !== wanted) || run.isEarlier(row)) continue;
      if (result.length === maxTasks && duration[row] <= result.at(-1).took) continue;
      const place = result.findIndex(other => other.took < duration[row]);
      result.splice(place < 0 ? result.length : place, 0, { run, row, took: duration[row] });
      if (result.length > maxTasks) result.pop();
    }
  }
  return result.map(({ run, row }) => run.task(row));
}

/**
 * Returns { count, failed, perSecond, median, longest, isExact } for the tasks that finished between `from` and `to`. Merged tasks are
 * assumed to be spread evenly over their block and to have its average duration.
 */
export function rangeOf(run, from, to) {
  const { tasks, blocks } = run;
  // `averages` holds an [average duration, task count] pair for each block.
  const times = new Float64Array(tasks.count), averages = [];
  let listed = 0, failed = 0, longest = -1;
  for (let row = 0; row < tasks.count; row++) {
    const end = tasks.start[row] + tasks.duration[row];
    if (end < from || end > to || tasks.outcome[row] === RUNNING) continue;
    times[listed++] = tasks.duration[row];
    if (tasks.outcome[row] === FAILED) failed++;
    if (longest < 0 || tasks.duration[row] > tasks.duration[longest]) longest = row;
  }
  run.blockCounts.forEach(([succeeded, failures, cancelled, busy], block) => {
    const start = blocks.start[block], length = Math.max(1, blocks.duration[block]), all = succeeded + failures + cancelled;
    const part = (Math.min(to, start + length) - Math.max(from, start)) / length;
    if (part <= 0) return;
    averages.push([busy / all, part * all]);
    failed += part * failures;
  });
  const count = listed + sum(averages.map(([, weight]) => weight));
  return {
    count,
    failed,
    perSecond: count * 1e6 / (to - from),
    median: weightedMedian(times.subarray(0, listed).sort(), averages.sort(([a], [b]) => a - b), count),
    longest: longest < 0 ? undefined : run.task(longest),
    isExact: !averages.length,
  };
}

/** Returns the median duration of `count` tasks, given sorted arrays of individual durations and of [duration, weight] pairs. */
function weightedMedian(singles, pairs, count) {
  let single = 0, pair = 0, below = 0, last;
  while (below < count / 2) {
    const isPair = pair < pairs.length && !(singles[single] <= pairs[pair][0]);
    below += isPair ? pairs[pair][1] : 1;
    last = isPair ? pairs[pair++][0] : singles[single++];
  }
  return last;
}

export function attemptCounts(runs) {
  const merged = place => sum(runs.map(run => run.mergedRetries[place]));
  const counts = { retried: merged(0), retriedWell: merged(1), hedged: merged(2), hedgeWon: merged(3) };
  for (const run of runs) {
    for (const row of run.more.keys()) {
      const hedges = run.attemptsOf(row).filter(attempt => attempt.isHedge);
      if (run.isRetried(row)) {
        counts.retried++;
        if (run.tasks.outcome[row] === SUCCEEDED) counts.retriedWell++;
      }
      if (hedges.length) {
        counts.hedged++;
        if (hedges.some(hedge => hedge.outcome === 'succeeded')) counts.hedgeWon++;
      }
    }
  }
  return counts;
}
