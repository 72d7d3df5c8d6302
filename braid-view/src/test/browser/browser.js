// Helpers for the browser tests. The BROWSER environment variable holds the path of the browser executable.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { after, afterEach } from 'node:test';
import { chromium } from 'playwright-core';

/** The timeout is generous because it only has to catch hangs. */
const TIMEOUT = 240_000;

const browser = await chromium.launch({
  executablePath: process.env.BROWSER,
  args: ['--disable-background-networking', '--disable-component-update', '--disable-gpu', '--disable-sync'],
});
afterEach(() => Promise.all(browser.contexts().map(context => context.close())));
after(() => browser.close());

/** Opens a page and collects its errors in `page.errors`. `prepare` is called with the page before the URL loads. */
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

/** Waits until an element that matches `selector` contains `text`. */
export async function awaitText(page, selector, text) {
  await page.locator(selector).filter({ hasText: text }).first().waitFor();
}

/** Waits until an asynchronous condition holds. */
export async function awaitTrue(condition, message) {
  const deadline = Date.now() + TIMEOUT;
  while (!await condition()) assert.ok(Date.now() < deadline, message);
}

/** Asserts that axe-core finds no accessibility violations. */
export async function assertAccessible(page) {
  // Inject axe-core through the debugger, because the page's Content Security Policy blocks additional scripts.
  await page.evaluate(readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  const { violations } = await page.evaluate(() => globalThis.axe.run());
  assert.deepEqual(violations.map(({ id, nodes }) => `${id}: ${nodes.map(node => node.html).join(' ')}`), []);
}
