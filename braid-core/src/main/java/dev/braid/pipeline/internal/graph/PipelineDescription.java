package dev.braid.pipeline.internal.graph;

import dev.braid.FanOut;
import java.util.function.Consumer;

/**
 * The description of a whole pipeline.
 *
 * @param policy the policy under which the pipeline runs
 * @param watcher receives each run before that run starts
 * @param last the last stage, from which all other stages are reachable
 */
public record PipelineDescription(FanOut policy, Consumer<PipelineRun> watcher, Stage last) {}
