// Generates sample logs deterministically from a seed. Usage: node sample.js crawl > crawl.ndjson

import { pathToFileURL } from 'node:url';

/** Returns a Mulberry32 random number generator, which is small and good enough for sample data. */
export function random(seed) {
  return () => {
    seed = (seed + 0x6d2b79f5) | 0;
    let t = Math.imul(seed ^ (seed >>> 15), 1 | seed);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
}

const HEAD = { braid: 1, at: 1766340000000 };
const PERIOD = 250_000;

/** Returns a random duration from a long-tailed distribution with the given median. */
const around = (next, median, spread = 0.6) => Math.round(median * Math.exp(spread * (next() + next() + next() + next() - 2) * 1.7));

/**
 * Simulates `count` tasks on `limit` lanes and returns the run's log lines. `task(i, next)` describes task i as
 * { took, outcome, name, more }, where `more` may be a function of the task's start time.
 */
export function simulate({
  id, name, limit, count, task, began = 0, seed = 1, outer, outcome = 'completed', cause, causes = [], listed = 100_000,
}) {
  const tasks = schedule({ limit, count, task, began, seed });
  const end = tasks.at(-1)?.end ?? began;
  const first = { run: id, began, name, limit, tasks: count };
  if (outer) first.in = outer;
  const lines = [first, ...causes.map(each => ({ run: id, ...each }))].map(line => ({ at: began, line }));
  const writer = new LineWriter(tasks, listed);
  for (let now = began + PERIOD; !writer.isDone; now += PERIOD) {
    const at = Math.min(now, end);
    lines.push({ at, line: { run: id, now: at, total: count, ...writer.upTo(now) } });
  }
  const countOf = result => tasks.filter(each => each.outcome === result).length;
  const last = { run: id, end, outcome, cause, succeeded: countOf(0), failed: countOf(1), cancelled: countOf(2), notStarted: 0 };
  return [...lines, { at: end, line: last }];
}

/** Assigns each task to the lane that becomes free first, and returns the tasks in completion order. */
function schedule({ limit, count, task, began, seed }) {
  const next = random(seed);
  const free = new Float64Array(limit).fill(began);
  const tasks = [];
  for (let i = 0; i < count; i++) {
    const lane = free.indexOf(Math.min(...free));
    const made = task(i, next);
    const start = Math.round(free[lane] + 20 + next() * 60);
    const end = start + made.took;
    free[lane] = end;
    tasks.push({ i, lane, start, name: '', ...made, outcome: made.outcome ?? 0, end });
  }
  return tasks.sort((a, b) => a.end - b.end);
}

/** Builds the task updates of a log. The first `listed` tasks are written individually, and most later tasks are merged into blocks. */
class LineWriter {
  #ended;  // all tasks, in completion order
  #begun;  // all tasks, in start order
  #listed;
  #done = 0;
  #seen = 0;
  #open = [];
  #told = new Set();  // the tasks that have been logged as running

  constructor(tasks, listed) {
    this.#ended = tasks;
    this.#begun = [...tasks].sort((a, b) => a.start - b.start);
    this.#listed = listed;
  }

  get isDone() {
    return this.#done === this.#ended.length;
  }

  /** Returns the task updates between the previous line and `now`. */
  upTo(now) {
    const ended = [], blocks = new Map(), times = new Map();
    for (; !this.isDone && this.#ended[this.#done].end <= now; this.#done++) {
      const task = this.#ended[this.#done];
      const isListed = this.#done < this.#listed || task.outcome === 1 || this.#told.has(task.i);
      if (isListed) ended.push(entryOf(task));
      else addToBlock(task, blocks, times);
    }
    const running = this.#newlyRunning(now);
    return {
      ...running.length && { running },
      ...ended.length && { ended },
      ...blocks.size && { blocks: [...blocks.values()], times: [...times].flat() },
    };
  }

  #newlyRunning(now) {
    while (this.#begun[this.#seen]?.start <= now) {
      this.#open.push(this.#begun[this.#seen]);
      this.#seen++;
    }
    this.#open = this.#open.filter(task => task.end > now);
    const fresh = this.#open.filter(task => !this.#told.has(task.i));
    for (const task of fresh) this.#told.add(task.i);
    return fresh.map(({ i, lane, start, name }) => name ? [i, lane, start, name] : [i, lane, start]);
  }
}

function entryOf({ i, lane, start, took, outcome, name, more }) {
  const about = typeof more === 'function' ? more(start) : more;
  const entry = [i, lane, start, took, outcome, name];
  return about ? [...entry, about] : entry;
}

/** A block is [lane, start, duration, succeeded, failed, cancelled, sum of durations]. */
function addToBlock({ lane, start, took, outcome }, blocks, times) {
  const block = blocks.get(lane) ?? [lane, start, 0, 0, 0, 0, 0];
  block[2] = start + took - block[1];
  block[3 + outcome]++;
  block[6] += took;
  blocks.set(lane, block);
  const bucket = Math.floor(8 * Math.log2(Math.max(1, took)) + 1e-9);
  times.set(bucket, (times.get(bucket) ?? 0) + 1);
}

function written(title, ...runs) {
  const lines = runs.flat().sort((a, b) => a.at - b.at).map(each => each.line);
  return [{ ...HEAD, title }, ...lines].map(line => `${JSON.stringify(line)}\n`).join('');
}

const stack = (kind, text, ...frames) => `${kind}: ${text}\n${frames.map(frame => `\tat ${frame}`).join('\n')}`;

/** Simulates a crawl of 600 pages with retries and hedges. One of the three hosts is slow. */
export function crawl(seed = 7) {
  const hosts = ['https://north.example/', 'https://south.example/', 'https://archive.example/'];
  const refused = stack('java.net.ConnectException', 'Connection refused',
    'java.base/sun.nio.ch.Net.pollConnect(Native Method)',
    'java.base/sun.nio.ch.NioSocketImpl.connect(NioSocketImpl.java:592)',
    'java.net.http/jdk.internal.net.http.PlainHttpConnection.connect(PlainHttpConnection.java:128)',
    'shop.Crawler.fetch(Crawler.java:41)');
  const timedOut = stack('java.net.http.HttpTimeoutException', 'request timed out', 'shop.Crawler.fetch(Crawler.java:41)');
  const causes = [
    { cause: 1, kind: 'java.net.ConnectException', text: 'Connection refused', detail: refused },
    { cause: 2, kind: 'java.net.http.HttpTimeoutException', text: 'request timed out', detail: timedOut },
  ];

  function fetchPage(i, next) {
    const isSlow = next() < 0.12;
    const host = isSlow ? 2 : Math.floor(next() * 2);
    const name = `${hosts[host]}products/${1000 + i}`;
    const took = around(next, isSlow ? 900_000 : 70_000);
    const luck = next();
    const waited = Math.round(next() * 400);
    if (isSlow && luck < 0.12) return { took: 3_000_000, outcome: 1, name, more: { cause: 2, waited } };
    if (!isSlow && luck < 0.012) {
      return { took: 2_400, outcome: 1, name, more: { cause: 1, text: `Connection refused: ${name}`, waited } };
    }
    if (luck > 0.93) {
      const attempts = start => [[start, 60_000, 1, 0], [start + 260_000, took, 0, 0]];
      return { took: 260_000 + took, name, more: start => ({ waited, attempts: attempts(start) }) };
    }
    if (isSlow && luck > 0.5) {
      const rest = took >> 2;  // the duration of the hedge
      const attempts = start => [[start, 400_000 + rest, 2, 0], [start + 400_000, rest, 0, 1]];
      return { took: 400_000 + rest, name, more: start => ({ waited, attempts: attempts(start) }) };
    }
    return { took, name, more: { waited } };
  }

  return written('crawl', simulate({ id: 1, name: 'crawl', limit: 16, count: 600, seed, causes, task: fetchPage }));
}

/** Simulates `braid run` with 2,000 jobs, 14 of which fail. */
export function command(seed = 3) {
  const causes = [{ cause: 1, kind: 'exit 1', text: 'exited with 1' }, { cause: 2, kind: 'signal 9', text: 'killed by signal 9' }];
  const failing = new Set(Array.from({ length: 14 }, (_, i) => 71 + i * 137));
  const messageOf = name => `convert: no decode delegate for this image format \`${name}' @ error/constitute.c/ReadImage/741.\n`;

  function convert(i, next) {
    const name = `photos/2025/IMG_${4000 + i}.jpg`;
    const took = around(next, 42_000, 0.5);
    if (!failing.has(i)) return { took, name };
    if (i % 5 === 0) return { took: 1_900_000, outcome: 1, name, more: { cause: 2 } };
    return { took: 9_000, outcome: 1, name, more: { cause: 1, detail: messageOf(name) } };
  }

  return written('braid run convert {} -resize 800 small/{/}',
    simulate({ id: 1, name: 'convert', limit: 8, count: 2000, seed, causes, task: convert }));
}

/** Simulates many short tasks. After the first `listed` tasks, they are merged into blocks. */
export function many(count = 100_000, seed = 5, listed = 100_000) {
  const causes = [{ cause: 1, kind: 'java.io.IOException', text: 'HTTP/1.1 header parser received no bytes' }];
  const failure = { took: 15_000, outcome: 1, more: { cause: 1 } };
  const request = (_, next) => next() < 0.0004 ? failure : { took: around(next, 4_000) };
  return written(`${count} requests`, simulate({ id: 1, name: 'requests', limit: 32, count, seed, listed, causes, task: request }));
}

/** Simulates a three-stage pipeline. Some tasks in the second stage start nested runs, and one of those runs fails. */
export function nested(seed = 9) {
  const stage = (id, name, began, median) => simulate({
    id, name, began, count: 40, limit: 6, seed: seed + id, outer: [1],
    task: (_, next) => ({ took: around(next, median) }),
  });
  const rows = (id, file, began, more) => simulate({
    id, name: `rows of file ${file}`, began, count: 24, limit: 4, seed: id - 9, outer: [3, file],
    task: (_, next) => ({ took: around(next, 60_000) }),
    ...more,
  });
  const message = 'line 812: no such column "prize"';
  const failure = { took: 3000, outcome: 1, more: { cause: 1, text: message } };
  const causes = [{ cause: 1, kind: 'java.text.ParseException', text: 'no such column "prize"' }];
  return written('import',
    simulate({ id: 1, name: 'import', limit: 1, count: 1, task: () => ({ took: 4_200_000, name: 'import' }) }),
    stage(2, 'download', 100, 240_000),
    stage(3, 'parse', 420_000, 300_000),
    stage(4, 'store', 800_000, 380_000),
    rows(10, 3, 900_000, { causes }),
    rows(11, 11, 1_500_000, {
      causes,
      outcome: 'failed',
      cause: message,
      task: (row, next) => row === 20 ? failure : { took: around(next, 60_000) },
    }),
    rows(12, 19, 2_100_000, { causes }));
}

/** Simulates a crawl whose process was killed while it was writing a log line. */
export function cutOff(seed = 7) {
  const text = crawl(seed);
  return text.slice(0, Math.floor(text.length * 0.6));
}

/** Simulates a run whose names and messages attempt to inject HTML and control characters. */
export function hostile() {
  const names = [
    '<img src=x onerror=alert(1)>', '\u202egpj.exe', '\u001b[31mred\u001b[0m', 'שלום עולם',
    '</script><script>alert(2)</script>', 'a\u0000b', 'x'.repeat(5000), '表データ',
  ];
  const causes = [{
    cause: 1, kind: '<u>kind</u>', text: '<script>alert(3)</script>\u202e', detail: '<img src=x onerror=alert(4)>\r\n\u001b[2J',
  }];
  const task = i => ({ took: 100_000, outcome: i % 2, name: names[i], more: i % 2 ? { cause: 1 } : undefined });
  return written('<b>hostile</b>', simulate({ id: 1, name: '<i>run</i>', limit: 2, count: names.length, causes, task }));
}

/** Simulates 60 tasks on a cluster with two members. */
export function cluster(seed = 2) {
  const causes = [{ cause: 1, kind: 'dev.braid.MemberLeftException', text: 'member b left' }];
  function render(i, next) {
    const member = i % 3 ? 'a' : 'b';
    const took = around(next, member === 'a' ? 80_000 : 200_000);
    return i === 40 ? { took, outcome: 1, more: { member, cause: 1 } } : { took, more: { member } };
  }
  return written('cluster', simulate({ id: 1, name: 'render', limit: 6, count: 60, seed, causes, task: render }));
}

export const samples = { crawl, command, many, million: () => many(1_000_000), nested, cutOff, hostile, cluster };

const isProgram = process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href;
if (isProgram) process.stdout.write(samples[process.argv[2] ?? 'crawl']());
