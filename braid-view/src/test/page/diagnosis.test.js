import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { analyze } from '../../main/resources/dev/braid/view/internal/page/analysis.js';
import { commonText } from '../../main/resources/dev/braid/view/internal/page/causes.js';
import { diagnose } from '../../main/resources/dev/braid/view/internal/page/diagnosis.js';
import { causesFirst } from '../../main/resources/dev/braid/view/internal/page/stack.js';
import {
  describeMax, describeSize, describeTimeLeft, lossesOf, stateOf, stateOfAll, summaryOf,
} from '../../main/resources/dev/braid/view/internal/page/summary.js';
import { logOf, quick, runOf } from './logs.js';
import { samples } from './sample.js';

const said = (log, run) => diagnose(analyze(log, run))
  .map(parts => parts.map(part => part.task?.name ?? part.group?.name ?? part).join(''));
const saidOfFirst = (...lines) => {
  const log = logOf(...lines);
  return said(log, log.first);
};
const summary = log => {
  const { counted, usual } = analyze(log);
  return summaryOf(counted, log.isAlive, usual);
};
const DEADLINE = { end: { outcome: 'deadline', notStarted: 0 } };
const STACK = ['java.net.SocketException: Closed by interrupt', 'java.base/sun.nio.ch.NioSocketImpl.read(NioSocketImpl.java:1)',
  'java.base/java.net.Socket$SocketInputStream.read(Socket.java:2)', 'shop.Db.ask(Db.java:9)', 'shop.Main.run(Main.java:3)'].join('\n\tat ');

test('the diagnosis identifies a slow task that ran until the deadline and shows where it was blocked', () => {
  assert.deepEqual(saidOfFirst(runOf(1, [...quick(20), ['slow', 90], ['stuck', 5000, 2, { detail: STACK }]], DEADLINE)),
    ['stuck was slow: it had been running for 5 s when the deadline passed, in Socket$SocketInputStream.read at Db.java:9']);
});

test('if no task was slow, the diagnosis of a timeout mentions the slowest cancelled task', () => {
  assert.deepEqual(saidOfFirst(runOf(1, [['a', 900], ['b', 1000, 2], ['c', 100, 2]], DEADLINE)),
    ['The deadline passed after 1 s, with 1 of 3 tasks done; b had been running for 1 s']);
});

test('the failure that stopped a run is reported before the cancelled tasks', () => {
  const lines = runOf(1, [...quick(5), ['bad', 10, 1, { cause: 1 }], ['long', 900, 2]], { causes: [{ text: 'disk full' }], end: { outcome: 'failed' } });
  assert.equal(saidOfFirst(lines)[0], 'bad failed: disk full');
});

test('a task that lost a race is not reported as slow', () => {
  assert.deepEqual(saidOfFirst(runOf(1, [['a', 10], ['b', 900, 2]], { end: { outcome: 'satisfied' } })), ['1 task succeeded and none failed']);
});

test('an unfinished run is reported as killed unless its log is still being written', () => {
  const log = logOf(runOf(1, quick(5), { end: null, tasks: 9 }), { run: 1, now: 4e6, running: [[5, 0, 1e6, 'old'], [6, 1, 3.99e6, 'young']] });
  assert.equal(stateOf(log.first, log.isAlive).word, 'Incomplete');
  assert.equal(said(log)[0], 'The program was probably killed: this report ends after 4 s, while 2 tasks were running');
  log.isAlive = true;
  assert.equal(stateOf(log.first, log.isAlive).word, 'Running');
  assert.deepEqual(said(log), ['old is slow: it has been running for 3 s']);
  assert.equal(summary(log), '9 tasks, 4 s so far: 5 succeeded, 2 running, 2 waiting; half took less than 10 ms');
});

test('failures are described by message pattern or root cause, most frequent first', () => {
  const causes = [
    { text: 'could not store 1\nCaused by: SQLException: too many connections', pattern: 'could not store …\nCaused by: SQLException: too many connections' },
    { text: 'row 1 has no key', pattern: 'row … has no key' },
  ];
  const tasks = [['a', 1, 1, { cause: 1 }], ['b', 1, 1, { cause: 2 }], ['c', 1, 1, { cause: 2, text: 'row 2 has no key' }]];
  assert.deepEqual(saidOfFirst(runOf(1, tasks, { causes })), ['2 of 3 failures: row … has no key', 'a failed: SQLException: too many connections']);
});

test('a placeholder in a pattern is filled in if all messages have the same value for it', () => {
  assert.equal(commonText('curl: (…) port … is closed: …', ['curl: (7) port 80 is closed: a b', 'curl: (7) port 81 is closed: a b']), 'curl: (7) port … is closed: a b');
  assert.equal(commonText('… is …', ['a is b', 'other']), '… is …');
});

test('retries are reported with their reason and with the host or key that caused most of them', () => {
  const attempts = [[0, 1, 1, 0, 1], [2, 1, 0, 0]], causes = [{ text: 'status 503' }];
  const ofHost = (host, more) => quick(10, i => `https://${host}/${i}`).map(task => [...task, 0, more]);
  assert.deepEqual(saidOfFirst(runOf(1, [...ofHost('a'), ...ofHost('shop', { attempts })], { causes })),
    ['10 tasks were retried, all of them on shop: status 503']);
  assert.deepEqual(saidOfFirst(runOf(1, [...ofHost('a', { key: 'x' }), ...ofHost('a', { attempts, key: 'y' })], { causes })),
    ['10 tasks were retried, all of them with key y: status 503']);
  assert.deepEqual(saidOfFirst(runOf(1, [...ofHost('a', { attempts }), ...ofHost('b', { attempts })], { causes })), ['20 tasks were retried: status 503']);
});

test('tasks are grouped by cluster member, and a slow member is reported', () => {
  const log = logOf(runOf(1, [...quick(6, undefined, 20), ...quick(5, undefined, 90)].map((task, i) => [...task, 0, { member: i < 6 ? 'a' : 'b' }])));
  assert.deepEqual(analyze(log).groups.map(({ name, tasks, median }) => [name, tasks, median]), [['b', 5, 90_000], ['a', 6, 20_000]]);
  assert.deepEqual(said(log), ['b is slow: its median is 90 ms, versus 20 ms elsewhere']);
});

/** Builds a log of one-second, single-lane stages. Each stage is [name, work, input wait, output wait, window wait], in milliseconds. */
const pipeline = (...stages) => logOf(...stages.map(([name, working, input, output, window], run) => (
  runOf(run + 1, [['x', working]], {
    name, limit: 1, called: run,
    end: { end: 1e6, outcome: 'completed', stage: [9, input * 1000, output * 1000, ...window ? [window * 1000] : []] },
  }))));

test('the diagnosis identifies a stage, the source or the sink as the bottleneck of a pipeline', () => {
  assert.match(said(pipeline(['a', 200, 0, 1000], ['b', 990, 0, 0], ['c', 100, 1000, 0]))[0], /^Stage b is the bottleneck: it is busy 100%/);
  assert.equal(said(pipeline(['a', 100, 1000, 0], ['b', 200, 1000, 0]))[0], 'The source is the bottleneck: stage a waits for input 90% of the time');
  assert.match(said(pipeline(['a', 100, 0, 1000], ['b', 200, 0, 1000]))[0], /^The bottleneck is downstream of stage b,/);
  assert.match(said(pipeline(['a', 100, 0, 1000], ['b', 200, 1000, 0]))[0], /^The bottleneck is downstream of stage a,/);
  assert.deepEqual(said(pipeline(['a', 950, 0, 100], ['b', 900, 200, 0])), ['All 2 tasks in parallel stages succeeded']);
});

test('a stage counts as blocked on its window only while its lanes are idle', () => {
  assert.match(said(pipeline(['a', 180, 0, 0, 990], ['b', 100, 1000, 0]))[0], /^Stage a is blocked on its window 82% of the time/);
  assert.match(said(pipeline(['a', 990, 0, 0, 990], ['b', 100, 1000, 0]))[0], /^Stage a is the bottleneck: it is busy 99%/);
});

test('a pipeline without observed stages counts its elements, not its single task', () => {
  const ofPipeline = end => runOf(1, [['', 9]], { tasks: 1, end: { outcome: 'completed', elements: [400, 393], ...end } });
  const sample = text => ({ run: 1, failedIn: 'parse', kind: 'IOException', text });
  const failedElements = [['parse', 'IOException', 7, false], ['store', 'Exhausted', 1, true]];
  const lossy = logOf(ofPipeline({ failedElements }), sample('no key'), sample('no date'));
  assert.deepEqual(said(lossy), [
    '7 elements failed in stage parse, for example: no key', '1 element returned a rejected result in stage store: Exhausted']);
  assert.equal(stateOfAll(lossy).word, 'Completed, 7 failed, 1 with retries exhausted');
  assert.deepEqual(saidOfFirst(ofPipeline()), ['400 elements read, 393 results delivered; no failures']);
  assert.deepEqual(
    saidOfFirst(runOf(1, [['', 9, 2]], { tasks: 1, end: { outcome: 'deadline', elements: [10, 9] } })),
    ['The deadline passed after 9 ms, with 10 elements read, 9 results delivered']);
});

test('the size of a pipeline is the number of elements that it has read', () => {
  const log = logOf(runOf(1, [['', 9]], { tasks: 1, end: { outcome: 'completed', elements: [400, 379] } }), runOf(2, quick(3)));
  assert.deepEqual(log.inOrder.map(describeSize), ['400 elements', '3']);
});

test('a failure that stops both a stage and its pipeline is counted once', () => {
  const failedWith = outcome => lossesOf(logOf(
    runOf(1, [['', 9, 1]], { tasks: 1, end: { outcome: 'failed', elements: [2, 0] } }),
    runOf(2, [['a', 5, 1]], { in: [1, 0], end: { outcome, stage: [9, 0, 0] } })).first).failed;
  assert.equal(failedWith('failed'), 1);
  assert.equal(failedWith('cancelled'), 2);  // the stage tolerated its failure, and the pipeline failed elsewhere
});

test('the maximum duration is that of the slowest task, even if it was cancelled or is still running', () => {
  const maxOf = (...lines) => {
    const { usual, longest } = analyze(logOf(...lines));
    return describeMax(usual, longest[0]);
  };
  assert.equal(maxOf(runOf(1, [['a', 22], ['b', 3600, 2]])), '3.6 s (cancelled)');
  assert.equal(maxOf(runOf(1, [['b', 3600, 2]])), '3.6 s (cancelled)');
  assert.equal(maxOf(runOf(1, [['a', 22]], { end: null }), { run: 1, now: 3.6e6, running: [[1, 1, 0, 'b']] }), '3.6 s (unfinished)');
  assert.equal(maxOf(runOf(1, [['a', 22], ['b', 5, 2]])), '22 ms');
});

test('tasks that exhausted their retries are counted separately, even when merged into blocks', () => {
  const lines = runOf(1, [['a', 1], ['b', 1, 0, { cause: 1, exhausted: true }]], { causes: [{ text: 'status 503' }], end: null });
  const log = logOf(lines, { run: 1, now: 9, blocks: [[0, 0, 9, 10, 0, 0, 9]], failures: [1, 3], exhausted: 4 });
  assert.deepEqual(log.first.counts, { succeeded: 8, exhausted: 4, failed: 0, cancelled: 0, running: 0, notStarted: 0, all: 12 });
  assert.equal(said(log)[1], '4 tasks returned a rejected result: status 503');
});

const stageOf = (run, name, millis, end, first) => (
  runOf(run, [['x', millis]], { name, limit: 16, called: run, began: 0, ...first, end: { outcome: 'completed', stage: [1, 0, 0], ...end } }));

test('a stage that finished early does not count as busy afterward', () => {
  assert.match(said(logOf(stageOf(2, 'a', 2), stageOf(3, 'b', 400)))[0], /^Stage b is the bottleneck/);
});

test('a pipeline with a cancelled stage is reported as stopped', () => {
  const log = logOf(stageOf(2, 'a', 9, { outcome: 'cancelled' }), stageOf(3, 'b', 9));
  assert.equal(stateOfAll(log).word, '2 stages: 1 stopped');
  assert.match(said(log)[0], /^The pipeline stopped before stage a finished/);
});

test('a pipeline failure is reported instead of the stage cancellations that it caused', () => {
  const own = runOf(2, [['', 9, 1, { cause: 1 }]], { tasks: 1, began: 0, causes: [{ text: 'sink is full' }], end: { outcome: 'failed' } });
  const log = logOf(own, stageOf(3, 'a', 9, { outcome: 'cancelled' }, { called: -5 }));
  assert.deepEqual([stateOfAll(log).word, ...said(log)], ['Stopped by a failure', 'run/0 failed: sink is full']);
  assert.match(summary(log), /^1 task in/);
});

test('a delay in a nested run is blamed on the inner task rather than its parent', () => {
  const lines = [runOf(1, [['outer', 5000, 2], ...quick(9)], DEADLINE), runOf(2, [['inner', 4900, 2]], { in: [1, 0], ...DEADLINE })];
  assert.match(saidOfFirst(...lines)[0], /^inner was slow/);
});

test('the outer message is kept if the root cause has no message', () => {
  const lines = runOf(1, [['a', 1, 1, { cause: 1 }]], { causes: [{ text: 'refused\nCaused by: java.io.IOException' }] });
  assert.deepEqual(saidOfFirst(lines), ['a failed: refused (java.io.IOException)']);
});

test('totals, failures and slowest tasks are aggregated across runs', () => {
  const failing = run => runOf(run, [['west', run, 1, { cause: 1 }]], { causes: [{ text: `no answer after ${run} ms`, pattern: 'no answer after … ms' }] });
  const log = logOf(...Array.from({ length: 50 }, (_, i) => (i + 1) % 10 ? runOf(i + 1, quick(2)) : failing(i + 1)));
  assert.deepEqual(stateOfAll(log), { tone: 'bad', word: '50 runs: 5 failed', reason: '' });
  assert.deepEqual(said(log), ['5 tasks failed: no answer after … ms']);
  assert.equal(summary(log), '95 tasks in 50 ms: 90 succeeded, 5 failed; half took less than 10 ms');
  assert.deepEqual(analyze(log).longest.slice(0, 2).map(task => task.run.label), ['run #50', 'run #40']);
});

test('a failure in a nested run is reported once, even if the parent task rethrows it', () => {
  const causes = [{ text: 'down' }], failed = name => [[name, 1, 1, { cause: 1 }]];
  assert.deepEqual(saidOfFirst(runOf(1, [...failed('outer'), ...quick(1)], { causes }), runOf(2, failed('inner'), { causes, in: [1, 0] })), ['inner failed: down']);
  const log = logOf(samples.nested());
  assert.deepEqual(stateOf(log.runs.get(11), false), { tone: 'bad', word: 'Stopped by a failure', reason: 'line 812: no such column "prize"' });
  assert.match(said(log, log.runs.get(3))[0], /no such column/);
  assert.doesNotMatch(said(log, log.runs.get(4))[0], /no such column/);
});

test('a median of zero is shown as less than 1 µs', () => {
  assert.match(summary(logOf(runOf(1, quick(3, undefined, 0)))), /half took less than 1 µs$/);
});

test('the time left counts down and becomes unknown once the estimate is exceeded', () => {
  assert.deepEqual([0, 2.5e6, 4.5e6].map(since => describeTimeLeft({ left: 3e6 }, since)), ['about 3 s left', 'about 1 s left', 'time left unknown']);
  assert.equal(describeTimeLeft({}, 0), 'time left unknown');
});

test('the root cause is shown first, even if the stack trace is embedded in process output', () => {
  const frames = count => '\tat a.B.c(B.java:1)\n'.repeat(count);
  const text = causesFirst(`starting\nOuter: no\n${frames(200)}Caused by: Middle\n${frames(1)}Caused by: Root: why\n${frames(1)}`);
  assert.equal(text, `Root: why\n${frames(1)}Wrapped in: Middle\n${frames(1)}Wrapped in: Outer: no\n${frames(5)}\t… 195 more lines`);
  assert.equal(causesFirst(`Outer: no\n${frames(2)}`), undefined);
});

test('a log from a released version is readable, even if it is truncated at any point', () => {
  const text = readFileSync(new URL('released.ndjson', import.meta.url), 'utf8');
  const log = logOf(text);
  assert.deepEqual(log.inOrder.map(({ name, counts }) => [name, counts.succeeded, counts.failed]), [['crawl', 2, 2], ['parts', 2, 0]]);
  assert.match(said(log, log.first)[0], /^2 tasks failed: port [12] is closed$/);
  for (let end = 0; end < text.length; end++) {
    const cut = logOf(text.slice(0, end));
    if (cut.runs.size) assert.ok(said(cut).length && summary(cut), text.slice(0, end));
  }
});

test('a run whose end is unknown is not called completed', () => {
  const log = logOf(
    runOf(1, quick(5), { end: { outcome: 'unknown' } }), runOf(2, quick(2)), runOf(3, quick(1), { end: { outcome: 'stopped' } }));
  assert.equal(stateOf(log.first, false).word, 'End unknown');
  assert.deepEqual(said(log, log.first), ['The end of the run is unknown: the data stops after 5 tasks']);
  assert.equal(stateOfAll(log).word, '3 runs: 1 stopped, 1 with an unknown end');
  assert.deepEqual(said(log), ['The end of 1 run is unknown: the data stops after 5 tasks']);
});

test('a run that stopped before the end of its input gives no total', () => {
  const log = logOf(runOf(1, quick(2), { end: { outcome: 'deadline' } }), { run: 1, total: 3 });
  assert.deepEqual(said(log), ['The deadline passed after 10 ms, with 2 tasks done']);
  assert.match(summary(log), /2 succeeded, 1 or more not started/);
});

test('a failure whose line has left the input is mentioned instead of saying that all tasks succeeded', () => {
  assert.deepEqual(saidOfFirst(runOf(1, quick(2)), { run: 1, withdrawn: 1 }),
    ['1 input that failed in an earlier run was then changed or removed']);
});

test('a stored log of a resumed run shows its earlier failure, which has no duration', () => {
  const log = logOf(readFileSync(new URL('resumed.ndjson', import.meta.url), 'utf8'));
  assert.equal(stateOf(log.first, false).word, 'Completed, 1 failed');
  assert.deepEqual(said(log, log.first), [
    'b failed: exit status 3 in an earlier run', '1 task was retried: busy',
    '2 other tasks succeeded in an earlier run, and are not listed']);
  assert.equal(analyze(log).usual.count, 1);
});

test('tasks that were cancelled in a queue are reported as waiting, not as running', () => {
  const queued = (name, time, reason) => [name, 0, 2, { waited: time, queued: [time, reason] }];
  const tasks = [['a', 1000], queued('b', 8e5, 'waiting for db permits (1 in use, 1 waiting)'), queued('c', 9e5, [34, '2 waiting)'])];
  assert.deepEqual(saidOfFirst(runOf(1, tasks, DEADLINE)), [
    'The deadline passed after 1 s, with 1 of 3 tasks done',
    'c was cancelled after 900 ms waiting for db permits (1 in use, 2 waiting); 1 other cancelled task also spent most of the time waiting',
  ]);
});

test('queue lengths are summed across active runs and updated when a queue empties', () => {
  const log = logOf([1, 2].flatMap(run => [{ run, began: 0 }, { run, now: 1, queues: { 'waiting for db permits': run } }]));
  log.isAlive = true;
  assert.deepEqual(said(log), ['3 tasks are waiting for db permits']);
  log.read('{"run":2,"now":2}');
  assert.deepEqual(said(log), ['1 task is waiting for db permits']);
});

test('dropped tasks are reported, and their failures still count as failures', () => {
  const stalled = failed => saidOfFirst({ run: 1, began: 0 }, { run: 1, cause: 1, kind: 'unknown cause', text: '' },
    { run: 1, now: 9, dropped: 5000, blocks: [[0, 0, 9, 5000 - failed, failed, 0, 9]], failures: failed ? [1, failed] : [] },
    { run: 1, end: 9, outcome: 'completed' });
  assert.deepEqual(stalled(0), ['5,000 tasks were counted but not recorded, because recording stalled']);
  assert.deepEqual(stalled(12), ['12 tasks failed: unknown cause', '5,000 tasks were counted but not recorded, because recording stalled']);
});

test('the number of retried tasks includes tasks that were merged into blocks', () => {
  const retried = ['a', 10, 0, { attempts: [[0, 5, 1, 0, 1], [5, 5, 0, 0]] }];
  assert.deepEqual(saidOfFirst(runOf(1, [retried], { causes: [{ text: 'down' }] }), { run: 1, retries: [999, 999, 0, 0] }),
    ['1,000 tasks were retried, for example after: down']);
});
