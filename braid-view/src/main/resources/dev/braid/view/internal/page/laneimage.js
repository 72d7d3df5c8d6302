// The bars of the timeline, pixel by pixel: 100,000 rectangles would take too long.

import { FAILED, OUTCOMES } from './run.js';

// Where several tasks fall on one pixel, the highest rank is seen. Tasks that a search dims rank below all others.
const RANKS = { succeeded: 1, running: 2, cancelled: 3, failed: 4 };
const BLOCK = 5;  // a block of tasks, below the tasks listed from its time
const CLEAR = 5;  // what is added for a task that is not dimmed
const MOST_ENLARGED = 0.02;  // of the picture: failures that are narrower than a pixel are enlarged until they would fill more

const RANK_OF_OUTCOME = OUTCOMES.map(name => RANKS[name]);

export class LaneImage {
  #image;
  #pixels;  // of the image, as numbers
  #palette = new Uint32Array(2 * CLEAR);  // by rank

  /**
   * Draws the lanes of a timeline at the lower end of the canvas, on vertical lines at the places `grid`. Returns the rows of the
   * tasks that are long enough for a name.
   */
  draw(pen, timeline, colour, grid) {
    const { view, lanes, blocks, numbers, rowHeight, scroll, matches } = timeline;
    const { outcome } = timeline.run.tasks;
    const density = pen.canvas.width / timeline.width;
    const width = pen.canvas.width, height = pen.canvas.height - Math.round(timeline.top * density);
    this.#resize(pen, width, height);
    this.#mixColours(colour);

    const rankOf = row => RANK_OF_OUTCOME[outcome[row]] + (matches && !matches[row] ? 0 : CLEAR);
    const rankOfBlock = () => matches ? RANKS.succeeded : BLOCK;
    const long = [];
    const shares = new Float32Array(width);  // of each pixel of a lane that failures take, if they are not enlarged
    const areMany = 2 * failuresIn(timeline.run, view) > MOST_ENLARGED * timeline.width * numbers.length;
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
    for (const x of grid) empty[Math.min(width - 1, Math.round(x * density))] = pixelOf(colour.line);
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

  /** Fills each column of a lane from its top by the share of its failures, and at least `least` pixels. */
  #drawShares(shares, top, bottom, least) {
    const { width, height } = this.#image, colour = this.#palette[RANKS.failed + CLEAR];
    for (let x = 0; x < width; x++) {
      const end = shares[x] && Math.min(height, top + Math.max(least, Math.round(Math.min(1, shares[x]) * (bottom - top))));
      for (let y = Math.max(0, top); y < end; y++) this.#pixels[y * width + x] = colour;
    }
  }

  /** Keeps the image from one frame to the next, as a new one costs milliseconds. */
  #resize(pen, width, height) {
    if (this.#image?.width === width && this.#image.height === height) return;
    this.#image = pen.createImageData(width, height);
    this.#pixels = new Uint32Array(this.#image.data.buffer);
  }

  #mixColours(colour) {
    for (const [name, rank] of Object.entries(RANKS)) {
      this.#palette[rank] = pixelOf(colour[name], 56);
      this.#palette[rank + CLEAR] = pixelOf(colour[name]);
    }
    this.#palette[BLOCK] = pixelOf(colour.succeeded);
  }
}

function failuresIn({ tasks: { count, outcome, start } }, { from, to }) {
  let failures = 0;
  for (let row = 0; row < count; row++) {
    if (outcome[row] === FAILED && start[row] >= from && start[row] <= to) failures++;
  }
  return failures;
}

/** Adds `share` to the pixels that a span covers, to those at its ends in proportion. */
function addShare(shares, left, length, share) {
  const right = left + Math.max(length, 1e-3);
  for (let x = Math.max(0, Math.floor(left)); x < Math.min(shares.length, right); x++) {
    shares[x] += share * (Math.min(right, x + 1) - Math.max(left, x));
  }
}

/**
 * Writes the different lines of pixels that a lane consists of: its body, its edges, where a failure is taller than its
 * neighbours, and the stripes of a cancelled task.
 */
function fillLines({ empty, body, edge, stripe }, ranks, palette) {
  for (let x = 0; x < ranks.length; x++) {
    const rank = ranks[x], outcome = rank % CLEAR;
    body[x] = rank ? palette[rank] : empty[x];
    edge[x] = outcome === RANKS.failed ? body[x] : empty[x];
    stripe[x] = outcome === RANKS.cancelled ? empty[x] : body[x];
  }
}

/** A colour like #1f5f8f as image data have it. */
function pixelOf(colour, alpha = 255) {
  const [red, green, blue] = [1, 3, 5].map(place => parseInt(colour.slice(place, place + 2), 16));
  return alpha << 24 | blue << 16 | green << 8 | red;
}
