// Tests that speedscope can read Braid's trace files.

import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { awaitText, open } from './browser.js';

test('speedscope opens both complete and truncated traces', async () => {
  const speedscope = dirname(createRequire(import.meta.url).resolve('speedscope/package.json'));
  for (const trace of [process.env.TRACE, process.env.CUT_OFF_TRACE]) {
    const page = await open(`file://${speedscope}/dist/release/index.html`);
    page.on('console', message => message.type() === 'warning' && /frame/i.test(message.text()) && page.errors.push(message.text()));
    await page.setInputFiles('input[type=file]', trace);
    await awaitText(page, 'body', 'crawl (pid');
    assert.deepEqual(page.errors, []);
  }
});
