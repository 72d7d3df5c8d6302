// The model of one run. Tasks are stored in columnar arrays, because 100,000 objects would be slow to load and draw.

export const SUCCEEDED = 0, FAILED = 1, CANCELLED = 2, RUNNING = 3;
export const OUTCOMES = ['succeeded', 'failed', 'cancelled', 'running'];

/** Returns `value` if it is an array, or else an empty array. A field may be missing, or have a different type in a later version. */
const listOf = value => Array.isArray(value) ? value : [];

/** Expands a prefix-compressed name, which is encoded as [length of the prefix shared with the previous name, suffix]. */
function fullName(name, previous) {
  if (!Array.isArray(name)) return name ?? '';
  const [shared, rest] = name;
  return previous.slice(0, shared) + rest;
}

/** Adds a flat array of alternating keys and counts to the `counts` map. */
function addCounts(counts, pairs) {
  for (let i = 0; i < pairs.length; i += 2) {
    const key = pairs[i], count = pairs[i + 1];
    counts.set(key, (counts.get(key) ?? 0) + count);
  }
}

const HOST = /\w:\/\/(?:[^/@\s]*@)?([^/?#\s'"]+)/;

/** Stores the time spans of tasks or of blocks of merged tasks. Only the first `count` entries of each array are in use. */
export class Spans {
  count = 0;
  index = new Float64Array(8);
  lane = new Float64Array(8);
  start = new Float64Array(8);
  duration = new Float64Array(8);
  outcome = new Uint8Array(8);

  /** Adds a span and returns its row. */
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
  log;  // the log that contains this run
  name;
  command;  // the command line of `braid run`, if known
  firstJob;  // the first job's command, which is shown if the command line is unknown
  namesakes;  // a { count } object shared by all runs with this name
  ordinal;  // this run's position among the runs with the same name, starting at 1
  began;
  called;  // when the run was requested; a pipeline stage starts later than that
  now;  // the latest timestamp in the run's data
  total;  // the total number of tasks, if known
  size;  // the number of tasks, if it was known from the start
  limit;  // the concurrency limit, if any
  left;  // the estimated time remaining at `now`, if known
  stage;  // a stage's pipeline ID and wait times: { pipeline, input, output, window }
  elements;  // a pipeline's element counts: { read, delivered }
  failedElements = [];  // a pipeline's failures that are not recorded as tasks: { stage, kind, count, isExhausted }
  samples = [];  // the first few failed elements: { failedIn, kind, text, note, detail }
  // The number of tasks that returned a rejected result. The log counts them as succeeded, but the page shows them as failures.
  exhausted = 0;
  queues = {};  // how many tasks are queued at `now`, by reason
  inner = [];  // the nested runs that this run's tasks started
  outerRun;  // the ID of the parent run
  outerTask;  // the index of the parent task within the parent run
  tasks = new Spans();
  names = [];  // task names, indexed by row; undefined for unnamed tasks
  more = new Map();  // the optional fields of tasks, keyed by row
  blocks = new Spans();
  blockCounts = [];  // each block's totals: [succeeded, failed, cancelled, sum of durations]
  times = new Map();  // the duration histogram of merged tasks, as a map from bucket to count
  causes = new Map();
  mergedFailures = new Map();  // the failure counts of merged tasks, keyed by cause ID
  mergedRetries = [0, 0, 0, 0];  // counts of merged tasks: [retried, succeeded after a retry, hedged, won by the hedge]
  dropped = 0;  // the number of tasks that were only counted because recording had stalled
  succeededEarlier = 0;  // the number of jobs that a resumed `braid run` omits because they had already succeeded
  withdrawn = 0;  // the number of jobs that it omits although they had failed, because their lines have left the input
  ended = null;  // the run's final log line, or null if the run is unfinished
  #running = new Map();  // maps the index of each running task to its row
  #hosts = [];  // lazily parsed host names, indexed by row
  #counts;  // caches the counts until the next line is read

  /** Creates a run from its first log line. */
  constructor(id, line) {
    this.id = id;
    this.name = line.name || `run ${id}`;
    this.began = line.began;
    this.called = line.called ?? line.began;
    this.now = line.began;
    this.total = this.size = line.tasks;
    this.limit = line.limit;
    [this.outerRun, this.outerTask] = listOf(line.in);
  }

  /** Returns a copy without tasks. This run is left unchanged, because the page still shows it until the next refresh. */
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
    this.succeededEarlier = line.succeededEarlier ?? this.succeededEarlier;
    this.withdrawn = line.withdrawn ?? this.withdrawn;
    if ('now' in line) this.left = line.left;
    if ('now' in line || 'end' in line) this.queues = line.queues ?? {};
    this.exhausted = line.exhausted ?? this.exhausted;
    this.#readPipeline(line);
    this.#readEnded(listOf(line.ended));
    this.#readRunning(listOf(line.running));  // running tasks must be added after the finished tasks that preceded them
    this.#readRetrying(listOf(line.retrying));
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
      // The output of `braid run` has no start time for the run itself, so a replayed task may predate `began`.
      this.began = Math.min(this.began, start);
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

  #readRetrying(entries) {
    for (const [index, tries, kept, added] of entries) {
      const row = this.#running.get(index), more = this.more.get(row);
      if (row !== undefined) this.more.set(row, { ...more, tries, attempts: [...listOf(more?.attempts).slice(0, kept), ...added] });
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

  /** The number of tasks with each outcome. The totals in the run's final line take precedence over the listed tasks. */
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
    // The exhausted total may include tasks whose blocks have not been written yet.
    const exhausted = Math.min(this.exhausted, counts.succeeded);
    return { ...counts, succeeded: counts.succeeded - exhausted, exhausted, all };
  }

  /** Whether the run has ended before its whole input was read, so that `counts.notStarted` is only a lower bound. */
  get hasUnreadInput() {
    return Boolean(this.ended) && this.ended.outcome !== 'completed' && this.ended.notStarted === undefined && this.size === undefined;
  }

  /** The run's name, followed by a sequence number if the name is not unique. */
  get label() {
    return this.namesakes.count > 1 ? `${this.name} #${this.ordinal}` : this.name;
  }

  get length() {
    return this.now - this.began;
  }

  /** All runs that are nested in this run, at any depth. */
  get allWithin() {
    return this.inner.flatMap(run => [run, ...run.allWithin]);
  }

  /** Whether this run has a single task that only contains nested runs, as a pipeline's run does. */
  get isWrapper() {
    return this.inner.length > 0 && this.counts.all === 1;
  }

  /** Returns the nested runs that the task in `row` started. */
  runsWithin(row) {
    return this.inner.filter(run => run.outerTask === this.tasks.index[row]);
  }

  /** Returns the row of the task with the given index, or -1 if the task is not listed individually. */
  rowOf(index) {
    return this.tasks.index.subarray(0, this.tasks.count).indexOf(index);
  }

  /** Returns a task's key, member or host, depending on `kind`, or undefined. The host is parsed from a URL in the task's name. */
  groupOf(row, kind) {
    if (kind !== 'host') return this.more.get(row)?.[kind];
    return (this.#hosts[row] ??= HOST.exec(this.names[row] ?? '')?.[1] ?? '') || undefined;
  }

  /** Returns a task's attempts, or an empty array if no retry or hedge was due. Of a running task, only the first 100 are known. */
  attemptsOf(row) {
    return listOf(this.more.get(row)?.attempts).map(([start, took, outcome, hedge, number, text]) => {
      const cause = this.causes.get(number), duration = outcome === RUNNING ? Math.max(0, this.now - start) : took;
      return { start, duration, outcome: OUTCOMES[outcome], isHedge: Boolean(hedge), cause, message: text ?? cause?.text ?? '' };
    });
  }

  isExhausted(row) {
    return this.tasks.outcome[row] === FAILED && Boolean(this.more.get(row)?.exhausted);
  }

  /** Whether a job failed in an earlier run and did not run again, so that its times are unknown. */
  isEarlier(row) {
    return this.tasks.outcome[row] === FAILED && Boolean(this.more.get(row)?.earlier);
  }

  isRetried(row) {
    return listOf(this.more.get(row)?.attempts).filter(([, , , hedge]) => !hedge).length > 1;
  }

  triesOf(row) {
    const more = this.more.get(row);
    return more?.tries ?? more?.attempts?.length ?? 1;
  }

  /** Whether a task is between a failed attempt and its retry, or was cancelled there. */
  awaitsRetry(row) {
    if (this.tasks.outcome[row] <= FAILED) return false;
    const attempts = this.attemptsOf(row), latest = attempts.slice(attempts.findLastIndex(attempt => !attempt.isHedge));
    return attempts.length === this.triesOf(row) && latest.every(attempt => attempt.outcome === 'failed');
  }

  /** Returns the word for an outcome. A task is called running only while there is news from its program. */
  wordFor(outcome) {
    return outcome === 'running' && !this.log.isAlive ? 'unfinished' : outcome;
  }

  nameOf(row) {
    return this.names[row] ?? `${this.name}/${this.tasks.index[row]}`;
  }

  task(row) {
    const { index, lane, start, duration, outcome } = this.tasks;
    const more = this.more.get(row) ?? {};
    const cause = this.causes.get(more.cause);
    return {
      run: this,
      row,
      index: index[row],
      lane: lane[row],
      start: start[row],
      duration: duration[row],
      isEarlier: this.isEarlier(row),
      outcome: OUTCOMES[outcome[row]],
      outcomeText: more.exhausted ? 'retries exhausted' : this.wordFor(OUTCOMES[outcome[row]]),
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
      attempts: this.attemptsOf(row),
      tries: this.triesOf(row),
    };
  }
}
