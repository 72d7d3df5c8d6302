/**
 * The pipeline runtime: the building blocks of stages, sources and sinks. A run uses these building blocks in the following order:
 *
 * <ol>
 * <li>A {@link dev.braid.pipeline.internal.graph.Stage} describes one stage and refers to its inputs. Nothing runs yet.
 * <li>A sink creates a {@link dev.braid.pipeline.internal.graph.PipelineRun}, which opens the last stage, and through it all stages
 *     upstream. An {@link dev.braid.pipeline.internal.graph.OpeningContext} tells each stage about the run and about what comes downstream.
 * <li>An opened stage is a {@link dev.braid.pipeline.internal.graph.Pull}: the sink's loop pulls from the last stage, which pulls from its
 *     inputs. A {@code Pull} returns elements, as well as {@link dev.braid.pipeline.internal.graph.Signal}s for the end of the stream and
 *     for failed elements.
 * <li>Stages that one thread pulls in a single loop form a {@link dev.braid.pipeline.internal.graph.Segment}. Between two segments is a
 *     {@link dev.braid.pipeline.internal.graph.Lane}, a bounded buffer; a {@link dev.braid.pipeline.internal.graph.LaneMerger} runs the
 *     tasks that fill lanes, and merges the contents of those lanes. Threads wait for one another at a
 *     {@link dev.braid.pipeline.internal.graph.Gate}.
 * <li>Under {@code forEachOnCaller}, a {@code CallerFeed} moves a segment that reads an iterator to the calling thread.
 * <li>A {@link dev.braid.pipeline.internal.graph.SplitterStage} splits a stream into branches. Where the branches meet again, segments may
 *     wait for one another forever; the {@code DeadlockDetector} detects this and fails the run.
 * <li>Results that have a discard handler travel as {@code TrackedElement}s. Every stage and sink reports what it does with its elements to
 *     {@link dev.braid.pipeline.internal.graph.Ownership}, so that each result is either received or discarded.
 * <li>At the end a {@link dev.braid.pipeline.internal.graph.PipelineCloser} closes all stages and collects what they throw.
 * </ol>
 *
 * <p>Pipelines are pull-based because pushing would need a demand protocol in every stage, whereas pulling gives backpressure, early
 * termination, {@code zip} and {@code concat} for free. A stage produces its next element on the thread that asks for it. A stage that
 * needs more threads opens a run nested in the reading task, and so reuses joining, cancellation, deadlines and failure handling. The
 * reader of a parallel stage never runs that stage's tasks: any task might block, and then nobody would be reading.
 */
@NullMarked
package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.NullMarked;
