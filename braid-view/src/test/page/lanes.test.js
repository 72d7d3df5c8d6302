import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Log } from '../../main/resources/dev/braid/view/internal/page/log.js';
import { View, Lanes, laneNumbers } from '../../main/resources/dev/braid/view/internal/page/lanes.js';
import { crawl, many } from './sample.js';

const runOf = text => {
  const log = new Log();
  log.readAll(text);
  return log.first;
};
const lanesOf = run => new Lanes(run.tasks, laneNumbers(run.tasks));
const ranks = run => row => run.tasks.outcome[row] === 1 ? 2 : 1;

test('zooming keeps the time under the pointer fixed', () => {
  const view = new View(0, 1e6);
  for (const factor of [0.5, 0.3, 1.7, 0.01]) {
    const at = view.from + 0.3 * (view.to - view.from);
    view.zoom(factor, at);
    assert.ok(Math.abs((at - view.from) / (view.to - view.from) - 0.3) < 1e-9);
  }
});

test('panning and zooming stay within the time range of the run', () => {
  const view = new View(100, 1e6);
  view.zoom(0.1);
  view.pan(-1e9);
  assert.equal(view.from, 100);
  view.pan(1e9);
  assert.equal(view.to, 1e6);
  view.zoom(1e9);
  assert.ok(view.whole);
});

test('the view follows a growing run until the user zooms', () => {
  const view = new View(0, 100);
  view.follows = true;
  view.resize(0, 1000);
  assert.deepEqual([view.from, view.to], [0, 1000]);
  view.zoom(0.5, 0);
  view.resize(0, 2000);
  assert.deepEqual([view.from, view.to], [0, 500]);
  view.follows = true;
  view.resize(0, 3000);
  assert.deepEqual([view.from, view.to], [2500, 3000]);
});

test('picking a point returns the task that was running in that lane at that time', () => {
  const run = runOf(crawl()), lanes = lanesOf(run), { start, duration, lane } = run.tasks;
  for (let row = 0; row < run.tasks.count; row += 7) assert.equal(lanes.pick(lane[row], start[row] + duration[row] / 2, 0), row);
  assert.equal(lanes.pick(0, run.now + 1e6, 10), -1);
});

test('picking finds a task near the point and prefers a failed task', () => {
  const run = runOf('{"braid":1}\n{"run":1,"began":0}\n{"run":1,"ended":[[0,5,100,10,0],[1,5,120,2,1],[2,5,130,10,0]]}\n'), lanes = lanesOf(run);
  assert.equal(lanes.pick(0, 95, 6), 0);
  assert.equal(lanes.pick(0, 127, 6), 1);
  assert.equal(lanes.pick(0, 95, 4), -1);
});

test('a failure stays visible when many tasks share one pixel', () => {
  const run = runOf(many(50_000)), lanes = lanesOf(run), view = new View(run.began, run.now), pixels = new Uint8Array(300);
  let failures = 0;
  for (let lane = 0; lane < 32; lane++) {
    pixels.fill(0);
    lanes.paint(lane, view, pixels, ranks(run));
    for (const row of lanes.byRow[lane]) {
      if (run.tasks.outcome[row] !== 1) continue;
      failures++;
      assert.equal(pixels[Math.floor((run.tasks.start[row] - view.from) / (view.to - view.from) * 300)], 2);
    }
  }
  assert.ok(failures > 5);
});

test('drawing part of a run produces the same pixels as cropping the whole run', () => {
  const run = runOf(crawl()), lanes = lanesOf(run), whole = new Uint8Array(4000), part = new Uint8Array(1000), view = new View(run.began, run.now);
  const span = view.to - view.from;
  for (let lane = 0; lane < 16; lane++) {
    view.fit();
    lanes.paint(lane, view, whole.fill(0), ranks(run));
    view.show(view.from + span / 4, view.from + span / 2);
    lanes.paint(lane, view, part.fill(0), ranks(run));
    const different = part.filter((rank, x) => rank !== whole[1000 + x]).length;
    assert.ok(different <= 3, `${different} pixels differ`);  // allow for rounding at the edges of bars
  }
});

test('tasks that arrive out of order are drawn in order', () => {
  const run = runOf('{"braid":1}\n{"run":1,"began":0}\n{"run":1,"ended":[[0,0,500,10,0],[1,0,100,10,0],[2,0,300,10,0]]}\n');
  assert.deepEqual(lanesOf(run).byRow[0], [1, 2, 0]);
});
