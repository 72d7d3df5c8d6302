// Computes the statistics for the displayed runs, once per refresh.

import { percentiles, slowest, timesOf } from './statistics.js';
import { failureGroups, retryGroups } from './causes.js';
import { groupsOf } from './groups.js';
import { pipelinesOf } from './stages.js';

/** Analyzes a run and its nested runs, or all runs in the log if `run` is undefined. */
export function analyze(log, run) {
  const scope = log.scopeOf(run);
  const working = scope.filter(each => !each.isWrapper);
  const counted = run && !run.isWrapper ? [run] : working;  // the runs that the statistics cover
  const times = timesOf(counted);
  const siblings = run?.stage ? log.inOrder.filter(other => other !== run && other.stage?.pipeline === run.stage.pipeline) : [];
  return {
    log,
    run,
    scope,
    counted,
    pipelineRuns: (run ? [run] : scope).filter(each => each.elements),
    times,
    usual: percentiles(times),
    longest: slowest(counted, 10),
    failures: failureGroups(scope),
    retries: retryGroups(scope),
    groups: groupsOf(counted),
    pipelines: pipelinesOf([...scope, ...siblings]),
  };
}
