import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Script } from 'node:vm';
import { joinedScript, read } from './joined.js';

const script = joinedScript();

test('the bundled modules form a valid script without duplicate declarations', () => {
  assert.doesNotMatch(script, /^(import|export) /m);
  new Script(`'use strict';${script}`);
});

test('the page is smaller than 160,000 bytes, excluding uPlot', () => {
  assert.ok(Buffer.byteLength(script + read('page.css') + read('page.html')) < 160_000);
});

test('the page uses no features that its Content Security Policy forbids', () => {
  assert.doesNotMatch(read('page.html'), /\s(style|on\w+)=/);
  assert.doesNotMatch(script, /innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\(|new Function|<\/script|<!--/);
  assert.doesNotMatch(read('page.css'), /@import|url\(/);
});

/** Returns the contrast ratio of two colors, as defined by WCAG 2. */
function contrast(...colors) {
  const linear = value => value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  const luminance = color => [0.2126, 0.7152, 0.0722]
    .reduce((total, weight, i) => total + weight * linear(parseInt(color.slice(1 + 2 * i, 3 + 2 * i), 16) / 255), 0);
  const [dark, light] = colors.map(luminance).sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

test('bars and their labels have enough contrast in light and dark mode', () => {
  const [light, dark] = read('page.css').split('@media').slice(0, 2)
    .map(part => Object.fromEntries([...part.matchAll(/--([\w-]+): (#\w{6});/g)].map(([, name, color]) => [name, color])));
  for (const color of [light, { ...light, ...dark }]) {
    for (const bar of ['succeeded', 'failed', 'running', 'cancelled']) {
      assert.ok(contrast(color[bar], color.ground) >= 3, `${bar} on ${color.ground}`);
    }
    for (const bar of ['succeeded', 'failed', 'running']) {
      assert.ok(contrast(color[bar], color[`${bar}-ink`]) >= 4.5, `a label on ${color[bar]}`);
    }
  }
});
