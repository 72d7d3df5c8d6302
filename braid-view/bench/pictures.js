// Takes screenshots of reports. Usage: pictures.js REPORTS_DIR MANUAL_DIR TROUBLES_DIR

import { mkdirSync } from 'node:fs';
import { chromium } from 'playwright-core';

const [reports, manual, troubles] = process.argv.slice(2);
const SHOTS = [
  { report: 'crawl', picture: 'crawl-light', width: 1200, height: 760 },
  { report: 'crawl', picture: 'crawl-dark', width: 1200, height: 760, colorScheme: 'dark' },
  { report: 'md5', picture: 'md5', width: 1200, height: 860 },
  { report: 'lines', picture: 'lines', width: 1200, height: 700, colorScheme: 'dark' },
  { report: 'lines', picture: 'lines-narrow', width: 390, height: 800 },
];
const SCREENS = { telephone: [390, 800], laptop: [1366, 768], wide: [2560, 1300] };
const TROUBLES = ['hung', 'causes', 'stage', 'crawl', 'killed', 'runs', 'million'].flatMap(report => Object.entries(SCREENS)
  .map(([screen, [width, height]]) => ({ report, directory: troubles, picture: `${report}-${screen}`, width, height })));

mkdirSync(troubles, { recursive: true });
const browser = await chromium.launch({ executablePath: process.env.BROWSER });
for (const { report, directory = manual, picture, width, height, colorScheme } of [...SHOTS, ...TROUBLES]) {
  const page = await browser.newPage({ viewport: { width, height }, colorScheme });
  await page.goto(`file://${reports}/${report}.html`);
  await page.waitForFunction(() => document.querySelector('#tasks td, #runs td'));  // these tables are rendered last
  await page.screenshot({ path: `${directory}/${picture}.png` });
  await page.close();
}
await browser.close();
