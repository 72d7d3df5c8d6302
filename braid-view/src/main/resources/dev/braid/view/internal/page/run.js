// One run: its tasks in columns, because 100,000 objects would be slow to read and to draw.

export const SUCCEEDED = 0, FAILED = 1, CANCELLED = 2, RUNNING = 3;
export const OUTCOMES = ['succeeded', 'failed', 'cancelled', 'running'];

/** Fields of the data may be missing, or be of another kind in a later version. */
const listOf = value => Array.isArray(value) ? value : [];

/** A name that begins like the one before it is given as [how many characters they share, the rest]. */
function fullName(name, previous) {
  if (!Array.isArray(name)) return name ?? '';
  const [shared, rest] = name;
  return previous.slice(0, shared) + rest;
}

/** Adds numbers and their counts, which are given in turns. */
function addCounts(counts, pairs) {
  for (let i = 0; i < pairs.length; i += 2) {
    const key = pairs[i], count = pairs[i + 1];
    counts.set(key, (counts.get(key) ?? 0) + count);
  }
}

const HOST = /\w:\/\/(?:[^/@\s]*@)?([^/?#\s'"]+)/;

/** Spans of time on lanes: tasks, or blocks of tasks. The columns are longer than `count`. */
export class Spans {
  count = 0;
  index = new Float64Array(8);
  lane = new Float64Array(8);
  start = new Float64Array(8);
  duration = new Float64Array(8);
  outcome = new Uint8Array(8);

  /** Returns the row of the new span. */
  add(index, lane, start, duration, outcome) {
    const row = this.count;
    if (row === this.index.length) this.#grow();
    this.index[row] = index;
    this.lane[row] = lane;
    this.start[row] = start;
    this.duration[row] = duration;
    this.outcome[row] = outcome;
    this.count++;
    return row;
  }

  #grow() {
    for (const column of ['index', 'lane', 'start', 'duration', 'outcome']) {
      const larger = new this[column].constructor(2 * this.count);
      larger.set(this[column]);
      this[column] = larger;
    }
  }
}

export class Run {
  id;
  name;
  command;  // the command line of `braid run`, if known
  firstJob;  // otherwise its first job's command
  namesakes;  // { count } of the runs with this name
  ordinal;  // its place among them, from 1
  began;
  called;  // before it began, if it is a stage of a pipeline
  now;  // the latest time that the data speak of
  total;  // how many tasks there will be, if known
  limit;  // how many tasks may run at once, if they are limited
  left;  // how long it will probably last from `now` on, if known
  stage;  // of a stage of a pipeline: { pipeline, input, output, window }, the time it has waited for each
  elements;  // of a whole pipeline: { read, delivered }
  failedElements = [];  // of a whole pipeline: { stage, kind, count, isExhausted }, for failures that no task of this log shows
  samples = [];  // the first few of these failures: { failedIn, kind, text, note, detail }
  exhausted = 0;  // how many tasks returned a rejected result; the data count them as succeeded, but the page shows them like failures
  queues = {};  // how many tasks are queued at `now`, by reason
  inner = [];  // the runs that its tasks have started
  outerRun;  // id of the run that this one is in
  outerTask;  // index of the task there
  tasks = new Spans();
  names = [];  // by row; undefined: the run's name and the task's index
  more = new Map();  // by row: what only some tasks have
  blocks = new Spans();
  blockCounts = [];  // by block: [succeeded, failed, cancelled, sum of durations]
  times = new Map();  // histogram of the durations in blocks: bucket to count
  causes = new Map();
  mergedFailures = new Map();  // failures in blocks: number of the cause to count
  mergedRetries = [0, 0, 0, 0];  // tasks in blocks: retried, succeeded after a retry, hedged, won by the hedge
  dropped = 0;  // how many of the tasks in blocks ran while recording had stalled
  ended = null;  // the line that ended the run
  #running = new Map();  // index to row
  #hosts = [];  // by row, as far as they were asked for
  #counts;  // until the next line

  /** `line` is the one that began the run. */
  constructor(id, line) {
    this.id = id;
    this.name = line.name || `run ${id}`;
    this.began = line.began;
    this.called = line.called ?? line.began;
    this.now = line.began;
    this.total = line.tasks;
    this.limit = line.limit;
    [this.outerRun, this.outerTask] = listOf(line.in);
  }

  /** A copy without tasks. This run stays intact, because the page shows it until the next refresh. */
  withoutTasks() {
    const { names, more, tasks, blocks, blockCounts, times, mergedFailures, mergedRetries, ...rest } = this;
    return Object.assign(new Run(this.id, {}), rest);
  }

  read(line) {
    if ('end' in line) this.ended = line;
    else if ('cause' in line) this.causes.set(line.cause, line);
    else if ('failedIn' in line) this.samples.push(line);
    this.#counts = undefined;
    this.command ??= line.command;
    this.firstJob ??= line.firstJob;
    this.total = line.total ?? this.total;
    this.dropped = line.dropped ?? this.dropped;
    if ('now' in line) this.left = line.left;
    if ('now' in line || 'end' in line) this.queues = line.queues ?? {};
    this.exhausted = line.exhausted ?? this.exhausted;
    this.#readPipeline(line);
    this.#readEnded(listOf(line.ended));
    this.#readRunning(listOf(line.running));  // after those that ended before them on their lanes
    this.#readBlocks(listOf(line.blocks));
    addCounts(this.times, listOf(line.times));
    addCounts(this.mergedFailures, listOf(line.failures));
    listOf(line.retries).forEach((count, place) => this.mergedRetries[place] += count);
    this.now = Math.max(this.now, line.now ?? this.now, line.end ?? this.now);
    for (const row of this.#running.values()) this.tasks.duration[row] = Math.max(0, this.now - this.tasks.start[row]);
  }

  #readPipeline(line) {
    const [pipeline, input, output, window = 0] = listOf(line.stage), [read, delivered] = listOf(line.elements);
    if (pipeline !== undefined) this.stage = { pipeline, input, output, window };
    if (read === undefined) return;
    this.elements = { read, delivered };
    this.failedElements = listOf(line.failedElements).map(([stage, kind, count, isExhausted]) => ({ stage, kind, count, isExhausted }));
  }

  #readEnded(entries) {
    let name = '', reason = '';
    for (const [index, lane, start, duration, outcome, shortened, more] of entries) {
      name = fullName(shortened, name);
      const row = this.#running.get(index) ?? this.#begin(index, lane, start, name);
      this.#running.delete(index);
      this.tasks.duration[row] = duration;
      this.tasks.outcome[row] = more?.exhausted ? FAILED : outcome;
      if (more?.queued) {
        const [time, text] = listOf(more.queued);
        reason = fullName(text, reason);
        more.queued = { time, reason };
      }
      if (more) this.more.set(row, more);
      this.began = Math.min(this.began, start);  // the lines of a command do not say when it began, only when it read each of them
      this.now = Math.max(this.now, start + duration);
    }
  }

  #readRunning(entries) {
    let name = '';
    for (const [index, lane, start, shortened, more] of entries) {
      name = fullName(shortened, name);
      const row = this.#begin(index, lane, start, name);
      if (more) this.more.set(row, more);
    }
  }

  #readBlocks(blocks) {
    for (const [lane, start, duration, ...counts] of blocks) {
      this.blocks.add(-1, lane, start, duration, SUCCEEDED);
      this.blockCounts.push(counts);
    }
  }

  #begin(index, lane, start, name) {
    const row = this.tasks.add(index, lane, start, 0, RUNNING);
    if (name) this.names[row] = name;
    this.#running.set(index, row);
    return row;
  }

  /** How many tasks there are of each outcome. The last line's word counts more than the sum of what was listed. */
  get counts() {
    return this.#counts ??= this.#count();
  }

  #count() {
    const sums = [0, 0, 0, 0];
    for (let row = 0; row < this.tasks.count; row++) sums[this.isExhausted(row) ? SUCCEEDED : this.tasks.outcome[row]]++;
    for (const counts of this.blockCounts) {
      for (const outcome of [SUCCEEDED, FAILED, CANCELLED]) sums[outcome] += counts[outcome];
    }
    const [succeeded, failed, cancelled, running] = sums;
    const begun = succeeded + failed + cancelled + running;
    const counts = { succeeded, failed, cancelled, running, notStarted: Math.max(0, (this.total ?? 0) - begun) };
    let all = 0;
    for (const name in counts) {
      counts[name] = this.ended?.[name] ?? counts[name];
      all += counts[name];
    }
    const exhausted = Math.min(this.exhausted, counts.succeeded);  // the total may be ahead of the blocks
    return { ...counts, succeeded: counts.succeeded - exhausted, exhausted, all };
  }

  /** The name, with a number if other runs have it too. */
  get label() {
    return this.namesakes.count > 1 ? `${this.name} #${this.ordinal}` : this.name;
  }

  get length() {
    return this.now - this.began;
  }

  /** The runs within this one, at any depth. */
  get allWithin() {
    return this.inner.flatMap(run => [run, ...run.allWithin]);
  }

  /** Whether its only task is there to hold other runs, like that of a pipeline. */
  get isWrapper() {
    return this.inner.length > 0 && this.counts.all === 1;
  }

  /** The runs that a task has started. */
  runsWithin(row) {
    return this.inner.filter(run => run.outerTask === this.tasks.index[row]);
  }

  /** The row of the task with an index; -1 if it is not listed. */
  rowOf(index) {
    return this.tasks.index.subarray(0, this.tasks.count).indexOf(index);
  }

  /** A task's `key`, `member`, or the `host` of the address in its name; undefined if it has none. */
  groupOf(row, kind) {
    if (kind !== 'host') return this.more.get(row)?.[kind];
    return (this.#hosts[row] ??= HOST.exec(this.names[row] ?? '')?.[1] ?? '') || undefined;
  }

  /** The attempts of a task, if it had several. */
  attemptsOf(row) {
    return listOf(this.more.get(row)?.attempts).map(([start, duration, outcome, hedge, number, text]) => {
      const cause = this.causes.get(number);
      return { start, duration, outcome: OUTCOMES[outcome], isHedge: Boolean(hedge), cause, message: text ?? cause?.text ?? '' };
    });
  }

  isExhausted(row) {
    return this.tasks.outcome[row] === FAILED && Boolean(this.more.get(row)?.exhausted);
  }

  isRetried(row) {
    return listOf(this.more.get(row)?.attempts).filter(([, , , hedge]) => !hedge).length > 1;
  }

  nameOf(row) {
    return this.names[row] ?? `${this.name}/${this.tasks.index[row]}`;
  }

  task(row) {
    const { index, lane, start, duration, outcome } = this.tasks;
    const more = this.more.get(row) ?? {};
    const cause = this.causes.get(more.cause);
    const attempts = this.attemptsOf(row);
    return {
      run: this,
      row,
      index: index[row],
      lane: lane[row],
      start: start[row],
      duration: duration[row],
      outcome: OUTCOMES[outcome[row]],
      outcomeText: more.exhausted ? 'retries exhausted' : OUTCOMES[outcome[row]],
      name: this.nameOf(row),
      cause,
      kind: cause?.kind,
      message: more.text ?? cause?.text ?? '',
      detail: more.detail ?? cause?.detail,
      isDetailOfOther: more.detail === undefined && more.text !== undefined,
      command: more.command,
      waited: more.waited,
      queued: more.queued,
      key: more.key,
      member: more.member,
      attempts,
      tries: attempts.length || 1,
    };
  }
}
