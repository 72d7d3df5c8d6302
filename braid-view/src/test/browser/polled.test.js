// Tests the embedded dashboard, which an application serves from its own web server.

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

/** Runs in the browser. Intercepts the 2 s timer after which the dashboard stops following the newest run, so the test can fire it. */
function holdOpeningTimers() {
  const { setTimeout } = globalThis;
  globalThis.heldTimers = [];
  globalThis.setTimeout = (action, delay) => delay === 2000 ? globalThis.heldTimers.push(action) : setTimeout(action, delay);
}

test('the dashboard opens the newest run and does not switch when another run starts', async () => {
  const lines = ['{"braid":1,"at":0}', ...[1, 2, 3, 4].map(run => JSON.stringify({ run, began: run, name: `run ${run}`, tasks: 1 }))];
  // The number of lines that the server has. The first four arrive one at a time, to simulate loading the history.
  let known = 1;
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
