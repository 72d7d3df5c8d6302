/**
 * Contains the runs whose results are read while tasks are still running: the {@code stream} form
 * ({@link dev.braid.internal.stream.StreamRun}), and the runs that execute a pipeline (created by
 * {@link dev.braid.internal.stream.PipelineRuns}).
 *
 * <p>{@code StreamForm} and {@code ResultSpliterator} create the stream, and {@code LeakedReaderLog} reports abandoned streams.
 * {@code ParallelRun} is the run of a parallel stage, which a {@code StageInput}, a {@code StageOutput} and a {@code StageMonitoring}
 * describe. {@code GroupRun} runs tasks that may add more tasks; both extend {@code NestedRun}. Results wait in a {@code BufferingFanIn},
 * which {@code StreamFanIn} and {@code ParallelFanIn} extend. A {@code ResultSource} delivers the results to the reader, and a
 * {@code ReaderKind} describes the kind of reader.
 */
@NullMarked
package dev.braid.internal.stream;

import org.jspecify.annotations.NullMarked;
