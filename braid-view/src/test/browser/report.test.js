// Tests HTML reports that are opened from a local file, without a server.

import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { test } from 'node:test';
import { assertAccessible, awaitText, awaitTrue, open } from './browser.js';

const report = `file://${process.env.REPORT}`;

for (const colorScheme of ['light', 'dark']) {
  test(`a report is accessible in ${colorScheme} mode`, async () => {
    const page = await open(report, { colorScheme });
    await page.locator('#failures button, #failures a').first().click();
    await assertAccessible(page);
    assert.deepEqual(page.errors, []);
  });
}

test('a report shows tasks and failures, and renders their markup as plain text', async () => {
  const page = await open(report);
  await awaitText(page, '#summary', '30 tasks');
  await awaitText(page, '#summary', '3 failed');
  await awaitText(page, '#failures', '<img src=x onerror=alert(1)>');
  assert.equal(await page.locator('main img, main b').count(), 0);
  assert.equal(await page.locator('#tasks-table tbody tr').count(), 30);
});

test('a report fits a phone screen without horizontal scrolling', async () => {
  const page = await open(report, { viewport: { width: 360, height: 700 } });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
});

test('an unfinished report reloads itself and changes from Running to Incomplete once it is stale', async () => {
  const written = statSync(process.env.REPORT).mtimeMs;
  const page = await open(`file://${process.env.CUT_OFF}`, { prepare: opened => opened.clock.install({ time: written }) });
  await awaitText(page, '#outcome', 'Running');
  await page.clock.setSystemTime(written + 60_000);
  await awaitText(page, '#outcome', 'Incomplete');
  await awaitText(page, '#headline', 'probably killed');
});

test('the URL identifies the selected run and task, and the Back button closes the task', async () => {
  const page = await open(report);
  await page.locator('#failures a').last().click();
  const name = await page.textContent('#task-name');
  assert.match(page.url(), /#run=\d+&task=\d*7$/);
  const other = await open(page.url());
  await awaitText(other, '#task-name', name);
  await page.goBack();
  await page.locator('#task').waitFor({ state: 'hidden' });
  await awaitText(await open(`${report}#run=999999`), '#missing', 'Run 999999 was not found');
});

test('filtering and searching narrow down the task table', async () => {
  const page = await open(report);
  await page.click('[data-only=failed]');
  await awaitText(page, '#tasks output', '1–3 of 3');
  await page.fill('#search', '</b> 2');
  await awaitText(page, '#tasks output', '1–1 of 1');
  await page.reload();
  await awaitText(page, '#found', '1 found');
});

test('a report fills a wide screen and keeps its colors when printed', async () => {
  const page = await open(report, { viewport: { width: 2560, height: 1300 } });
  assert.ok((await page.locator('#board').boundingBox()).width > 2400);
  assert.equal(await page.locator('#legend .failed').evaluate(item => getComputedStyle(item, '::before').printColorAdjust), 'exact');
});

test('one finger pans the timeline or scrolls the page, and two fingers zoom', async () => {
  const page = await open(report, { viewport: { width: 360, height: 700 }, hasTouch: true });
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...points) => devtools.send('Input.dispatchTouchEvent', {
    type,
    touchPoints: points.map(([x, y], id) => ({ x, y, id })),
  });
  /** Simulates a touch drag in small steps. Each argument is the [from, to] path of one finger. */
  async function drag(...fingers) {
    await touch('touchStart', ...fingers.map(([from]) => from));
    for (let part = 0.1; part < 1.05; part += 0.1) {
      await touch('touchMove', ...fingers.map(([[x, y], [toX, toY]]) => [x + part * (toX - x), y + part * (toY - y)]));
    }
    await touch('touchEnd');
  }
  const overview = () => page.locator('#overview').screenshot();
  await page.locator('#overview').scrollIntoViewIfNeeded();
  const { y: top } = await page.locator('#waterfall').boundingBox();
  const y = top + 30;  // use the first lane, which may be the only one

  const whole = await overview();
  await drag([[150, y], [60, y]], [[200, y], [300, y]]);
  await awaitTrue(async () => !whole.equals(await overview()), 'two fingers zoom');
  const zoomed = await overview();
  await drag([[250, y], [100, y + 5]]);
  await awaitTrue(async () => !zoomed.equals(await overview()), 'a finger pans');
  assert.equal(await page.evaluate(() => visualViewport.scale), 1, 'the page itself is not zoomed');

  const scrolled = await page.evaluate(() => scrollY);
  await drag([[200, y], [205, y - 150]]);
  await awaitTrue(async () => await page.evaluate(() => scrollY) > scrolled + 50, 'a finger scrolls the page');
  assert.deepEqual(page.errors, []);
});
