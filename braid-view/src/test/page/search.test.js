import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formatAddress, parseAddress } from '../../main/resources/dev/braid/view/internal/page/address.js';
import { search } from '../../main/resources/dev/braid/view/internal/page/search.js';
import { logOf, runOf } from './logs.js';
import { crawl } from './sample.js';

const run = logOf(runOf(1, [
  ['https://a.example/1', 1, 1, { cause: 1, key: 'north' }],
  ['https://a.example/2', 1, 1, { cause: 1, text: 'row 8 has no key', command: 'load --fast 2' }],
  ['https://b.example/3', 1, 1, { cause: 1, text: 'row 9 has no key', detail: 'first\nsecond (line)' }],
  ['https://b.example/4', 1, 0, { attempts: [[0, 1, 1, 0, 2], [2, 1, 0, 0]], key: 'north' }],
  ['https://b.example/5', 1, 2, { attempts: [[0, 1, 2, 0], [0, 1, 2, 1]], member: 'm' }],
], { causes: [{ text: 'row 7 has no key', detail: 'row 7 has no key\nCaused by: Deep' }, { text: 'status 503' }], end: null }),
{ run: 1, running: [[5, 5, 0, 'plain', { key: 'north' }]] }).first;
const found = wanted => search(run, wanted).rows.map(row => row + 1);

test('a search covers all text fields of a task and ignores case', () => {
  assert.equal(search(run, { search: '  ' }), null);
  const expected = {
    'B.EXAMPLE/3': [3], 'row 7': [1], 'caused by: deep': [1, 2], 'second (line': [3], '--fast': [2], '503': [4], 'ioexception': [1, 2, 3, 4], 'nowhere': [],
  };
  for (const [text, rows] of Object.entries(expected)) assert.deepEqual(found({ search: text }), rows, text);
});

test('an ellipsis in a search acts as a wildcard', () => {
  assert.deepEqual(found({ search: 'row … has no key' }), [1, 2, 3]);
  assert.deepEqual(found({ search: 'https://b…ple/4' }), [4]);
});

test('filters for state, cause, key, host and member work alone and in combination', () => {
  assert.deepEqual(['failed', 'retried', 'cancelled', 'running'].map(only => found({ only })), [[1, 2, 3], [4], [5], [6]]);
  assert.deepEqual([{ key: 'north' }, { host: 'b.example' }, { member: 'm' }, { only: 'retried', cause: '2' }].map(found), [[1, 4, 6], [3, 4, 5], [5], [4]]);
  assert.deepEqual(found({ only: 'failed', host: 'a.example', search: 'row 8' }), [2]);
  assert.equal(search(run, { only: 'constructor' }), null);
});

test('matches are sorted by start time', () => {
  const pages = logOf(crawl()).first, starts = search(pages, { search: 'archive' }).rows.map(row => pages.tasks.start[row]);
  assert.ok(starts.length > 20);
  assert.deepEqual(starts, [...starts].sort((a, b) => a - b));
});

test('special characters and task index 0 survive a round trip through the URL fragment', () => {
  assert.deepEqual(parseAddress(formatAddress({ run: 3, task: 0, search: 'a&b=#ü %', only: '' })), { run: '3', task: '0', search: 'a&b=#ü %' });
  assert.deepEqual(parseAddress('#%&other=1'), {});
});
