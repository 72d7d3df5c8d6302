// Tests the embedded dashboard, which an application serves from its own web server.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { awaitText, open } from './browser.js';

test('a read-only dashboard names the property that allows cancellation', async () => {
  const page = await open(process.env.PAGE);
  await awaitText(page, '#summary', '1 running');
  for (const [status, note] of [[405, 'management.endpoint.fanoutpage.access=unrestricted'], [500, 'The run could not be cancelled.']]) {
    await page.route(/\/runs\/\d+$/, route => route.fulfill({ status }));
    await page.click('#cancel');
    await page.click('#confirm');
    await awaitText(page, '#note', note);
  }
});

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

/** Opens a dashboard whose server has the lines in the array `lines`, which the test may change. */
function openWithLines(lines, prepare) {
  return open(process.env.PAGE, {
    prepare: async opened => {
      await prepare?.(opened);
      await opened.route('**/lines?after=*', route => {
        const after = Number(new URL(route.request().url()).searchParams.get('after'));
        const answer = [...lines.slice(after), { next: Math.max(after, lines.length) }];
        return route.fulfill({ body: answer.map(line => JSON.stringify(line)).join('\n') });
      });
    },
  });
}

test('keyboard focus survives a refresh that moves or removes the focused element', async () => {
  const cause = number => ({ run: 1, cause: number, kind: `kind ${number}`, text: '', detail: `Outer\nCaused by: Root ${number}` });
  const lines = [{ braid: 1, at: 0 }, { run: 1, began: 0 }, cause(1), cause(2), { run: 1, now: 1, running: [[0, 1, 0, 'last']] }];
  const failed = [0, 0];
  /** Fails tasks until the given cause is the most frequent one, which moves it to the top. */
  function promote(number) {
    while (failed[number - 1] <= failed[2 - number]) {
      failed[number - 1]++;
      lines.push({ run: 1, now: lines.length, ended: [[lines.length, 0, lines.length, 1, 1, '', { cause: number, command: 'load' }]] });
    }
    return awaitText(page, '#failures > :first-child > summary', `kind ${number}`);
  }
  const page = await openWithLines(lines);
  const isFocused = locator => locator.evaluate(found => found === document.activeElement);

  await promote(1);
  for (const selector of ['summary', 'a', 'code', 'button', 'pre', '.whole summary']) {
    const target = page.locator('#failures > details', { hasText: 'kind 1' }).locator(selector).first();
    await target.focus();
    await promote(failed[0] > failed[1] ? 2 : 1);
    assert.ok(await isFocused(target), selector);
  }

  await page.focus('[data-only=running]');
  lines.push({ run: 1, now: lines.length, ended: [[0, 1, 0, 1, 0, 'last']] });
  await page.locator('[data-only=running]').waitFor({ state: 'detached' });
  assert.ok(await isFocused(page.locator('#states')));
  assert.deepEqual(page.errors, []);
});

test('a dashboard does not mistake a restarted application for the one that it was showing', async () => {
  const lines = [{ braid: 1, at: 1 }, { run: 1, began: 0 }, { run: 1, now: 1, running: [[0, 0, 0]] }];
  const page = await openWithLines(lines, opened => opened.clock.install());
  await awaitText(page, '#outcome', 'Running');
  lines.splice(0, 3, { braid: 1, at: 2 });
  await page.clock.fastForward(60_000);
  await awaitText(page, '#note', 'The program has restarted');
  assert.equal(await page.textContent('#outcome'), 'Connection lost');
});
