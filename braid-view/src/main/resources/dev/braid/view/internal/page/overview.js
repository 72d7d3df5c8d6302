// The overview strip above the timeline, which shows the whole run and highlights the visible range.

import { byId } from './dom.js';
import { box, prepare } from './canvas.js';

const HEIGHT = 48;
const GROUND = 40;  // the y coordinate of the curves' baseline; failures are marked below it
const EDGE = 6;  // the distance in pixels within which a pointer can grab an edge of the visible range

export class Overview {
  #canvas = byId('overview');
  #view;
  #drag = null;  // the handler of the current drag, which receives the time under the pointer
  #pressedAt = 0;

  /** `changed` is called when the user has moved the view. */
  constructor(changed) {
    this.#canvas.addEventListener('pointerdown', event => {
      this.#canvas.setPointerCapture(event.pointerId);
      this.#pressedAt = event.offsetX;
      this.#drag = this.#dragFrom(event.offsetX);
    });
    this.#canvas.addEventListener('pointermove', event => {
      if (!this.#drag || Math.abs(event.offsetX - this.#pressedAt) < 3) return;
      this.#drag(this.#timeAt(event.offsetX));
      changed();
    });
    this.#canvas.addEventListener('lostpointercapture', () => {
      this.#drag = null;
    });
  }

  /** Returns the handler for a drag that starts at `x`. The drag resizes the visible range, moves it, or selects a new range. */
  #dragFrom(x) {
    const view = this.#view, { from, to } = view;
    const begin = this.#timeAt(x);
    const isNear = time => Math.abs(this.#xOf(time) - x) < EDGE;
    const rangeFrom = fixed => time => view.show(Math.min(fixed, time), Math.max(fixed, time));
    if (view.whole || begin < from || begin > to) return rangeFrom(begin);
    if (isNear(from)) return rangeFrom(to);
    if (isNear(to)) return rangeFrom(from);
    return time => view.show(from + time - begin, to + time - begin);
  }

  #xOf(time) {
    const { begin, end } = this.#view;
    return (time - begin) / (end - begin) * this.#canvas.clientWidth;
  }

  #timeAt(x) {
    const { begin, end } = this.#view;
    return begin + x / this.#canvas.clientWidth * (end - begin);
  }

  draw(view, series, color) {
    this.#view = view;
    const pen = prepare(this.#canvas, HEIGHT);
    this.#drawSeries(pen, series, color);
    if (!view.whole) this.#drawWindow(pen, color);
  }

  #drawSeries(pen, { running, ended, failedShare }, color) {
    const step = this.#canvas.clientWidth / running.length;
    const maxRunning = Math.max(...running), maxEnded = Math.max(...ended);
    // If failures are widespread, scale their marks, because full-height marks would merge into a solid band.
    const isEverywhere = failedShare.filter(Boolean).length > running.length / 4;
    running.forEach((value, part) => {
      const left = Math.floor(part * step);
      const width = Math.max(2, Math.ceil((part + 1) * step) - left);
      box(pen, color.area, left, GROUND, width, -36 * value / maxRunning);
      if (failedShare[part]) box(pen, color.failed, left, GROUND + 2, width, isEverywhere ? 1 + Math.round(5 * failedShare[part]) : 6);
    });
    pen.strokeStyle = color.link;
    pen.beginPath();
    ended.forEach((value, part) => pen.lineTo((part + 0.5) * step, GROUND - 1 - 34 * value / maxEnded));
    pen.stroke();
  }

  #drawWindow(pen, color) {
    const width = this.#canvas.clientWidth;
    const left = this.#xOf(this.#view.from);
    const right = Math.max(left + 4, this.#xOf(this.#view.to));
    box(pen, color.veil, 0, 0, left, HEIGHT);
    box(pen, color.veil, right, 0, width, HEIGHT);
    box(pen, color.ink, left, 0, 2, HEIGHT);
    box(pen, color.ink, right - 2, 0, 2, HEIGHT);
  }
}
