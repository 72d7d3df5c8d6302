// The page of an application that serves it itself.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitText, open } from './browser.js';

test('a polling dashboard shows live updates and can cancel a run', async () => {
  const page = await open(process.env.PAGE);
  await awaitText(page, '#summary', '1 running');
  await page.click('#cancel');
  await page.click('#confirm');
  await awaitText(page, '#state', 'cancelled from the live dashboard');
  await page.waitForFunction(() => document.querySelector('#note').textContent === '');
  assert.deepEqual(page.errors, []);
});

/** Runs in the page. The page follows the newest run for its first 2 s, and this lets the test decide when they are over. */
function holdOpeningTimers() {
  const { setTimeout } = globalThis;
  globalThis.heldTimers = [];
  globalThis.setTimeout = (action, delay) => delay === 2000 ? globalThis.heldTimers.push(action) : setTimeout(action, delay);
}

test('the dashboard opens the newest run and does not switch when another run starts', async () => {
  const lines = ['{"braid":1,"at":0}', ...[1, 2, 3, 4].map(run => JSON.stringify({ run, began: run, name: `run ${run}`, tasks: 1 }))];
  let known = 1;  // lines that the application has; the first four come one by one, as kept ones do
  const page = await open(process.env.PAGE, {
    prepare: async opened => {
      await opened.addInitScript(holdOpeningTimers);
      await opened.route('**/lines?after=*', route => {
        const after = Number(new URL(route.request().url()).searchParams.get('after'));
        known = Math.max(known, Math.min(4, after + 1));
        return route.fulfill({ body: `${lines.slice(after, known).join('\n')}\n{"next":${known}}\n` });
      });
    },
  });
  await awaitText(page, '#title', 'run 3');
  await page.evaluate(() => globalThis.heldTimers.forEach(action => action()));
  known = 5;
  await awaitText(page, '#runs-table', 'run 4');
  await awaitText(page, '#title', 'run 3');
  assert.deepEqual(page.errors, []);
});
