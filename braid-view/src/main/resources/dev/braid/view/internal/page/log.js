// Parses a log's JSON lines into runs.

import { Run } from './run.js';

const VERSION = 1;
const MAX_RUNS = 10_000;  // the maximum number of runs that the live dashboard keeps
// A run that is silent for this many milliseconds is presumed dead. Active runs write a line at least every five seconds.
export const SILENCE = 12_000;
const COMPARED = /^\{"file":.*$/gm;  // matches the line that precedes each log in a comparison

/** Parses a report's data into an array of logs. A comparison contains the old and the new log, and any other report has one log. */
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
  runs = new Map();  // keyed by run ID
  at = 0;  // the log's start time, in epoch milliseconds
  title = '';
  file = '';  // the log's file name, which is set only in a comparison
  version;
  isAlive = false;  // whether the log is still being written; if not, its unfinished runs were cut off
  silence;  // why there is no news although the program may still be running: 'lost' for a dashboard, or 'stale' for a report
  #maxRuns;
  #namesakes = new Map();  // the number of runs with each name

  constructor({ isLive = false } = {}) {
    this.isAlive = isLive;
    this.#maxRuns = isLive ? MAX_RUNS : Infinity;
  }

  readAll(text) {
    for (const line of text.split('\n')) this.read(line);
  }

  /** Parses one line. Malformed lines, such as the last line of a truncated file, are skipped. */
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

  /** Discards a run's tasks, because a summary line replaces all earlier task updates. */
  #forgetTasks(old) {
    const run = old.withoutTasks(), outer = this.runs.get(run.outerRun);
    if (outer) outer.inner = outer.inner.map(inner => inner === old ? run : inner);
    this.runs.set(run.id, run);
    return run;
  }

  /**
   * Nests a stage under its pipeline's run, if the log contains that run. The pipeline's run has exactly one task, and starts after the
   * stage is requested but before the stage starts. Pipeline IDs and run IDs come from the same counter, so its ID lies between the
   * pipeline ID and the stage's run ID.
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

  /** Adds a run. If the live dashboard has too many runs, it evicts the oldest finished runs. */
  #begin(line) {
    const run = new Run(line.run, line);
    if (!this.#namesakes.has(run.name)) this.#namesakes.set(run.name, { count: 0 });
    run.log = this;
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

  get hasUnfinishedRuns() {
    return [...this.runs.values()].some(run => !run.ended);
  }

  /** Returns whether an unfinished run wrote a line shortly before `now`, which is in epoch milliseconds. */
  isGrowing(now) {
    return [...this.runs.values()].some(run => !run.ended && Math.abs(now - this.clockAt(run.now)) < SILENCE);
  }

  /** Converts a log timestamp to epoch milliseconds. */
  clockAt(micros) {
    return this.at + micros / 1000;
  }

  /** The runs in the order they were requested, which puts stages in pipeline order. */
  get inOrder() {
    return [...this.runs.values()].sort((a, b) => a.called - b.called);
  }

  /** The runs that have no parent in this log. */
  get outermost() {
    return this.inOrder.filter(run => !this.runs.has(run.outerRun));
  }

  get first() {
    return this.outermost[0];
  }

  get newest() {
    return this.outermost.at(-1);
  }

  /** Returns `run` and its nested runs, or all runs if `run` is undefined. */
  scopeOf(run) {
    return run ? [run, ...run.allWithin] : this.inOrder;
  }
}
