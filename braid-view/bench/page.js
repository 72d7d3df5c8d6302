// Opens reports in a browser, pans and zooms their timelines, and prints frame times from the browser's trace. Run it with `bench/page`.

import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { cpus, tmpdir } from 'node:os';
import { join } from 'node:path';
import { joinedScript, read } from '../src/test/page/joined.js';
import { many } from '../src/test/page/sample.js';

const TARGET = new URL('../target/bench/', import.meta.url);
const { chromium } = createRequire(TARGET)('playwright-core');
const seconds = Number(process.argv[2]);

/** Builds a report the way Braid does, but without the Content Security Policy. */
function reportOf(lines) {
  const uplot = name => readFileSync(`${process.env.UPLOT}/${name}`, 'utf8');
  const page = read('page.html')
    .replace('<!-- style -->', () => `<style>${uplot('uPlot.min.css')}${read('page.css')}</style>`)
    .replace('<!-- uplot -->', () => `<script>${uplot('uPlot.iife.min.js')}</script>`)
    .replace('<!-- script -->', () => `<script type="module">${joinedScript()}</script>`);
  return `${page}<script type="application/x-ndjson" class="braid-run">\n${lines.replaceAll('<', '\\u003c')}</script>\n`;
}

/** Records the time of the first frame after the timeline is drawn. Runs in the browser, before the page's own scripts. */
function watchForData() {
  requestAnimationFrame(function look() {
    if (document.querySelector('#waterfall')?.style.height) globalThis.shownAfter = performance.now();
    else requestAnimationFrame(look);
  });
}

/** Pans back and forth at three zoom levels, then zooms in and out with the mouse wheel. */
async function move(page) {
  const { x: left, y: top, width } = await page.locator('#waterfall').boundingBox();
  const x = left + width / 2, y = top + 100;
  const during = async (part, step) => {
    const end = performance.now() + part * seconds * 1000;
    for (let i = 0; performance.now() < end; i++) await step(i);
  };
  for (const clicks of [1, 3, 4]) {
    for (let i = 0; i < clicks; i++) await page.click('#zoom-in');
    await page.mouse.move(x, y);
    await page.mouse.down();
    await during(1 / 6, i => page.mouse.move(x + Math.sin(i / 20) * width / 3, y));
    await page.mouse.up();
  }
  await page.click('#fit');
  await page.mouse.move(x, y);
  await page.keyboard.down('Control');
  await during(1 / 2, i => page.mouse.wheel(0, i % 120 < 60 ? -30 : 30));
  await page.keyboard.up('Control');
}

/**
 * Returns the interval between frames and the main thread's busy time per frame, both in milliseconds. A browser task is attributed to the
 * frame in which it finishes, because the task that produces a frame starts slightly before that frame.
 */
function framesOf(trace) {
  const begins = trace.filter(event => event.name === 'AnimationFrame' && event.ph === 'b');
  const { pid, tid } = begins[0];
  const starts = begins.map(event => event.ts).sort((a, b) => a - b);
  const between = starts.slice(1).map((next, frame) => (next - starts[frame]) / 1000);
  const work = between.map(() => 0);
  const tasks = trace.filter(event => event.name.endsWith('::RunTask') && event.ph === 'X' && event.pid === pid && event.tid === tid);
  for (const { ts, dur } of tasks) {
    const frame = starts.findLastIndex(start => start <= ts + dur);
    if (frame in work) work[frame] += dur / 1000;
  }
  return { between, work };
}

async function measure(browser, file) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  await page.addInitScript(watchForData);
  await page.goto(`file://${file}`);
  const shownAfter = await (await page.waitForFunction(() => globalThis.shownAfter)).jsonValue();
  await page.waitForTimeout(1000);
  // Request frames continuously, so that late frames are detected even while the pointer is not moving.
  await page.evaluate(() => requestAnimationFrame(function next() {
    requestAnimationFrame(next);
  }));
  await browser.startTracing(page, { categories: ['toplevel', 'devtools.timeline'] });
  await move(page);
  const trace = JSON.parse(await browser.stopTracing());
  await page.close();
  return { shownAfter, ...framesOf(trace.traceEvents) };
}

/** Formats the 99th percentile and the maximum. */
function extremes(times) {
  const sorted = [...times].sort((a, b) => a - b);
  const percentile = sorted[Math.ceil(0.99 * sorted.length) - 1];
  return `${percentile.toFixed(1)}${sorted.at(-1).toFixed(1).padStart(10)}`;
}

function print(...cells) {
  console.log(cells.map((cell, column) => String(cell).padStart([9, 9, 9, 8, 18, 18][column])).join(''));
}

const directory = mkdtempSync(join(tmpdir(), 'braid-page-'));
const browser = await chromium.launch({
  executablePath: process.env.BROWSER,
  args: ['--disable-background-networking', '--disable-component-update', '--disable-sync'],
});
try {
  console.log(`Chromium ${browser.version()}, ${cpus().length} CPUs, ${seconds} s of panning and zooming; times in ms`);
  print('', '', 'first', '', 'work per frame', 'frame interval');
  print('tasks', 'size', 'render', 'frames', 'p99       max', 'p99       max');
  for (const count of [100_000, 1_000_000]) {
    const file = join(directory, `${count}.html`);
    writeFileSync(file, reportOf(many(count)));
    const { shownAfter, work, between } = await measure(browser, file);
    const size = `${(statSync(file).size / 1e6).toFixed(1)} MB`;
    print(count.toLocaleString('en'), size, shownAfter.toFixed(0), work.length, extremes(work), extremes(between));
  }
} finally {
  await browser.close();
  rmSync(directory, { recursive: true });
}
