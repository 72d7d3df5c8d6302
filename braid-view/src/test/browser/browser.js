// Opens pages in the browser that BROWSER names.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { after, afterEach } from 'node:test';
import { chromium } from 'playwright-core';

/** Only guards against a hang. */
const TIMEOUT = 240_000;

const browser = await chromium.launch({
  executablePath: process.env.BROWSER,
  args: ['--disable-background-networking', '--disable-component-update', '--disable-gpu', '--disable-sync'],
});
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(() => browser.close());

/** Opens a page, which collects its errors. `prepare` is called with it before it loads. */
export async function open(url, { prepare, ...options } = {}) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 }, ...options });
  page.setDefaultTimeout(TIMEOUT);
  page.errors = [];
  page.on('pageerror', error => page.errors.push(error.stack));
  page.on('console', message => message.type() === 'error' && page.errors.push(message.text()));
  await prepare?.(page);
  await page.goto(url);
  return page;
}

/** Waits until an element has this text. */
export async function awaitText(page, selector, text) {
  await page.locator(selector).filter({ hasText: text }).first().waitFor();
}

/** Waits until an asynchronous condition holds. */
export async function awaitTrue(condition, message) {
  const deadline = Date.now() + TIMEOUT;
  while (!await condition()) assert.ok(Date.now() < deadline, message);
}

/** Finds nothing that keeps people from using the page, according to axe-core. */
export async function assertAccessible(page) {
  // Evaluated by the browser's debugger, because the page's own policy forbids further scripts.
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes.map(node => node.html).join(' ')}`), []);
}
