import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clock, duration, instant, middle, ticks, visible, visibleLines } from '../../main/resources/dev/braid/view/internal/page/text.js';

test('durations are formatted in human-readable units', () => {
  assert.equal(duration(undefined), '–');
  const expected = { 0: '0 µs', 850: '850 µs', 1234: '1.2 ms', 38_400: '38 ms', 4_100_000: '4.1 s', 30e6: '30 s', 125e6: '2 min 5 s', 12e9: '3 h 20 min' };
  for (const [micros, text] of Object.entries(expected)) assert.equal(duration(Number(micros)), text);
});

test('rounding never gives 1,000 ms or 60 s', () => {
  const expected = { 999.7: '1 ms', 999_700: '1 s', 59_970_000: '1 min', 3_599_900_000: '1 h' };
  for (const [micros, text] of Object.entries(expected)) assert.equal(duration(Number(micros)), text);
});

test('adjacent axis ticks have different labels', () => {
  for (const [from, to] of [[0, 12.4e6], [12.4e6, 12.4001e6], [0, 900], [0, 7.5e9], [3.6e9, 3.61e9], [0, 40e3], [61e6, 61.5e6]]) {
    const { at, step } = ticks(from, to, 8), labels = at.map(time => instant(time, step));
    assert.ok(at.length >= 2 && at.length <= 10, `${at.length} ticks from ${from} to ${to}`);
    assert.equal(new Set(labels).size, labels.length, labels.join());
  }
});

test('control characters and bidirectional overrides are replaced with visible symbols', () => {
  assert.equal(visible('a\u001b[31mb\u0000\u007f\u0085'), 'a␛[31mb␀U+007FU+0085');
  assert.equal(visible('\u202egpj.exe\u2066'), 'U+202Egpj.exeU+2066');
  assert.equal(visible('one\ntwo'), 'one␊two');
  assert.equal(visible('שלום 表 é 👩‍🚀'), 'שלום 表 é 👩‍🚀');
});

test('multiline text keeps its line breaks and tabs', () => {
  assert.equal(visibleLines('a\r\n\tb\rc\u202e'), 'a\n\tb␍cU+202E');
});

test('a long name is abbreviated in the middle without splitting a surrogate pair', () => {
  assert.equal(middle('short', 9), 'short');
  assert.equal(middle('https://example.org/a/long/path/file.html', 21), 'https://ex…/file.html');
  assert.equal(middle('😀😁😂🤣😃😄', 5), '😀😁…😃😄');
});

test('a formatted timestamp includes the time zone', () => {
  assert.match(clock(0, { timeZone: 'UTC' }), /1970.*00:00.* UTC$/);
});
