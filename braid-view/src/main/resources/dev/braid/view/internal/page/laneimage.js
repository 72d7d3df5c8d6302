// Draws the timeline's bars directly into a pixel buffer, because drawing 100,000 rectangles would be too slow.

import { FAILED, OUTCOMES } from './run.js';

// If several tasks share a pixel, the highest rank wins. Tasks that are dimmed by a search rank below all others.
const RANKS = { succeeded: 1, running: 2, cancelled: 3, failed: 4 };
const BLOCK = 5;  // the rank of a block of merged tasks, which is drawn behind individual tasks
const CLEAR = 5;  // added to the rank of a task that is not dimmed
// Very short failures are widened to stay visible, unless they would then cover more than this fraction of the image.
const MAX_ENLARGED_SHARE = 0.02;

const RANK_OF_OUTCOME = OUTCOMES.map(name => RANKS[name]);

export class LaneImage {
  #image;
  #pixels;  // the image data, with one 32-bit number per pixel
  #palette = new Uint32Array(2 * CLEAR);  // the pixel color for each rank

  /**
   * Draws the timeline's lanes at the bottom of the canvas, over vertical grid lines at the x coordinates in `grid`. Returns the rows of
   * the tasks whose bars are wide enough for a label.
   */
  draw(pen, timeline, color, grid) {
    const { view, lanes, blocks, numbers, rowHeight, scroll, matches } = timeline;
    const { outcome } = timeline.run.tasks;
    const density = pen.canvas.width / timeline.width;
    const width = pen.canvas.width, height = pen.canvas.height - Math.round(timeline.top * density);
    this.#resize(pen, width, height);
    this.#mixColors(color);

    const rankOf = row => RANK_OF_OUTCOME[outcome[row]] + (matches && !matches[row] ? 0 : CLEAR);
    const rankOfBlock = () => matches ? RANKS.succeeded : BLOCK;
    const long = [];
    const shares = new Float32Array(width);  // the fraction of each pixel column covered by failures that are not widened
    const areMany = 2 * failuresIn(timeline.run, view) > MAX_ENLARGED_SHARE * timeline.width * numbers.length;
    const shareOfTask = (row, left, length) => {
      const isShared = areMany && length < 2 * density && outcome[row] === FAILED && (!matches || matches[row]);
      if (isShared) addShare(shares, left, length, 1);
      return isShared;
    };
    const shareOfBlock = (block, left, length) => {
      const [succeeded, failed, cancelled] = timeline.run.blockCounts[block];
      if (failed) addShare(shares, left, length, failed / (succeeded + failed + cancelled));
      return false;
    };
    const names = { gap: Math.round(density), longFrom: rowHeight < 9 ? Infinity : 12 * density, long, isShared: shareOfTask };
    const topOf = lane => Math.round((lane * rowHeight - scroll) * density);
    const margin = rowHeight < 5 ? 0 : Math.round(rowHeight / 10 * density);

    const ranks = new Uint8Array(width);
    const [empty, body, edge, stripe] = [0, 0, 0, 0].map(() => new Uint32Array(width));
    for (const x of grid) empty[Math.min(width - 1, Math.round(x * density))] = pixelOf(color.line);
    for (let lane = Math.floor(scroll / rowHeight); lane < numbers.length && topOf(lane) < height; lane++) {
      ranks.fill(0);
      shares.fill(0);
      blocks.paint(lane, view, ranks, rankOfBlock, { isShared: shareOfBlock });
      lanes.paint(lane, view, ranks, rankOf, names);
      fillLines({ empty, body, edge, stripe }, ranks, this.#palette);
      const top = topOf(lane), bottom = topOf(lane + 1) - 1;
      for (let y = Math.max(0, top); y <= Math.min(height - 1, bottom); y++) {
        let line = Math.floor((y - top) / density) % 4 > 1 ? stripe : body;
        if (y < top + margin || y >= bottom - margin) line = edge;
        if (y === bottom && rowHeight > 3) line = empty;
        this.#pixels.set(line, y * width);
      }
      this.#drawShares(shares, top, bottom, Math.ceil(density));
    }
    pen.putImageData(this.#image, 0, pen.canvas.height - height);
    return long;
  }

  /** Draws a mark from the top of the lane in each column that has failures. Its height shows their share, but is at least `minHeight`. */
  #drawShares(shares, top, bottom, minHeight) {
    const { width, height } = this.#image, color = this.#palette[RANKS.failed + CLEAR];
    for (let x = 0; x < width; x++) {
      const end = shares[x] && Math.min(height, top + Math.max(minHeight, Math.round(Math.min(1, shares[x]) * (bottom - top))));
      for (let y = Math.max(0, top); y < end; y++) this.#pixels[y * width + x] = color;
    }
  }

  /** Reallocates the image only if its size has changed, because allocation takes milliseconds. */
  #resize(pen, width, height) {
    if (this.#image?.width === width && this.#image.height === height) return;
    this.#image = pen.createImageData(width, height);
    this.#pixels = new Uint32Array(this.#image.data.buffer);
  }

  #mixColors(color) {
    for (const [name, rank] of Object.entries(RANKS)) {
      this.#palette[rank] = pixelOf(color[name], 56);
      this.#palette[rank + CLEAR] = pixelOf(color[name]);
    }
    this.#palette[BLOCK] = pixelOf(color.succeeded);
  }
}

function failuresIn({ tasks: { count, outcome, start } }, { from, to }) {
  let failures = 0;
  for (let row = 0; row < count; row++) {
    if (outcome[row] === FAILED && start[row] >= from && start[row] <= to) failures++;
  }
  return failures;
}

/** Adds `share` to each pixel that a span covers. Partially covered pixels get a proportional amount. */
function addShare(shares, left, length, share) {
  const right = left + Math.max(length, 1e-3);
  for (let x = Math.max(0, Math.floor(left)); x < Math.min(shares.length, right); x++) {
    shares[x] += share * (Math.min(right, x + 1) - Math.max(left, x));
  }
}

/**
 * Fills the three kinds of scanline that make up a lane. `body` shows all tasks. `edge` shows only failures, which makes them taller.
 * `stripe` omits cancelled tasks, which makes them striped.
 */
function fillLines({ empty, body, edge, stripe }, ranks, palette) {
  for (let x = 0; x < ranks.length; x++) {
    const rank = ranks[x], outcome = rank % CLEAR;
    body[x] = rank ? palette[rank] : empty[x];
    edge[x] = outcome === RANKS.failed ? body[x] : empty[x];
    stripe[x] = outcome === RANKS.cancelled ? empty[x] : body[x];
  }
}

/** Converts a color such as #1f5f8f to the 32-bit pixel format of ImageData. */
function pixelOf(color, alpha = 255) {
  const [red, green, blue] = [1, 3, 5].map(place => parseInt(color.slice(place, place + 2), 16));
  return alpha << 24 | blue << 16 | green << 8 | red;
}
