// Handles keyboard, mouse wheel and pointer input on the timeline.

import { hideTip, showTip } from './tip.js';

const ARROWS = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
const ZOOMS = { '+': 1 / 2, '=': 1 / 2, '-': 2 };
const STILL = 4;  // a pointer that moves this many pixels is dragging rather than clicking

/** Attaches the timeline's input handlers to a canvas. `select` receives the selected task's row, or -1 to clear the selection. */
export function listen(canvas, timeline, select) {
  canvas.addEventListener('keydown', event => {
    if (event.ctrlKey || event.metaKey || event.altKey || !pressKey(event, timeline, select)) return;
    event.preventDefault();
    timeline.redraw();
  });
  canvas.addEventListener('blur', () => {
    timeline.current = -1;
    timeline.redraw();
  });
  canvas.addEventListener('wheel', event => {
    if (!turnWheel(event, timeline, document.activeElement === canvas)) return;
    event.preventDefault();
    hideTip();
    timeline.redraw();
  }, { passive: false });
  listenToPointers(canvas, timeline, select);
}

/** Handles a key press and returns whether the timeline consumed it. */
function pressKey({ key, shiftKey }, timeline, select) {
  if (key in ARROWS) {
    const [along, across] = ARROWS[key];
    if (shiftKey) timeline.pan(-along * timeline.width / 5, -across * 40);
    else timeline.step(along, across);
  } else if (key in ZOOMS) {
    timeline.view.zoom(ZOOMS[key]);
  } else if (key === '0') {
    timeline.view.fit();
  } else if (key === 'Enter') {
    select(timeline.current);
  } else if (key === 'Escape') {
    select(-1);
  } else {
    return false;
  }
  return true;
}

/** Handles a wheel event and returns whether the timeline consumed it. Plain scrolling zooms only if the timeline has focus. */
function turnWheel({ deltaX, deltaY, shiftKey, ctrlKey, metaKey, offsetX }, timeline, hasFocus) {
  if (shiftKey || Math.abs(deltaX) > Math.abs(deltaY)) {
    timeline.pan(-(deltaX || deltaY), 0);
    return true;
  }
  if (!ctrlKey && !metaKey && !hasFocus) return false;
  const speed = Math.abs(deltaY) < 40 ? 0.01 : 0.002;  // touchpads send smaller deltas than mouse wheels
  timeline.view.zoom(Math.exp(deltaY * speed), timeline.timeAt(offsetX));
  return true;
}

/** Handles mouse and touch input: dragging pans, Shift-dragging selects a range, and pinching zooms. */
function listenToPointers(canvas, timeline, select) {
  const held = new Map();  // the last handled position of each pressed pointer, keyed by pointer ID
  let moved = 0;
  canvas.addEventListener('pointerdown', event => {
    if (event.button) return;
    canvas.setPointerCapture(event.pointerId);
    moved = held.size ? STILL : 0;  // a second finger never counts as a click
    held.set(event.pointerId, { x: event.offsetX, y: event.offsetY });
    if (event.shiftKey) timeline.range = [event.offsetX, event.offsetX];
  });
  canvas.addEventListener('pointermove', ({ pointerId, offsetX: x, offsetY: y }) => {
    const last = held.get(pointerId);
    if (!last) {
      showTip(timeline, x, y);
      return;
    }
    moved += Math.abs(x - last.x) + Math.abs(y - last.y);
    if (moved < STILL) return;
    held.set(pointerId, { x, y });
    const other = [...held.keys()].find(id => id !== pointerId);
    if (timeline.range) timeline.range[1] = x;
    else if (other === undefined) timeline.pan(x - last.x, y - last.y);
    else pinch(timeline, held.get(other).x, last, { x, y });
    hideTip();
    timeline.redraw();
  });
  canvas.addEventListener('pointerup', ({ pointerId, offsetX: x, offsetY: y }) => {
    if (held.has(pointerId) && moved < STILL) select(timeline.pick(timeline.lanes, x, y));
    else if (timeline.range) timeline.view.show(...timeline.range.map(end => timeline.timeAt(end)).sort((a, b) => a - b));
  });
  canvas.addEventListener('lostpointercapture', event => {
    held.delete(event.pointerId);
    timeline.range = null;
    timeline.redraw();
  });
  canvas.addEventListener('pointerleave', hideTip);
}

/** Handles one finger's movement in a pinch. Zooms around the other finger, and scrolls the lanes with the fingers' midpoint. */
function pinch(timeline, fixed, from, to) {
  // Enforce a minimum distance, because vertically aligned fingers would zoom infinitely.
  const distance = point => Math.max(20, Math.abs(point.x - fixed));
  timeline.view.zoom(distance(from) / distance(to), timeline.timeAt(fixed));
  timeline.scroll -= (to.y - from.y) / 2;
}
