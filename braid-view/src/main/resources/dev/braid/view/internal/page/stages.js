// Analyzes how the parallel stages of a pipeline spend their time, and finds the bottleneck.

import { sum } from './statistics.js';
import { totalsOf } from './summary.js';

/**
 * Returns the pipelines in `runs`, longest-running first. Each is an array of stages { name, run, working, window, input, output }, where
 * the last four are fractions of time that add up to 1. Pipelines with the same stage names are combined, and `run` comes from the first of
 * them.
 */
export function pipelinesOf(runs) {
  const byId = collect(runs.filter(run => run.stage).sort((a, b) => a.called - b.called), run => run.stage.pipeline);
  const alike = collect(byId, stages => JSON.stringify(stages.map(run => run.name)));
  const length = pipelines => sum(pipelines.map(([first]) => first.length));
  return alike.sort((a, b) => length(b) - length(a)).map(pipelines => pipelines[0].map((run, place, all) => ({
    name: all.some(other => other !== run && other.name === run.name) ? `${run.name} ${place + 1}` : run.name,
    run,
    ...sharesOf(pipelines.map(stages => stages[place]), sum(pipelines.map(stages => totalsOf(stages).length))),
  })));
}

function collect(items, keyOf) {
  const lists = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (!lists.has(key)) lists.set(key, []);
    lists.get(key).push(item);
  }
  return [...lists.values()];
}

/**
 * Splits the pipeline's `time` into the fractions that a stage spent working and waiting. Waits are weighted by how idle the stage's lanes
 * were. Simultaneous waits for input and output are divided between the two. The time after the stage has finished counts as waiting for
 * output. The wait for a full window is capped at the remaining idle time.
 */
function sharesOf(runs, time) {
  const total = field => sum(runs.map(field));
  const own = total(run => run.length), input = total(run => run.stage.input), output = total(run => run.stage.output);
  const idle = Math.max(0, 1 - total(busyTime) / Math.max(1, total(run => run.length * lanesOf(run))));
  const scale = idle * own / Math.max(1, own, input + output), whole = Math.max(1, time);
  const window = Math.max(0, Math.min(total(run => run.stage.window), idle * own - scale * (input + output)));
  return {
    working: (own - window - scale * (input + output)) / whole,
    window: window / whole,
    input: scale * input / whole,
    output: (scale * output + time - own) / whole,
  };
}

function busyTime({ tasks, blockCounts }) {
  return sum(tasks.duration.subarray(0, tasks.count)) + sum(blockCounts.map(([, , , busy]) => busy));
}

function lanesOf({ limit, tasks }) {
  return limit ?? 1 + tasks.lane.reduce((maxLane, lane) => Math.max(maxLane, lane), 0);
}

/**
 * Returns a pipeline's bottleneck: { stage } for a busy stage, { stalled } for a stage that is blocked on its window, or { before } or
 * { after } if the bottleneck is upstream or downstream of a stage. Returns undefined if the stages are balanced.
 */
export function bottleneckOf(stages) {
  const load = stage => stage.working + stage.window;
  const stalled = stages.reduce((worst, stage) => stage.window > worst.window ? stage : worst);
  if (stalled.window >= 0.25) return { stalled };
  const busiest = stages.reduce((worst, stage) => load(stage) > load(worst) ? stage : worst);
  if (load(busiest) >= 0.7) return stages.some(stage => load(stage) < load(busiest) - 0.25) ? { stage: busiest } : undefined;
  const blocked = stages.findLast(stage => stage.output > stage.input);
  return blocked ? { after: blocked } : { before: stages[0] };
}
