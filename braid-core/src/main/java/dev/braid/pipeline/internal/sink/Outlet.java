package dev.braid.pipeline.internal.sink;

import dev.braid.Context;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.run.PipelineDrain;
import dev.braid.internal.stream.PipelineRuns;
import dev.braid.internal.stream.ReaderKind;
import dev.braid.internal.stream.ResultSource;
import dev.braid.internal.stream.StreamRun;
import dev.braid.pipeline.internal.graph.BufferStage;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.OpenedPipeline;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.PipelineDescription;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Puts the elements of a pipeline into a lane, for a reader outside the run. */
final class Outlet {

    private final OpenedPipeline opened;
    private final Lane lane;

    /** The reader's segment. */
    private final Segment segment;

    /**
     * An exception thrown while closing resources after cancellation. The run's result does not include this exception. Written by the
     * task, and read after the task has been joined.
     */
    private volatile @Nullable Throwable unreported;

    /**
     * Whether the reader has reached the end of the stream, and therefore receives any failure of the run. Written by the reader and read
     * by the closing thread.
     */
    private volatile boolean isExhausted;

    /**
     * The failure that terminated the pipeline, if it occurred before any cancellation. The run may still be cancelled while the pipeline
     * is closing. Used only by the task.
     */
    private @Nullable Throwable failure;

    /** The exception that a stage threw after the run was cancelled. Used by the task only. */
    private @Nullable Throwable thrownWhenCancelled;

    /** Creates an outlet for a reader that waits at {@code reader}. */
    Outlet(PipelineDescription pipeline, Gate reader) {
        this.opened = OpenedPipeline.forLane(pipeline);
        this.segment = opened.newSegment();
        this.lane = new Lane("outlet", BufferStage.laneCapacity(pipeline.last(), Lane.CAPACITY), reader, opened.segment());
        lane.setReader(segment);
    }

    PipelineDrain drain() {
        return opened.monitor().drain();
    }

    /** Creates an unstarted run that is read through {@code results}. */
    StreamRun newRun(ReaderKind form, ResultSource results) {
        return PipelineRuns.read(opened.monitor(), opened.contextSnapshot(), form, this::fill, results, lane::end, this::closeRest);
    }

    // Called by the reader

    /** Returns the next element, {@link ResultSource#END}, or null if neither is available. */
    @Nullable Object poll() {
        boolean ended = lane.hasEnded(); // read before polling: if the flag is set, an empty lane stays empty
        Object next = lane.poll();
        if (next == null) {
            if (!ended) {
                return null;
            }
            isExhausted = true;
            return ResultSource.END;
        }
        return Objects.requireNonNullElse(Ownership.tryReceive(next), ResultSource.END); // END if another thread has closed the pipeline
    }

    /** Returns whether {@link #poll} would return an element or {@link ResultSource#END}. */
    boolean isReady() {
        return lane.isReady() || lane.hasEnded();
    }

    /** Called by the reader before it waits for {@link #isReady}. */
    void beforeWaiting() {
        segment.beforeWaiting();
    }

    // Called by the run's task

    private @Nullable Object fill() throws Exception {
        Context context = Context.current();
        var registration = context.onCancel(_ -> lane.close());
        try {
            opened.runAhead((pull, _) -> putAll(pull));
        } catch (Throwable thrown) {
            if (context.isCancelled() && thrown != failure) {
                unreported = thrown;
            }
            throw thrown;
        } finally {
            registration.remove();
            lane.end();
        }
        try {
            context.throwIfCancelled(); // a cancellation closes the lane, and the pipeline then finishes without an exception
        } catch (RuntimeException cancelled) {
            if (thrownWhenCancelled != null) {
                Failures.suppress(cancelled, List.of(thrownWhenCancelled)); // The run searches the suppressed exceptions for real failures.
            }
            throw cancelled;
        }
        return null;
    }

    private @Nullable Object putAll(Pull pull) throws Exception {
        try {
            pull.pushTo(lane::put);
        } catch (Throwable thrown) {
            // After cancellation, a user function may throw any exception, which does not count as a failure.
            if (!Context.current().isCancelled()) {
                failure = thrown;
                throw thrown;
            }
            thrownWhenCancelled = thrown;
        }
        return null;
    }

    /**
     * Closes any stages that are still open after the task has been joined. If closing a stage has failed and the run's result does not
     * include that failure, this method throws it.
     */
    private void closeRest() {
        PipelineCloser closing = opened.close();
        Throwable thrown = unreported;
        if (thrown != null) {
            unreported = null;
            closing.addFailure(thrown);
        } else if (!isExhausted) {
            opened.closeFailures().copyTo(closing);
        }
        IllegalStateException refusal = opened.discardRest();
        if (refusal != null) {
            closing.addFailure(refusal);
        }
        try {
            closing.throwFailure();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw Exceptions.unchecked(e);
        }
    }
}
