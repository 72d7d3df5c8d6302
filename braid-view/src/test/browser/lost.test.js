// Tests the pages of a program that dies or freezes. The PROGRAM environment variable holds its command, with one word per line.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { assertAccessible, awaitText, awaitTrue, open } from './browser.js';

/** Starts the program, and returns it with the addresses of its served dashboard, its embedded dashboard and its report. */
async function start(context, name) {
  const [java, ...words] = process.env.PROGRAM.split('\n'), report = `${process.env.REPORTS}/${name}.html`;
  const program = spawn(java, [...words, report], { stdio: ['ignore', 'pipe', 'inherit'] });
  context.after(() => program.kill('SIGKILL'));
  const [line] = await once(createInterface(program.stdout), 'line');
  await awaitTrue(() => existsSync(report) && readFileSync(report, 'utf8').includes('"running":[['), 'the report lists the task');
  return { program, dashboards: line.split(' '), report };
}

async function openRunning(url) {
  const page = await open(url, { prepare: opened => opened.clock.install() });
  await awaitText(page, '#tasks-table', 'running');
  return page;
}

async function assertNotRunning(page, state) {
  await awaitText(page, '#outcome', state);
  await page.locator('#tasks-table a').waitFor();
  assert.match(await page.title(), new RegExp(`^${state}`));
  for (const part of ['#summary', '#states', '#tasks-table', '#legend']) {
    assert.match(await page.innerText(part), /^(?!.*running).*unfinished/s);
  }
  assert.ok(await page.isHidden('#cancel'));
}

test('a dashboard says that the connection is lost when its program is killed, even in a background tab', async context => {
  const { program, dashboards } = await start(context, 'killed');
  const pages = await Promise.all(dashboards.map(openRunning));
  for (const page of pages) await page.evaluate(() => Object.defineProperty(document, 'hidden', { value: true }));
  program.kill('SIGKILL');
  for (const page of pages) {
    await assertNotRunning(page, 'Connection lost');
    await awaitText(page, '#headline', /^The connection to the program was lost after .*, while 1 task was running/);
  }
  await assertAccessible(pages[0]);
});

test('a dashboard says that the connection is lost while its program is frozen, and then recovers', async context => {
  const { program, dashboards } = await start(context, 'frozen');
  const pages = await Promise.all(dashboards.map(openRunning));
  program.kill('SIGSTOP');
  for (const page of pages) {
    await awaitTrue(async () => {
      await page.clock.fastForward(60_000);
      return await page.textContent('#outcome') === 'Connection lost';
    }, 'the page notices the silence');
  }
  program.kill('SIGCONT');
  for (const page of pages) {
    await awaitText(page, '#outcome', 'Running');
    await page.locator('#note:empty').waitFor({ state: 'attached' });
  }
});

test('a report that has stopped reloading itself does not keep saying that its run is running', async context => {
  const { program, report } = await start(context, 'stale');
  program.kill('SIGKILL');
  await once(program, 'exit');
  const text = readFileSync(report, 'utf8');
  const written = Number(/^\{"braid":1,"at":(\d+)/m.exec(text)[1]) + Number([...text.matchAll(/"now":(\d+)/g)].at(-1)[1]) / 1000;
  const page = await open(`file://${report}`, {
    prepare: async opened => {
      await opened.clock.install({ time: 0 });
      await opened.clock.pauseAt(Math.round(written));
    },
  });
  await awaitText(page, '#outcome', 'Running');
  await page.keyboard.press('Tab');  // stops the reloading
  await page.clock.fastForward(60_000);
  await page.clock.resume();
  await assertNotRunning(page, 'Out of date');
  await page.click('#reload');
  await assertNotRunning(page, 'Incomplete');
});
