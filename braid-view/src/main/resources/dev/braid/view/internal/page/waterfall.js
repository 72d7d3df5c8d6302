// Draws the timeline, with one row per lane and one bar per task.

import { duration, instant, middle, ticks, visible } from './text.js';
import { View, Lanes, laneNumbers } from './lanes.js';
import { series } from './statistics.js';
import { byId } from './dom.js';
import { box, colors, prepare } from './canvas.js';
import { LaneImage } from './laneimage.js';
import { Overview } from './overview.js';
import { listen } from './gestures.js';

const PARTS = 80;  // the number of time intervals in the overview and the charts

export class Waterfall {
  run;
  view;
  numbers = [];  // the numbers of the nonempty lanes
  lanes;
  blocks;
  series;
  matches;  // a search match flag for each task row, or undefined if no search is active
  selected = -1;  // the row of the task shown in the detail panel
  current = -1;  // the row of the task that has keyboard focus
  range = null;  // [from, to] in pixels while the user is selecting a range to zoom to

  // The layout dimensions, in CSS pixels.
  top = 22;  // the height of the time axis above the lanes
  width = 0;
  height = 0;  // the total height of the visible lanes
  rowHeight = 0;
  scroll = 0;  // the vertical scroll offset of the lanes

  #canvas = byId('waterfall');
  #image = new LaneImage();
  #overview = new Overview(() => this.redraw());
  #frame = 0;
  #onDrawn;

  /** `select` receives the row of the task that the user selects, or -1 if the selection is cleared. */
  constructor(select, onDrawn) {
    this.#onDrawn = onDrawn;
    listen(this.#canvas, this, select);
    new ResizeObserver(() => this.redraw()).observe(this.#canvas.parentElement);
  }

  show(run, live) {
    if (run.id !== this.run?.id) {
      this.view = new View(run.began, run.now);
      this.view.follows = live && !run.ended;
    }
    // A summary line also replaces the Run object, and renumbers its rows.
    if (run !== this.run) {
      this.selected = -1;
      this.current = -1;
    }
    this.run = run;
    this.numbers = laneNumbers(run.tasks, run.blocks);
    this.lanes = new Lanes(run.tasks, this.numbers);
    this.blocks = new Lanes(run.blocks, this.numbers);
    this.series = series(run, PARTS);
    this.view.resize(run.began, run.now);
    this.redraw();
  }

  /** Schedules a redraw for the next animation frame. Repeated calls are coalesced. */
  redraw() {
    this.#frame ||= requestAnimationFrame(() => this.draw());
  }

  draw() {
    this.#frame = 0;
    if (!this.run || !this.#canvas.clientWidth) return;
    this.#layOut();
    const pen = prepare(this.#canvas, this.top + this.height);
    const color = colors();
    const { run, view } = this;
    const axis = ticks(view.from - run.began, view.to - run.began, this.width / 90);
    const long = this.#image.draw(pen, this, color, axis.at.map(time => this.xOf(run.began + time)));
    pen.textBaseline = 'middle';
    this.#drawLong(pen, color, long);
    this.#drawFrame(pen, color, this.current, 1);
    this.#drawFrame(pen, color, this.selected, 2);
    this.#drawScrollbar(pen, color);
    this.#drawAxis(pen, color, axis);
    if (this.range) box(pen, color.shade, this.range[0], 0, this.range[1] - this.range[0], this.top + this.height);
    this.#overview.draw(view, this.series, color);
    byId('follow').setAttribute('aria-pressed', view.follows);
    this.#onDrawn();
  }

  #layOut() {
    const maxHeight = Math.floor(Math.max(200, Math.min(900, innerHeight * 0.45)));
    const lanes = Math.max(1, this.numbers.length);
    this.rowHeight = Math.min(24, Math.max(3, Math.floor(maxHeight / lanes)));
    this.height = Math.min(lanes * this.rowHeight, maxHeight);
    this.scroll = Math.min(Math.max(0, this.scroll), lanes * this.rowHeight - this.height);
    this.width = this.#canvas.clientWidth;
  }

  /** Draws the attempts or the name of each task whose bar is wide enough. */
  #drawLong(pen, color, rows) {
    const size = Math.min(11, this.rowHeight - 5);
    pen.font = `${size}px ui-monospace, monospace`;
    const letter = pen.measureText('0').width;
    for (const row of rows) {
      if (this.matches && !this.matches[row]) continue;
      const task = this.run.task(row);
      if (task.attempts.length) this.#drawAttempts(pen, color, task);
      else if (size >= 8) this.#drawName(pen, color, task, letter);
    }
  }

  #drawName(pen, color, { row, name, outcome }, letter) {
    const { x, y, width } = this.boxOf(row);
    const left = Math.max(0, x), right = Math.min(this.width, x + width);
    const room = Math.floor((right - left - 8) / letter);
    const text = visible(name).replace(/^https?:\/\//, '');
    if (room < Math.min(9, text.length)) return;
    const shown = middle(text, room);
    if (outcome === 'cancelled') box(pen, color.ground, left + 2, y, shown.length * letter + 4, this.rowHeight - 1);
    pen.fillStyle = color[`${outcome}-ink`] || color.ink;
    pen.fillText(shown, left + 4, y + this.rowHeight / 2);
  }

  /** Draws a task's attempts, with gaps for backoff. Hedges use the lower half of the bar, and failed or cancelled ones are hollow. */
  #drawAttempts(pen, color, { row, attempts }) {
    const { x, y, width } = this.boxOf(row);
    const height = this.rowHeight - 3, half = height / 2;
    const isHedged = attempts.some(attempt => attempt.isHedge);
    box(pen, color.ground, x, y, width, height + 2);
    box(pen, color.muted, x, y + half + 1, width - 1, 1);
    for (const { start, duration: length, outcome, isHedge } of attempts) {
      const isSolid = outcome === 'succeeded' || outcome === 'running';
      const left = this.xOf(start), wide = Math.max(2, this.xOf(start + length) - 1 - left);
      const tall = isHedged || !isSolid ? half : height;
      const upper = isHedged ? y + 1 : y + 1 + (height - tall) / 2;
      const top = isHedge ? upper + half : upper;
      box(pen, color[outcome], left, top, wide, tall);
      if (!isSolid && wide > 4) box(pen, color.area, left + 1.5, top + 1.5, wide - 3, tall - 3);
    }
  }

  #drawFrame(pen, color, row, lineWidth) {
    if (row < 0) return;
    const { x, y, width } = this.boxOf(row);
    pen.strokeStyle = color.ink;
    pen.lineWidth = lineWidth;
    pen.strokeRect(x - 1.5, y - 0.5, Math.max(3, width + 2), this.rowHeight);
    if (width < 6) box(pen, color.ink, x, this.top, 1, y - this.top);  // a vertical line points to a task that is too short to see
  }

  #drawScrollbar(pen, color) {
    const part = this.height / (this.rowHeight * Math.max(1, this.numbers.length));
    if (part < 1) box(pen, color.ink, this.width - 3, this.top + this.scroll * part, 3, this.height * part);
  }

  #drawAxis(pen, color, { at, step }) {
    pen.clearRect(0, 0, this.width, this.top);  // erase any selection outline that has scrolled into the axis area
    pen.font = '11px system-ui';
    pen.fillStyle = color.muted;
    for (const time of at) {
      const text = instant(time, step);
      const { width } = pen.measureText(text);
      const left = this.xOf(this.run.began + time) - width / 2;
      pen.fillText(text, Math.min(Math.max(0, left), this.width - width), this.top / 2 - 1);
    }
  }

  xOf(time) {
    return (time - this.view.from) / (this.view.to - this.view.from) * this.width;
  }

  timeAt(x) {
    return this.view.from + x / this.width * (this.view.to - this.view.from);
  }

  /** Returns the position and width of a task's bar, even if the bar is outside the visible area. */
  boxOf(row) {
    const { start, duration: length, lane } = this.run.tasks;
    const x = this.xOf(start[row]);
    return {
      x,
      y: this.top + this.lanes.rowOf.get(lane[row]) * this.rowHeight - this.scroll,
      width: this.xOf(start[row] + length[row]) - x,
    };
  }

  /** Returns the span within two pixels of a point, or -1. `lanes` holds either the tasks or the blocks. */
  pick(lanes, x, y) {
    const lane = Math.floor((y - this.top + this.scroll) / this.rowHeight);
    if (y < this.top || lane >= this.numbers.length) return -1;
    return lanes.pick(lane, this.timeAt(x), this.timeAt(2) - this.view.from);
  }

  /** Pans, zooms or scrolls as needed to bring a task into view. */
  reveal(row) {
    this.#layOut();
    const { x, y, width } = this.boxOf(row);
    if (width > this.width) this.zoomTo(row);
    else if (x + width < 0 || x > this.width) this.view.pan((x + width / 2) / this.width - 0.5);
    if (y < this.top || y + this.rowHeight > this.top + this.height) this.scroll += y - this.top - this.height / 2;
    this.redraw();
  }

  zoomTo(row) {
    const { start, duration: length } = this.run.task(row);
    this.view.show(start - length, start + 2 * length);
  }

  pan(x, y) {
    this.view.pan(-x / this.width);
    this.scroll -= y;
  }

  /** Moves keyboard focus to an adjacent task in the same lane (`along`), or to a concurrent task in an adjacent lane (`across`). */
  step(along, across) {
    this.current = this.#neighbor(this.current < 0 ? this.selected : this.current, along, across);
    if (this.current < 0) return;
    const task = this.run.task(this.current);
    this.reveal(this.current);
    byId('spoken').textContent = visible(`${task.name}, ${task.outcomeText}, ${duration(task.duration)}, lane ${task.lane}`);
  }

  #neighbor(task, along, across) {
    const { lanes, run } = this;
    const isFirst = task < 0;
    const row = isFirst ? 0 : lanes.rowOf.get(run.tasks.lane[task]) + across;
    const lane = lanes.byRow[row];
    if (!lane?.length) return task;
    const time = isFirst ? this.view.from : run.tasks.start[task];
    const place = isFirst || across ? lanes.firstAfter(row, time) : lane.indexOf(task) + along;
    return lane[Math.min(lane.length - 1, Math.max(0, place))];
  }
}
