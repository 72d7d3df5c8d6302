import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changesOf } from '../../main/resources/dev/braid/view/internal/page/changes.js';
import { histogramsAlike } from '../../main/resources/dev/braid/view/internal/page/statistics.js';
import { logOf, runOf } from './logs.js';

const namesOf = pairs => pairs.map(({ before, after }) => (after ?? before).run.nameOf((after ?? before).row));

test('tasks are matched by name regardless of their order', () => {
  const changes = changesOf(
    logOf(runOf(1, [['breaks', 20], ['broken', 20, 1], ['mended', 20, 1], ['slows', 20], ['hangs', 20], ['noise', 1], ['same', 20], ['goes', 20]])),
    logOf(runOf(1, [['comes', 20], ['same', 30], ['noise', 9], ['slows', 60], ['hangs', 900, 2], ['mended', 90], ['broken', 20, 1], ['breaks', 90, 1]])));
  assert.deepEqual([changes.failing, changes.slower, changes.gone].map(namesOf), [['breaks'], ['hangs', 'slows'], ['goes']]);
  assert.deepEqual([changes.fixed, changes.added, changes.isPartial], [1, 1, false]);
});

test('tasks with duplicate names are matched by run name and position', () => {
  const stages = (...outcomes) => logOf(runOf(1, [['a', 1], ['a', 1, outcomes[0]]], { name: 'x' }), runOf(2, [['a', 1, outcomes[1]]], { name: 'y' }));
  const { failing, fixed } = changesOf(stages(1, 0), stages(1, 1));
  assert.deepEqual([failing.map(({ after }) => after.run.name), fixed], [['y'], 0]);
});

test('a comparison with a stopped run counts unfinished tasks and does not report unstarted tasks as new', () => {
  const whole = logOf(runOf(1, [['a', 500], ['b', 500]])), stopped = logOf(runOf(1, [['a', 400, 2]], { end: { outcome: 'deadline', notStarted: 1 } }));
  const { unfinished, isStopped } = changesOf(whole, stopped);
  assert.deepEqual([unfinished, isStopped, changesOf(stopped, whole).added], [1, true, 0]);
});

test('a task that was merged into a block is not reported as removed', () => {
  const changes = changesOf(logOf(runOf(1, [['a', 1], ['b', 1]])), logOf(runOf(1, [['a', 1]]), { run: 1, blocks: [[0, 0, 9, 1, 0, 0, 9]] }));
  assert.deepEqual([changes.gone, changes.isPartial], [[], true]);
});

test('a task that a resumed run skipped is not reported as removed', () => {
  const changes = changesOf(logOf(runOf(1, [['a', 1], ['b', 1]])), logOf(runOf(1, [['a', 1]]), { run: 1, succeededEarlier: 1 }));
  assert.deepEqual([changes.gone, changes.isPartial], [[], true]);
});

test('an earlier failure that is named only by its number is not a new failure', () => {
  assert.deepEqual(changesOf(logOf(runOf(1, [['c', 1, 1]])), logOf(runOf(1, [['job 2', 0, 1, { earlier: true }]]))).failing, []);
});

test('the before and after histograms share an axis, even if the runs have no tasks', () => {
  const [before, after] = histogramsAlike(changesOf(logOf(runOf(1, [['a', 1]])), logOf(runOf(1, [['a', 900]]))).times);
  assert.deepEqual([before.first, before.bars.length], [after.first, after.bars.length]);
  assert.deepEqual([before.bars[0], before.bars.at(-1), after.bars[0], after.bars.at(-1)], [1, 0, 0, 1]);
  assert.deepEqual(histogramsAlike(changesOf(logOf(runOf(1, [])), logOf(runOf(1, []))).times).map(({ bars }) => bars), [[0], [0]]);
});
