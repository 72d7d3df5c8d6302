// The timeline's tooltip.

import { duration, plural } from './text.js';
import { titleOf } from './causes.js';
import { byId, element, fill, mark } from './dom.js';

export function hideTip() {
  byId('tip').hidden = true;
}

/** Shows a tooltip for the task or block at the given point of the timeline. */
export function showTip(timeline, x, y) {
  const row = timeline.pick(timeline.lanes, x, y), block = timeline.pick(timeline.blocks, x, y);
  const tip = byId('tip');
  tip.hidden = row < 0 && block < 0;
  if (tip.hidden) return;
  if (row < 0) fill(tip, describeBlock(timeline.run, block));
  else fill(tip, describeTask(timeline.run.task(row)));
  tip.style.left = `${Math.max(0, Math.min(x + 12, timeline.width - tip.offsetWidth))}px`;
  tip.style.top = `${byId('waterfall').offsetTop + y + 18}px`;
}

function describeBlock(run, block) {
  const [succeeded, failed, cancelled] = run.blockCounts[block];
  const failures = failed ? `; ${failed} failed` : '';
  return `${plural(succeeded + failed + cancelled, 'task')} in ${duration(run.blocks.duration[block])}, not recorded individually${failures}`;
}

function describeTask({ name, outcome, outcomeText, duration: took, isEarlier, cause, message }) {
  return [
    element('strong', {}, name),
    element('p', {}, mark(outcome, outcomeText), isEarlier ? '' : ` ${duration(took)}`),
    cause && titleOf(cause.kind, message).title.slice(0, 300),
  ];
}
