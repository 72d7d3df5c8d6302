// The strip above the timeline: the whole run, and which part of it is visible.

import { byId } from './dom.js';
import { box, prepare } from './canvas.js';

const HEIGHT = 48;
const GROUND = 40;  // on which the curves stand; failures are marked below
const EDGE = 6;  // how near a pointer must be to an edge of the window to move it

export class Overview {
  #canvas = byId('overview');
  #view;
  #drag = null;  // moves the view to a time while a pointer is down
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

  /** Drags an edge of the window, or all of it, or a new one. */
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

  draw(view, series, colour) {
    this.#view = view;
    const pen = prepare(this.#canvas, HEIGHT);
    this.#drawSeries(pen, series, colour);
    if (!view.whole) this.#drawWindow(pen, colour);
  }

  #drawSeries(pen, { running, ended, failedShare }, colour) {
    const step = this.#canvas.clientWidth / running.length;
    const mostRunning = Math.max(...running), mostEnded = Math.max(...ended);
    const isEverywhere = failedShare.filter(Boolean).length > running.length / 4;  // then marks of full height would make a band
    running.forEach((value, part) => {
      const left = Math.floor(part * step);
      const width = Math.max(2, Math.ceil((part + 1) * step) - left);
      box(pen, colour.area, left, GROUND, width, -36 * value / mostRunning);
      if (failedShare[part]) box(pen, colour.failed, left, GROUND + 2, width, isEverywhere ? 1 + Math.round(5 * failedShare[part]) : 6);
    });
    pen.strokeStyle = colour.link;
    pen.beginPath();
    ended.forEach((value, part) => pen.lineTo((part + 0.5) * step, GROUND - 1 - 34 * value / mostEnded));
    pen.stroke();
  }

  #drawWindow(pen, colour) {
    const width = this.#canvas.clientWidth;
    const left = this.#xOf(this.#view.from);
    const right = Math.max(left + 4, this.#xOf(this.#view.to));
    box(pen, colour.veil, 0, 0, left, HEIGHT);
    box(pen, colour.veil, right, 0, width, HEIGHT);
    box(pen, colour.ink, left, 0, 2, HEIGHT);
    box(pen, colour.ink, right - 2, 0, 2, HEIGHT);
  }
}
