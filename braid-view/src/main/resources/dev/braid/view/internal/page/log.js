// Reads lines of JSON into runs.

import { Run } from './run.js';

const VERSION = 1;
const MAX_RUNS = 10_000;  // of a live page
const SILENCE = 12_000;  // milliseconds; a run writes a line at least every five seconds
const COMPARED = /^\{"file":.*$/gm;  // stands before each of two logs

/** The logs in the data of a report: one, or the old and the new one of a comparison. */
export function readLogs(text) {
  const files = text.match(COMPARED) ?? [];
  const parts = files.length ? text.split(COMPARED).slice(1) : [text];
  return parts.map((part, place) => {
    const log = new Log();
    log.readAll(`${files[place] ?? ''}\n${part}`);
    return log;
  });
}

export class Log {
  runs = new Map();  // by id
  at = 0;  // when the log began, in milliseconds of the clock
  title = '';
  file = '';  // its name, if it is compared with another
  version;
  isAlive = false;  // whether runs without an end are in progress, rather than cut off
  #maxRuns;
  #namesakes = new Map();  // by name: how many runs have had it

  constructor({ isLive = false } = {}) {
    this.isAlive = isLive;
    this.#maxRuns = isLive ? MAX_RUNS : Infinity;
  }

  readAll(text) {
    for (const line of text.split('\n')) this.read(line);
  }

  /** Reads a line. A damaged one is skipped: the last line of a file that was cut off is such a line. */
  read(text) {
    try {
      const line = JSON.parse(text);
      if ('file' in line) {
        this.file = line.file;
      } else if ('braid' in line) {
        this.version ??= line.braid;
        this.at ||= line.at;
        this.title ||= line.title;
      } else if (this.isReadable) {
        if ('began' in line) this.#begin(line);
        else if (this.runs.has(line.run)) this.#update(this.runs.get(line.run), line);
      }
    } catch { }
  }

  get isReadable() {
    return this.version === VERSION;
  }

  #update(known, line) {
    const run = line.summary ? this.#forgetTasks(known) : known;
    const wasStage = run.stage;
    run.read(line);
    if (run.stage && !wasStage) this.#joinPipeline(run);
  }

  /** A summary replaces a run's earlier task updates. */
  #forgetTasks(old) {
    const run = old.withoutTasks(), outer = this.runs.get(run.outerRun);
    if (outer) outer.inner = outer.inner.map(inner => inner === old ? run : inner);
    this.runs.set(run.id, run);
    return run;
  }

  /**
   * Puts a stage into the run of its pipeline, if the log has that. It has one task, and begins between the call of the stage and the
   * stage's beginning; pipelines and runs get their numbers from one counter.
   */
  #joinPipeline(stage) {
    for (let id = stage.stage.pipeline + 1; id < Math.min(stage.id, stage.stage.pipeline + 100); id++) {
      const run = this.runs.get(id), outer = this.runs.get(stage.outerRun);
      if (run?.total !== 1 || run.began < stage.called || run.outerRun !== stage.outerRun) continue;
      if (outer) outer.inner = outer.inner.filter(inner => inner !== stage);
      Object.assign(stage, { outerRun: id, outerTask: 0 });
      run.inner.push(stage);
      return;
    }
  }

  /** Adds a run. A live page may see very many of them, and forgets the oldest that have ended. */
  #begin(line) {
    const run = new Run(line.run, line);
    if (!this.#namesakes.has(run.name)) this.#namesakes.set(run.name, { count: 0 });
    run.namesakes = this.#namesakes.get(run.name);
    run.ordinal = ++run.namesakes.count;
    this.runs.set(run.id, run);
    this.runs.get(run.outerRun)?.inner.push(run);
    if (this.runs.size <= this.#maxRuns) return;
    const ended = [...this.runs.values()].filter(other => other.ended);
    for (const old of ended.slice(0, MAX_RUNS / 2)) this.runs.delete(old.id);
    this.#namesakes = new Map([...this.runs.values()].map(kept => [kept.name, kept.namesakes]));
    for (const kept of this.runs.values()) kept.inner = kept.inner.filter(inner => this.runs.has(inner.id));
  }

  /** Whether a run was in progress a moment before `now`, in milliseconds of the clock. */
  isGrowing(now) {
    return [...this.runs.values()].some(run => !run.ended && Math.abs(now - this.clockAt(run.now)) < SILENCE);
  }

  /** A time of the log in milliseconds of the clock. */
  clockAt(micros) {
    return this.at + micros / 1000;
  }

  /** The runs as they were called, so that the stages of a pipeline stand in their order. */
  get inOrder() {
    return [...this.runs.values()].sort((a, b) => a.called - b.called);
  }

  /** The runs that are in no other of this log. */
  get outermost() {
    return this.inOrder.filter(run => !this.runs.has(run.outerRun));
  }

  get first() {
    return this.outermost[0];
  }

  get newest() {
    return this.outermost.at(-1);
  }

  /** The runs that a page speaks of: a run and those within it, or all if none is given. */
  scopeOf(run) {
    return run ? [run, ...run.allWithin] : this.inOrder;
  }
}
