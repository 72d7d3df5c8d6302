/**
 * Runs whose results are read while tasks run: the form {@code stream} ({@link dev.braid.internal.stream.StreamRun}), and the runs that
 * execute a pipeline, which {@link dev.braid.internal.stream.PipelineRuns} creates.
 *
 * <p>{@code StreamForm} and {@code ResultSpliterator} make the stream, which {@code LostRunLog} reports if it is lost. {@code ParallelRun}
 * is the run of a parallel stage ({@code ParallelStageSpec}, {@code ParallelFanIn}), {@code GroupRun} one of tasks that add others; both
 * are a {@code NestedRun}. Results wait in a {@code ResultBuffer}, which {@code StreamFanIn} and {@code ParallelFanIn} fill; a {@code
 * ResultSource} gives them to the reader, whose kind a {@code ReaderForm} describes.
 */
@NullMarked
package dev.braid.internal.stream;

import org.jspecify.annotations.NullMarked;
