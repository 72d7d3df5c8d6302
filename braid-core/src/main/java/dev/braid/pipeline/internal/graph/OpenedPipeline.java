package dev.braid.pipeline.internal.graph;

import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.stream.PipelineMonitor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A pipeline opened for a run that outlives the calling method, as with a stream or a publisher. */
public final class OpenedPipeline {

    private final PipelineRun run;
    private final OpeningContext opening;
    private final Pull last;

    OpenedPipeline(PipelineRun run, OpeningContext opening, Pull last) {
        this.run = run;
        this.opening = opening;
        this.last = last;
    }

    /** Opens a pipeline. Called on the thread that calls the sink. */
    public static OpenedPipeline of(PipelineDescription pipeline) {
        return PipelineRun.open(pipeline, OpeningContext::open);
    }

    /** Like {@link #of}, but for a reader that puts the elements into a lane sized by {@link BufferStage#laneCapacity}. */
    public static OpenedPipeline forLane(PipelineDescription pipeline) {
        return PipelineRun.open(pipeline, BufferStage::openForLane);
    }

    /** Returns the plan of the whole pipeline. */
    public RunPlan plan() {
        return run.plan();
    }

    public PipelineMonitor monitor() {
        return run.monitor();
    }

    /** Returns the values captured on the thread that called the sink. The policy propagates these values to the pipeline's threads. */
    public ContextSnapshot contextSnapshot() {
        return run.contextSnapshot();
    }

    /** Discards any unreceived results of parallel stages once all stages are closed. Returns the exception that this causes, or null. */
    public @Nullable IllegalStateException discardRest() {
        return run.results().discardRest();
    }

    /** Returns the segment of the thread that pulls from the last stage. */
    public Segment segment() {
        return opening.segment();
    }

    /** Returns a new segment for the thread that reads the pipeline's results. */
    public Segment newSegment() {
        Segment reader = opening.newSegment();
        reader.markStarted();
        return reader;
    }

    /** Runs {@code loop} on the last stage, and then closes the stages. Called by the run's task. */
    public <A extends @Nullable Object> A run(PipelineRun.Loop<A> loop) throws Exception {
        return run(loop, PipelineCloser::closeLast);
    }

    /** Like {@link #run}, for a loop that only buffers the elements. The run's only source stays open until {@link #close}. */
    public <A extends @Nullable Object> A runAhead(PipelineRun.Loop<A> loop) throws Exception {
        return run(loop, PipelineCloser::closeAhead);
    }

    private <A extends @Nullable Object> A run(PipelineRun.Loop<A> loop, Function<Pull, PipelineCloser> closer) throws Exception {
        try {
            return run.runAndClose(last, opening.segment(), loop, closer);
        } finally {
            run.deadlocks().end();
        }
    }

    public CloseFailures closeFailures() {
        return run.closeFailures();
    }

    /** Closes the stages that the run has left open. Called after the run has finished, or if the run never started. */
    public PipelineCloser close() {
        return PipelineCloser.closeLast(last);
    }
}
