// Tests the live dashboard. BrowserTest drives the run, and releases more tasks when this script prints "more" or "last".

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitText, open } from './browser.js';

test('a user can watch a run, inspect a failure and cancel the run', async () => {
  const page = await open(process.env.PAGE);
  const picture = () => page.locator('#waterfall').screenshot();
  const ended = count => page.waitForFunction(minCount => document.querySelector('#bar').value >= minCount, count);

  await ended(200);
  const first = await picture();
  console.log('more');
  await ended(400);
  const grown = await picture();
  assert.notDeepEqual(grown, first, 'the timeline changes as tasks finish');

  await page.click('#zoom-in');
  assert.notDeepEqual(await picture(), grown, 'zooming changes the timeline');

  await awaitText(page, '#failures', 'connection refused');
  await page.locator('#failures a').first().click();
  await awaitText(page, '#task', 'java.io.IOException: connection refused');

  await page.locator('#headline').selectText();
  const selected = () => page.evaluate(() => getSelection().toString());
  const text = await selected();
  console.log('last');
  await ended(450);
  assert.match(text, /connection refused/);
  assert.equal(await selected(), text, 'live updates preserve the text selection');
  await awaitText(page, '#left', 'time left unknown');

  await page.click('#cancel');
  await page.click('#keep');
  await page.click('#cancel');
  await awaitText(page, '#question', 'It has 8 running tasks');
  assert.equal(await page.textContent('#outcome'), 'Running', 'the run is not cancelled until the user confirms');
  await page.click('#confirm');
  await awaitText(page, '#outcome', 'Cancelled');
  await awaitText(page, '#state', 'cancelled from the live dashboard');
  assert.deepEqual(page.errors, []);
});
