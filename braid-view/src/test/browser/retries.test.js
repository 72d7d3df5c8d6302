// Tests the live dashboard while tasks are retried. Whenever this script prints "step", BrowserTest fails an attempt of the task "twice".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertAccessible, awaitText, open } from './browser.js';

test('failed attempts are visible while their tasks are still running', async () => {
  const page = await open(process.env.PAGE);
  await awaitText(page, '#headline', '1 task is waiting for a retry: denied');
  await awaitText(page, '#tasks-table', 'earlier attempt: denied');
  await page.click('#tasks-table a:text("twice")');

  console.log('step');
  await awaitText(page, '#task tbody', /^1.*failedbusy 12.*running$/);
  await awaitText(page, '#headline', '1 task was retried: busy 1');

  console.log('step');
  await awaitText(page, '#task tbody', /^1.*failedbusy 12.*failedbusy 2$/);
  await awaitText(page, '#reasons', '2 tasks are waiting for a retry');
  await assertAccessible(page);

  await page.click('#cancel');
  await page.click('#confirm');
  await awaitText(page, '#summary', '2 cancelled');
  await awaitText(page, '#states', /^1 retried2 cancelled$/);
  assert.deepEqual(page.errors, []);
});
