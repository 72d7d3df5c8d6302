import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Log, readLogs } from '../../main/resources/dev/braid/view/internal/page/log.js';
import { OUTCOMES } from '../../main/resources/dev/braid/view/internal/page/run.js';
import { failureGroups } from '../../main/resources/dev/braid/view/internal/page/causes.js';
import { attemptCounts } from '../../main/resources/dev/braid/view/internal/page/statistics.js';
import { samples, crawl, cutOff, many } from './sample.js';

const read = (...texts) => {
  const log = new Log();
  texts.forEach(text => log.readAll(text));
  return log;
};
const HEAD = '{"braid":1,"at":1000,"title":"t"}\n';
const BEGIN = '{"run":7,"began":100,"name":"crawl","tasks":9}\n';

test('a task that is logged as running and then as finished is counted once', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"now":500,"running":[[3,0,200,"a"]]}\n', '{"run":7,"now":900,"ended":[[3,0,200,600,1,"a"]]}\n').first;
  assert.equal(run.tasks.count, 1);
  assert.equal(OUTCOMES[run.tasks.outcome[0]], 'failed');
  assert.equal(run.tasks.duration[0], 600);
});

test('the duration of a running task extends to the latest log line', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"now":500,"running":[[3,0,200]]}\n{"run":7,"now":950}\n').first;
  assert.equal(run.tasks.duration[0], 750);
  assert.deepEqual(run.counts, { succeeded: 0, exhausted: 0, failed: 0, cancelled: 0, running: 1, notStarted: 8, all: 9 });
});

test('the time range of a replayed run covers all its tasks, even with negative timestamps', () => {
  const run = read(HEAD, '{"run":7,"began":-500}\n{"run":7,"now":-100,"ended":[[3,0,-300,200,0],[1,1,-900,700,0]]}\n{"run":7,"end":-100}\n').first;
  assert.deepEqual([run.began, run.now, run.length], [-900, -100, 800]);
});

test('an unnamed task is labeled with the run name and task index', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"ended":[[3,0,200,600,0,""],[4,0,900,1,0],[5,0,990,1,0,"own"]]}\n').first;
  assert.deepEqual([0, 1, 2].map(row => run.nameOf(row)), ['crawl/3', 'crawl/4', 'own']);
});

test('prefix-compressed task names are expanded', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"running":[[5,1,200,"src/a.c"]],"ended":[[3,0,200,600,0,"src/main/a.c"],[4,0,900,1,0,[9,"b.c"]],[6,0,990,1,0]]}\n').first;
  assert.deepEqual([0, 1, 2, 3].map(row => run.nameOf(row)), ['src/main/a.c', 'src/main/b.c', 'crawl/6', 'src/a.c']);
});

test('stages are listed in pipeline order even if the last stage starts first', () => {
  const log = read(HEAD, '{"run":1,"began":20,"called":12,"name":"parse"}\n{"run":2,"began":30,"called":11,"name":"fetch"}\n');
  assert.deepEqual(log.inOrder.map(run => run.name), ['fetch', 'parse']);
  assert.equal(log.first.name, 'fetch');
});

test('failures that were merged into blocks are counted under their cause', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"cause":1,"kind":"IOException","text":"down"}\n',
    '{"run":7,"ended":[[3,0,200,600,1,"",{"cause":1}]],"blocks":[[0,900,100,5,40,0,90]],"failures":[1,40]}\n').first;
  assert.deepEqual(failureGroups([run]).map(({ text, count, tasks }) => [text, count, tasks.length]), [['down', 41, 1]]);
});

const BEFORE_SUMMARY = '{"run":7,"now":900,"running":[[4,1,300],[5,2,400]],"ended":[[3,0,200,600,1,"",{"cause":1}]],'
  + '"blocks":[[0,800,50,2,1,0,40]],"times":[30,3],"failures":[1,1],"retries":[1,1,0,0]}\n';
const SUMMARY = '{"run":7,"summary":true,"now":2000,"running":[[5,2,400]],"ended":[[4,1,300,1500,0]],'
  + '"blocks":[[0,200,1700,20,7,0,900]],"times":[30,27],"failures":[1,7],"retries":[5,4,3,2]}\n';
const CAUSE = '{"run":7,"cause":1,"kind":"IOException","text":"down"}\n';

test('after a summary, a run has the same tasks whether or not the page has seen the earlier lines', () => {
  for (const earlier of [BEFORE_SUMMARY, '']) {
    const run = read(HEAD, BEGIN, CAUSE, earlier, SUMMARY).first;
    assert.deepEqual(run.counts, { succeeded: 21, exhausted: 0, failed: 7, cancelled: 0, running: 1, notStarted: 0, all: 29 });
    assert.deepEqual(failureGroups([run]).map(({ text, count }) => [text, count]), [['down', 7]]);
    assert.deepEqual(attemptCounts([run]), { retried: 5, retriedWell: 4, hedged: 3, hedgeWon: 2 });
    assert.deepEqual([run.name, run.began, run.tasks.count, [...run.times]], ['crawl', 100, 2, [[30, 27]]]);
  }
});

test('a summarized run keeps its parent and its nested runs', () => {
  const log = read(HEAD, '{"run":6,"began":0}\n{"run":7,"began":100,"in":[6,0]}\n{"run":8,"began":400,"in":[7,5]}\n', SUMMARY);
  assert.deepEqual(log.first.allWithin.map(run => [run.id, run.counts.all]), [[7, 29], [8, 0]]);
});

test('a truncated log is read up to its last complete line', () => {
  const whole = read(crawl()).first, part = read(cutOff()).first;
  assert.equal(part.ended, null);
  assert.ok(part.tasks.count > 100 && part.tasks.count < whole.tasks.count);
  assert.equal(part.counts.running, 16);
});

test('a log that is truncated at any point is read without errors', () => {
  const text = samples.nested();
  for (let end = 0; end < text.length; end += 211) read(text.slice(0, end)).runs.forEach(run => run.counts);
});

test('a log that is split across several script elements is read as one log', () => {
  const text = crawl(), middle = text.indexOf('\n', text.length / 2) + 1;
  assert.deepEqual(read(text.slice(0, middle), text.slice(middle)).first.counts, read(text).first.counts);
});

test('unknown lines and fields are ignored', () => {
  const run = read(HEAD, BEGIN, '{"weather":"fine"}\n[1]\nnull\n7\n\n{"run":7,"now":300,"color":"blue"}\n{"run":99,"now":5}\n').first;
  assert.equal(run.now, 300);
});

test('a malformed line does not affect the lines after it', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"ended":[null]}\n{"run":7,"no\n{"run":7,"ended":[[3,0,200,600,0]]}\n').first;
  assert.equal(run.counts.succeeded, 1);
});

test('a log with an unsupported format version yields no runs', () => {
  const log = read('{"braid":2,"at":1}\n', BEGIN);
  assert.equal(log.version, 2);
  assert.equal(log.runs.size, 0);
});

test('the totals in the final line take precedence over the listed tasks', () => {
  const run = read(HEAD, BEGIN, '{"run":7,"ended":[[3,0,200,600,0]]}\n{"run":7,"end":999,"outcome":"failed","succeeded":5,"failed":1,"cancelled":2,"notStarted":1}\n').first;
  assert.deepEqual(run.counts, { succeeded: 5, exhausted: 0, failed: 1, cancelled: 2, running: 0, notStarted: 1, all: 9 });
});

test('tasks that were merged into blocks are counted exactly once', () => {
  const run = read(many(30_000, 5, 10_000)).first, end = run.ended;
  run.ended = null;
  assert.deepEqual(run.counts, { succeeded: end.succeeded, exhausted: 0, failed: end.failed, cancelled: 0, running: 0, notStarted: 0, all: 30_000 });
});

test('a run is outermost if it has no parent in the log', () => {
  const log = read(HEAD, ...[[1], [2, 1], [3], [4, 3], [5, 4]].map(([run, outer]) => `${JSON.stringify({ run, began: run, in: outer && [outer] })}\n`));
  assert.equal(log.first.id, 1);
  assert.equal(log.newest.id, 3);
  assert.deepEqual(log.newest.allWithin.map(run => run.id), [4, 5]);
});

test('the outermost run comes first, and nested runs are linked to their parent task', () => {
  const log = read(samples.nested());
  assert.equal(log.first.name, 'import');
  assert.deepEqual(log.runs.get(3).runsWithin(log.runs.get(3).rowOf(11)).map(run => run.name), ['rows of file 11']);
});

test('a report keeps all runs, but the live dashboard evicts the oldest', () => {
  const text = HEAD + Array.from({ length: 10_001 }, (_, run) => `{"run":${run},"began":0}\n{"run":${run},"end":1}\n`).join('');
  const live = new Log({ isLive: true });
  live.readAll(text);
  assert.deepEqual([read(text).runs.size, live.runs.size], [10_001, 5_001]);
});

test('a log counts as growing if an unfinished run wrote a line recently', () => {
  const open = read(HEAD, BEGIN, '{"run":7,"now":2000000}\n');
  assert.deepEqual([4_000, 14_000, 16_000].map(now => open.isGrowing(now)), [true, true, false]);
  assert.equal(read(HEAD, BEGIN, '{"run":7,"end":2000000}\n').isGrowing(4_000), false);
});

test('a comparison is read as two separate logs, even if their run IDs overlap', () => {
  const logs = readLogs(`{"file":"old"}\n${HEAD}${BEGIN}{"file":"new"}\n${HEAD}${BEGIN.replace('crawl', 'other')}`);
  assert.deepEqual(logs.map(log => [log.file, log.runs.get(7).name]), [['old', 'crawl'], ['new', 'other']]);
  assert.equal(readLogs(HEAD + BEGIN).length, 1);
});
