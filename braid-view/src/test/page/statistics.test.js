import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Log } from '../../main/resources/dev/braid/view/internal/page/log.js';
import * as statistics from '../../main/resources/dev/braid/view/internal/page/statistics.js';
import { crawl, many } from './sample.js';

const runOf = text => {
  const log = new Log();
  log.readAll(text);
  return log.first;
};
const timesOf = run => statistics.timesOf([run]);
const near = (actual, expected, part) => assert.ok(Math.abs(actual - expected) <= part * Math.abs(expected), `${actual} is not near ${expected}`);
const sum = values => values.reduce((a, b) => a + b, 0);

test('percentiles use the nearest-rank method', () => {
  const ended = Array.from({ length: 200 }, (_, i) => [i, 0, i * 1000, 200 - i, i % 2]);
  const run = runOf(`{"braid":1}\n{"run":1,"began":0}\n${JSON.stringify({ run: 1, ended })}\n`);
  assert.deepEqual(statistics.percentiles(timesOf(run)), { count: 200, max: 200, p50: 100, p90: 180, p95: 190, p99: 198 });
});

test('duration statistics exclude cancelled and running tasks', () => {
  const run = runOf('{"braid":1}\n{"run":1,"began":0}\n{"run":1,"now":9,"running":[[0,0,8]],"ended":[[1,1,0,5,2],[2,2,0,7,0]]}\n');
  assert.deepEqual([...timesOf(run).sorted], [7]);
});

test('percentiles of merged tasks are accurate to one histogram bucket', () => {
  const exact = statistics.percentiles(timesOf(runOf(many(30_000, 5, 30_000)))), blocks = statistics.percentiles(timesOf(runOf(many(30_000, 5, 3_000))));
  assert.equal(blocks.count, exact.count);
  for (const name of ['p50', 'p90', 'p95', 'p99']) near(blocks[name], exact[name], 0.09);
});

test('a run without tasks has an empty histogram and no percentiles', () => {
  const run = runOf('{"braid":1}\n{"run":1,"began":0}\n');
  assert.equal(statistics.percentiles(timesOf(run)).p50, undefined);
  assert.deepEqual(statistics.histogram(timesOf(run)).bars, []);
});

test('both linear and logarithmic histograms count every task', () => {
  const wide = runOf(crawl()), even = runOf('{"braid":1}\n{"run":1,"began":0}\n{"run":1,"ended":[[0,0,0,900,0],[1,0,900,1000,0],[2,0,1900,1000,0]]}\n');
  const logarithmic = statistics.histogram(timesOf(wide)), linear = statistics.histogram(timesOf(even));
  assert.equal(logarithmic.logarithmic, true);
  assert.equal(sum(logarithmic.bars), 600);
  assert.equal(linear.logarithmic, false);
  assert.equal(sum(linear.bars), 3);
  for (const times of [logarithmic, linear]) near(times.at(times.position(700)), 700, 1e-9);
});

test('concurrency and throughput match a brute-force calculation', () => {
  const run = runOf(crawl()), parts = 50, { width, running, ended, failed } = statistics.series(run, parts), { tasks } = run;
  for (let part = 0; part < parts; part++) {
    const from = run.began + part * width, to = from + width, last = part === parts - 1;
    let busy = 0, ends = 0, failures = 0;
    for (let row = 0; row < tasks.count; row++) {
      const start = tasks.start[row], end = start + tasks.duration[row];
      busy += Math.max(0, Math.min(end, to) - Math.max(start, from));
      if (end >= from && (end < to || last)) {
        ends++;
        if (tasks.outcome[row] === 1) failures++;
      }
    }
    assert.ok(Math.abs(running[part] - busy / width) < 1e-6);
    assert.ok(Math.abs(ended[part] - ends * 1e6 / width) < 1e-6);
    assert.equal(failed[part], failures);
  }
});

test('merging tasks into blocks preserves concurrency and throughput', () => {
  const exact = statistics.series(runOf(many(30_000, 5, 30_000)), 10), blocks = statistics.series(runOf(many(30_000, 5, 3_000)), 10);
  near(sum(blocks.running), sum(exact.running), 1e-3);
  near(sum(blocks.ended), sum(exact.ended), 1e-3);
  exact.running.forEach((value, part) => near(blocks.running[part], value, 0.05));
  exact.ended.forEach((value, part) => near(blocks.ended[part], value, 0.05));
});

test('the failures in a block are spread evenly over its duration', () => {
  const run = runOf('{"braid":1}\n{"run":1,"began":0}\n{"run":1,"now":1000,"blocks":[[0,0,500,970,30,0,500]]}\n');
  const { failedShare } = statistics.series(run, 10);
  failedShare.slice(0, 5).forEach(share => near(share, 0.03, 1e-9));
  assert.deepEqual([...failedShare.slice(5)], [0, 0, 0, 0, 0]);
});

test('the slowest tasks are returned in descending order of duration', () => {
  const run = runOf(crawl()), times = statistics.slowest([run], 10).map(task => task.duration);
  assert.deepEqual(times, [...run.tasks.duration.subarray(0, run.tasks.count)].sort((a, b) => b - a).slice(0, 10));
});

test('attempt counts include how many retried tasks succeeded and how many hedges won', () => {
  const ended = [[1, [[0, 5, 1, 0], [9, 5, 0, 0]], 0], [2, [[0, 5, 1, 0], [9, 5, 1, 0]], 1], [3, [[0, 9, 2, 0], [4, 5, 0, 1]], 0], [4, [[0, 9, 0, 0], [4, 5, 2, 1]], 0]]
    .map(([index, attempts, outcome]) => [index, index, 0, 14, outcome, '', { attempts }]);
  const run = runOf(`{"braid":1}\n{"run":1,"began":0}\n${JSON.stringify({ run: 1, ended })}\n`);
  assert.deepEqual(statistics.attemptCounts([run]), { retried: 2, retriedWell: 1, hedged: 2, hedgeWon: 1 });
});

test('throughput is smoothed to the average rate if there are only a few tasks', () => {
  const ended = [0, 1, 2].map(i => [i, 0, i * 400_000, 400_000 + 50_000 * i, 0]);
  const run = runOf(`{"braid":1}\n{"run":1,"began":0}\n${JSON.stringify({ run: 1, ended })}\n`);
  for (const perSecond of statistics.series(run, 80).ended) near(perSecond, 3 / 1.3, 1e-9);
});

test('range statistics cover only the tasks that finished within the range', () => {
  const ended = [[0, 0, 0, 100, 0], [1, 1, 0, 250, 1], [2, 0, 100, 200, 0], [3, 2, 0, 390, 0], [4, 0, 300, 900, 1]];
  const run = runOf(`{"braid":1}\n{"run":1,"began":0}\n${JSON.stringify({ run: 1, ended, now: 380, running: [[5, 3, 0]] })}\n`);
  const { longest, ...numbers } = statistics.rangeOf(run, 200, 400);
  assert.deepEqual(numbers, { count: 3, failed: 1, perSecond: 15_000, median: 250, isExact: true });
  assert.equal(longest.index, 3);
  assert.equal(statistics.rangeOf(run, 500, 600).count, 0);
});

test('range statistics are estimated for tasks that were merged into blocks', () => {
  const [exact, merged] = [30_000, 3_000].map(listed => statistics.rangeOf(runOf(many(30_000, 5, listed)), 2e6, 3.1e6));
  assert.equal(merged.isExact, false);
  near(merged.count, exact.count, 0.02);
  near(merged.median, exact.median, 0.25);
});
