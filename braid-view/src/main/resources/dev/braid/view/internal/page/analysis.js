// All that the page finds out about the runs that it shows, found once for each refresh.

import { percentiles, slowest, timesOf } from './statistics.js';
import { failureGroups, retryGroups } from './causes.js';
import { groupsOf } from './groups.js';
import { pipelinesOf } from './stages.js';

/** Analyses a run with those within it; all runs of the log if `run` is undefined. */
export function analyse(log, run) {
  const scope = log.scopeOf(run);
  const working = scope.filter(each => !each.isWrapper);
  const counted = run && !run.isWrapper ? [run] : working;  // the runs of which the numbers speak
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
