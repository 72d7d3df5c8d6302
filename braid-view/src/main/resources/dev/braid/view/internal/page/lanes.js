// Where tasks stand on the timeline: which time is visible, which task a pixel shows.

import { FAILED } from './run.js';

const SHORTEST = 10;  // microseconds that the view shows at least

/** The visible part of a run's time. */
export class View {
  begin;  // of the run
  end;
  from;  // of the visible part
  to;
  follows = false;  // the end of a run in progress, until the user zooms or pans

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

  /** Shows `factor` times as much time; `at` keeps its place. */
  zoom(factor, at = (this.from + this.to) / 2) {
    const possible = Math.max(factor, SHORTEST / (this.to - this.from));
    this.show(at - (at - this.from) * possible, at + (this.to - at) * possible);
  }

  /** Moves by a part of what is visible. */
  pan(part) {
    const time = part * (this.to - this.from);
    this.show(this.from + time, this.to + time);
  }
}

/** The numbers of all lanes that have spans, ascending. */
export function laneNumbers(...all) {
  const numbers = new Set();
  for (const { lane, count } of all) {
    for (let span = 0; span < count; span++) numbers.add(lane[span]);
  }
  return [...numbers].sort((a, b) => a - b);
}

/** Spans by lane, in the order of their start. Those of one lane do not overlap. */
export class Lanes {
  spans;
  rowOf;  // number of a lane to its place in the picture, by which the methods know it
  byRow;  // the spans of each lane

  constructor(spans, numbers) {
    this.spans = spans;
    this.rowOf = new Map(numbers.map((number, row) => [number, row]));
    this.byRow = numbers.map(() => []);
    for (let span = 0; span < spans.count; span++) this.byRow[this.rowOf.get(spans.lane[span])].push(span);
    for (const lane of this.byRow) lane.sort((a, b) => spans.start[a] - spans.start[b]);
  }

  /** The place in its lane of the first span that ends after a time. */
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
   * Writes what each pixel of a lane shows. Where spans share a pixel, the highest rank wins, so that no failure disappears
   * between successes. The gap between spans is `gap` pixels wide. Spans at least `longFrom` pixels long are added to `long`. A span for
   * which `isShared(span, left, length)` is true is left to the caller.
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
      const least = outcome[span] === FAILED ? 2 * gap : 1;
      const last = length > 4 * gap ? Math.floor(left + length) - gap : Math.ceil(left + length);
      const stop = Math.min(pixels.length, Math.max(last, first + least));
      const rank = rankOf(span);
      for (let x = Math.max(0, first); x < stop; x++) {
        if (pixels[x] < rank) pixels[x] = rank;
      }
      if (length >= longFrom) long.push(span);
    }
  }

  /** The span at a time, or the nearest at most `near` away; failures first, as in the picture. -1 for none. */
  pick(row, time, near) {
    const { start, duration, outcome } = this.spans;
    const lane = this.byRow[row];
    let best = -1, least = Infinity;
    for (let place = this.firstAfter(row, time - near - 1); place < lane.length; place++) {
      const span = lane[place];
      if (start[span] > time + near) break;
      const away = Math.max(0, start[span] - time, time - start[span] - duration[span]);
      const distance = outcome[span] === FAILED ? away - 2 * near : away;
      if (away <= near && distance < least) {
        best = span;
        least = distance;
      }
    }
    return best;
  }
}
