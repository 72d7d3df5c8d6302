// Tests the reports of problem runs. Each must show what went wrong without scrolling, and link to the details.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { assertAccessible, awaitText, open } from './browser.js';

const report = (name, options) => open(`file://${process.env.REPORTS}/${name}.html`, options);
const isInSight = (page, selector) => page.locator(selector).first().evaluate(found => {
  const { top, bottom } = found.getBoundingClientRect();
  return top >= 0 && bottom <= innerHeight;
});

const HEADLINES = {
  hung: /^customer-57 was slow: it had been running for [\d.]+\ss when the deadline passed, in Context\.sleep at BrowserTest\.java:\d+$/,
  causes: /^40 of 41 failures: row … of … has no key$/,
  stage: /^Stage resize is the bottleneck/,
  stalled: /^Stage fetch is blocked on its window 8\d% of the time.* withWindow, or use parallelUnordered/,
  lossy: /^5 elements failed in stage parse: For input string: "<b>n\/a<\/b>"$/,
  retried: /^10 tasks were retried, all of them on shop\.example: status 503$/,
  runs: /^10 tasks failed: no answer for …$/,
  compared: /^Compared with old\.html: 1 new failure, 1 task much slower, 1 task removed$/,
};

for (const [name, headline] of Object.entries(HEADLINES)) {
  test(`the headline explains the problem and fits a phone screen: ${name}`, async () => {
    const page = await report(name, { viewport: { width: 360, height: 640 } });
    await awaitText(page, '#headline', headline);
    await page.locator('#tasks output:not(:empty), #runs output:not(:empty)').first().waitFor({ state: 'attached' });
    assert.ok(await isInSight(page, '#headline'));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
    await assertAccessible(page);
    assert.deepEqual(page.errors, []);
  });
}

test('a search finds the root cause in a deep stack trace and shows it on screen', async () => {
  const page = await report('causes');
  await page.fill('#search', 'too many connections');
  await awaitText(page, '#found', '1 found');
  await page.click('#tasks-table a');
  assert.match(await page.locator('#task pre').first().textContent(), /^java\.util\.concurrent\.TimeoutException: too many connections\n/);
  assert.ok(await isInSight(page, '#task pre mark'));
});

test('a pipeline report lists failed elements and links to the tasks that exhausted their retries', async () => {
  const page = await report('lossy');
  await awaitText(page, '#outcome', 'Completed, 5 failed, 2 with retries exhausted');
  await awaitText(page, '#summary', /^400 elements read, 395 results delivered; 395 tasks in .*: 393 succeeded, 2 with retries exhausted;/);
  await awaitText(page, '#retries', '2 tasks were retried; 0 finished without a reported failure.');
  await awaitText(page, '#failures .samples', 'map: element 85 (85) failed');
  await awaitText(page, '#runs-table', '400 elements');
  await page.click('#stages-table a');
  await page.click('#states [data-only=exhausted]');
  await awaitText(page, '#tasks output', '1–2 of 2');
  await awaitText(page, '#tasks-table', 'retries exhausted after 3 attempts: returned a java.lang.Integer');
});

test('the maximum duration includes a task that hung until the deadline', async () => {
  await awaitText(await report('hung'), '#percentiles', /max\s*[\d.]+\ss \(cancelled\)/);
});

test('a last result that the retry rule never tested is not presented as a recovery', async () => {
  const page = await report('unchecked');
  await awaitText(page, '#retries > p', /^1 task was retried; 1 finished without a reported failure\.$/);
});

test('the command of a failed task can be copied', async () => {
  const page = await report('compared', { permissions: ['clipboard-read', 'clipboard-write'] });
  await page.click('#failures .command button');
  await awaitText(page, '#failures button', 'Copied');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "load 'a  b'");
});

test('clicking a host lists its tasks, and the task panel shows the reason for a retry', async () => {
  const page = await report('retried');
  await page.click('#headline a');
  await awaitText(page, '#tasks output', '1–10 of 10');
  await page.click('#tasks-table a');
  await awaitText(page, '#task table', 'status 503');
  await page.selectOption('#group', { label: 'news.example' });
  await awaitText(page, '#tasks-table', 'https://news.example/');
});

test('selecting a time range shows its statistics', async () => {
  const page = await report('causes');
  await page.locator('#waterfall[style]').waitFor();
  const { x, y, width } = await page.locator('#waterfall').boundingBox();
  await page.keyboard.down('Shift');
  await page.mouse.move(x + width * 0.25, y + 30);
  await page.mouse.down();
  await page.mouse.move(x + width * 0.75, y + 30);
  await page.mouse.up();
  await awaitText(page, '#range', /^\d+ ms to \d+ ms: 48 tasks finished, \d+ per second, \d+ failed; median 10 ms, maximum 10 ms/);
});

test('the run table can be sorted, paged and searched, and clicking a run shows its timeline', async () => {
  const page = await report('runs', { viewport: { width: 1280, height: 600 } });
  await awaitText(page, '#outcome', '500 runs: 10 failed');
  await awaitText(page, '#runs tbody tr', '1 failed');
  await page.click('#runs [data-sort=Started]');
  await page.click('#runs [data-turn="1"]');
  await awaitText(page, '#runs output', '21–40 of 500');
  await page.locator('#runs-table a').last().click();
  await awaitText(page, '#title', 'quotes #40');
  assert.ok(await isInSight(page, '#waterfall'));
  await page.goBack();
  await awaitText(page, '#outcome', '500 runs');
  await page.fill('#search-runs', 'no answer');
  await awaitText(page, '#runs output', '1–10 of 10');
  assert.deepEqual(page.errors, []);
});

test('one failure per thousand tasks is visible but does not dominate the timeline', async () => {
  const page = await report('many');
  await page.locator('#waterfall[style]').waitFor();
  const share = await page.locator('#waterfall').evaluate(canvas => {
    const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
    return data.filter((red, i) => i % 4 === 0 && red > 150 && data[i + 2] < 50 && data[i + 3]).length / (data.length / 4);
  });
  assert.ok(share > 0.001 && share < 0.03, `${share} of the timeline has the failure color`);
});

test('a queued task shows the name of its permit pool as plain text', async () => {
  const page = await report('queued', { viewport: { width: 360, height: 640 } });
  const reason = 'waiting for </script><b>database</b> permits (1 in use, ';
  await awaitText(page, '#reasons', reason);
  await awaitText(page, '#tasks-table', reason);
  await page.click('#reasons a');
  await awaitText(page, '#task dl', reason);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  assert.deepEqual(page.errors, []);
});

test('messages that consist of quoted text get a group each', async () => {
  const page = await report('quoted');
  await awaitText(page, '#failures', 'denied');
  const groups = await page.locator('#failures summary').allInnerTexts();
  assert.deepEqual(groups.map(text => text.split('\n', 2).join(' ')).sort(),
    ['2 "denied"', '2 "disk is full"', '2 {"error":"busy"}', '2 {"error":"gone"}']);
});

test('a search finds and highlights accents, whether they are composed or decomposed', async () => {
  const page = await report('accents');
  await awaitText(page, '#tasks output', 'of 3');
  for (const [text, name] of [['CAF\u00c9', 'cafe\u0301'], ['the\u0301', 'th\u00e9'], ['cr\u00e8me', 'tea']]) {
    await page.fill('#search', text);
    assert.deepEqual(await page.locator('#tasks-table a').allTextContents(), [name]);
  }
  await page.click('#tasks-table a');
  assert.equal(await page.textContent('#task mark'), 'cre\u0300me');
});

test('names, messages and commands keep their runs of spaces', async () => {
  const page = await report('spaces');
  await page.click('#tasks-table a:text("b")');
  const expected = {
    '#title': ['my   run'], '#headline': ['a   b', 'no   such'], '#failures': ['a   b', 'no   such', 'load   it'], '#slowest': ['a   b'],
    '#tasks-table': ['a   b', 'no   such'], '#task-name': ['a   b'], '#task > p': ['no   such'], '#task code': ['load   it'],
  };
  for (const [selector, texts] of Object.entries(expected)) {
    for (const text of texts) assert.ok((await page.innerText(selector)).includes(text), `${selector} shows "${text}"`);
  }
  assert.match(await page.title(), /my\s{3}run/);
});

test('a search for an input that never started says that such inputs are not listed', async () => {
  const page = await report('stopped');
  await page.fill('#search', 'third');
  const statement = '2 tasks never started, and such inputs are not listed.';
  assert.deepEqual(await page.locator('#found, #search-unlisted, #tasks-unlisted').allInnerTexts(), ['0 found', statement, statement]);
});

test('tasks that were cancelled before a retry are not called slow, and only retries that started are counted', async () => {
  const page = await report('backoff');
  await awaitText(page, '#summary', '5 cancelled');
  await awaitText(page, '#tasks output', 'of 5');
  assert.deepEqual(await page.locator('#states button').allInnerTexts(), ['3 retried', '5 cancelled']);
  assert.deepEqual(await page.locator('#reasons li').allInnerTexts(),
    ['2 of 3 retried tasks: busy', '4 tasks were waiting for a retry, for example after: busy']);
  const rows = await page.locator('#tasks-table tbody tr').allInnerTexts();
  assert.deepEqual(rows.map(row => row.replace(/\t[^\t]*s\t[^\t]*s\t/, '\t')).sort(), [
    'busy-a\tcancelled\t3\tearlier attempt: busy',
    'busy-b\tcancelled\t3\tearlier attempt: busy',
    'denied-d\tcancelled\t1\tearlier attempt: denied',
    'locked-c\tcancelled\t2\tearlier attempt: locked',
    'stop\tcancelled\t1\t',
  ]);
});

/** Opens a `braid run` report, or a comparison if `commands` has two elements. Each element holds one run's command fields. */
function reportWithCommands(commands, options) {
  const lines = commands.flatMap((fields, side) => [
    ...commands.length > 1 ? [{ file: `${side}.jsonl` }] : [],
    { braid: 1, at: 0 },
    { run: 1, began: 0, name: 'braid run' },
    { run: 1, ...fields },
    { run: 1, now: 9, ended: [[1, 0, 0, 9, 0, 'a']] },
    { run: 1, end: 9, outcome: 'completed', succeeded: 1, failed: 0, cancelled: 0 },
  ]);
  const data = `<script type="application/x-ndjson" class="braid-run">\n${lines.map(line => JSON.stringify(line)).join('\n')}\n</script>`;
  writeFileSync(`${process.env.REPORTS}/commands.html`, readFileSync(`${process.env.REPORTS}/empty.html`, 'utf8') + data);
  return report('commands', options);
}

test('a braid run report shows a copyable command line and explains why successful jobs have no output', async () => {
  const command = `braid run echo ::: '<b>a  b</b>' '\u200b' ${'x'.repeat(5000)}`;
  const options = { permissions: ['clipboard-read', 'clipboard-write'], viewport: { width: 360, height: 640 } };
  const page = await reportWithCommands([{ command }], options);
  assert.equal(await page.textContent('#commands code'), command.replace('\u200b', 'U+200B'));
  assert.ok(await isInSight(page, '#commands'));
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  await page.click('#commands button');
  await awaitText(page, '#commands button', 'Copied');
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), command);
  await page.click('#tasks-table a');
  await awaitText(page, '#task', 'omits the output of successful jobs');
  assert.deepEqual(page.errors, []);
});

test('a comparison shows both commands only if they differ', async () => {
  const command = 'braid run xz';
  for (const [before, expected] of [
    [{ command }, [command]],
    [{ firstJob: 'gzip a' }, ['Before, first job', 'gzip a', 'After', command]],
    [{}, ['After', command]],
  ]) {
    const page = await reportWithCommands([before, { command }]);
    await awaitText(page, '#commands', command);
    assert.deepEqual(await page.locator('#commands :is(small, code)').allTextContents(), expected);
  }
});

test('a report whose data does not prove the end of its run says neither "completed" nor "all"', async () => {
  const page = await report('unknown');
  await awaitText(page, '#state', 'End unknown: the JSON lines list 2 of 3 jobs');
  await awaitText(page, '#tasks output', 'of 2');
  assert.doesNotMatch(await page.title() + await page.innerText('body'), /\b(completed|all)\b/i);
});

test('the report of a resumed run lists a job that is still failed, without times', async () => {
  const page = await report('resumed');
  await awaitText(page, '#outcome', 'Completed, 1 failed');
  await awaitText(page, '#tasks output', 'of 2');
  const cells = await page.locator('#tasks-table tbody tr', { hasText: 'in an earlier run' }).locator('th, td').allInnerTexts();
  assert.deepEqual(cells.slice(0, 4), ['b', 'failed', '', '']);
  await assertAccessible(page);
  assert.deepEqual(page.errors, []);
});
