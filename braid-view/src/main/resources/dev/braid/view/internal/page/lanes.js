// The geometry of the timeline: the visible time range, and the mapping between tasks and pixels.

import { FAILED } from './run.js';

const SHORTEST = 10;  // the shortest visible time range, in microseconds

/** The time range of a run that is currently visible. */
export class View {
  begin;  // the start of the run
  end;
  from;  // the start of the visible range
  to;
  follows = false;  // whether the view scrolls along with an active run; zooming or panning turns this off

  constructor(begin, end) {
    this.resize(begin, end);
    this.fit();
  }

  resize(begin, end) {
    const { whole } = this, span = this.to - this.from;
    this.begin = begin;
    this.end = Math.max(end, begin + SHORTEST);
    if (this.follows) this.#set(whole ? begin : this.end - span, this.end);
  }

  get whole() {
    return this.from === this.begin && this.to === this.end;
  }

  fit() {
    this.#set(this.begin, this.end);
  }

  show(from, to) {
    this.follows = false;
    this.#set(from, to);
  }

  #set(from, to) {
    const span = Math.min(Math.max(SHORTEST, to - from), this.end - this.begin);
    this.from = Math.min(Math.max(this.begin, from), this.end - span);
    this.to = this.from + span;
  }

  /** Scales the visible range by `factor`, keeping the time `at` in the same position on screen. */
  zoom(factor, at = (this.from + this.to) / 2) {
    const possible = Math.max(factor, SHORTEST / (this.to - this.from));
    this.show(at - (at - this.from) * possible, at + (this.to - at) * possible);
  }

  /** Pans by the given fraction of the visible range. */
  pan(part) {
    const time = part * (this.to - this.from);
    this.show(this.from + time, this.to + time);
  }
}

/** Returns the numbers of all nonempty lanes, in ascending order. */
export function laneNumbers(...all) {
  const numbers = new Set();
  for (const { lane, count } of all) {
    for (let span = 0; span < count; span++) numbers.add(lane[span]);
  }
  return [...numbers].sort((a, b) => a - b);
}

/** Groups spans by lane and sorts them by start time. Spans in the same lane do not overlap. */
export class Lanes {
  spans;
  rowOf;  // maps a lane number to its display row, which the methods below take as `row`
  byRow;  // the spans of each lane

  constructor(spans, numbers) {
    this.spans = spans;
    this.rowOf = new Map(numbers.map((number, row) => [number, row]));
    this.byRow = numbers.map(() => []);
    for (let span = 0; span < spans.count; span++) this.byRow[this.rowOf.get(spans.lane[span])].push(span);
    for (const lane of this.byRow) lane.sort((a, b) => spans.start[a] - spans.start[b]);
  }

  /** Returns the index, within a lane, of the first span that finishes after `time`. */
  firstAfter(row, time) {
    const { start, duration } = this.spans;
    const lane = this.byRow[row];
    let low = 0, high = lane.length;
    while (low < high) {
      const middle = (low + high) >> 1, span = lane[middle];
      if (start[span] + duration[span] > time) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /**
   * Fills `pixels` with the ranks of a lane's spans. If spans share a pixel, the highest rank wins, so that successes never hide a failure.
   * Spans are separated by `gap` pixels, and spans at least `longFrom` pixels wide are added to `long`. If `isShared(span, left, length)`
   * returns true, the span is skipped and the caller draws it.
   */
  paint(row, view, pixels, rankOf, { gap = 1, longFrom = Infinity, long = [], isShared = () => false } = {}) {
    const { start, duration, outcome } = this.spans;
    const scale = pixels.length / (view.to - view.from);
    const lane = this.byRow[row];
    for (let place = this.firstAfter(row, view.from - 2 / scale); place < lane.length; place++) {
      const span = lane[place];
      const left = (start[span] - view.from) * scale, length = duration[span] * scale;
      if (left >= pixels.length) break;
      if (isShared(span, left, length)) continue;
      const first = Math.floor(left);
      const minWidth = outcome[span] === FAILED ? 2 * gap : 1;
      const last = length > 4 * gap ? Math.floor(left + length) - gap : Math.ceil(left + length);
      const stop = Math.min(pixels.length, Math.max(last, first + minWidth));
      const rank = rankOf(span);
      for (let x = Math.max(0, first); x < stop; x++) {
        if (pixels[x] < rank) pixels[x] = rank;
      }
      if (length >= longFrom) long.push(span);
    }
  }

  /** Returns the span closest to `time` within the tolerance `near`, or -1. Failures take precedence, as they do in drawing. */
  pick(row, time, near) {
    const { start, duration, outcome } = this.spans;
    const lane = this.byRow[row];
    let best = -1, minDistance = Infinity;
    for (let place = this.firstAfter(row, time - near - 1); place < lane.length; place++) {
      const span = lane[place];
      if (start[span] > time + near) break;
      const away = Math.max(0, start[span] - time, time - start[span] - duration[span]);
      const distance = outcome[span] === FAILED ? away - 2 * near : away;
      if (away <= near && distance < minDistance) {
        best = span;
        minDistance = distance;
      }
    }
    return best;
  }
}
