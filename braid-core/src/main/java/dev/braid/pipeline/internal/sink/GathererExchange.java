package dev.braid.pipeline.internal.sink;

import dev.braid.internal.stream.ResultSource;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.Lane;
import dev.braid.pipeline.internal.graph.LanePull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.SingleUseGuard;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import org.jspecify.annotations.Nullable;

/**
 * Connects a Java stream's thread to a pipeline, passing the stream's elements in and taking results out. The thread waits at a single gate
 * until either the input has free space or a result is available, so the two sides cannot deadlock.
 */
final class GathererExchange implements ResultSource {

    /** Returned by {@link #take} when the offered element has been passed to the pipeline and no result is available. */
    static final Object NO_RESULT_YET = new Object();

    /** The gate at which the stream's thread waits. */
    private final Gate streamGate = new Gate();

    /** The gate at which the pipeline waits for input. */
    private final Gate pipelineGate = new Gate();
    private final Lane input = new Lane(pipelineGate, streamGate);

    /** The context in which the source was opened; written by the thread that opens it. */
    private volatile @Nullable OpeningContext ofSource;

    // Used by the stream's thread only.
    private @Nullable Outlet outlet;
    private @Nullable Object pending;
    private boolean inputEnded;

    /** Returns the source that emits the offered elements. It can be opened only once. */
    Stage source() {
        var once = new SingleUseGuard();
        StageDescription.Opener opener = (opening, capacity) -> {
            once.useIn("Pipeline.gatherer", "use the given pipeline only once in its function");
            ofSource = opening;
            return new LanePull(input, pipelineGate, opening.segment(), opening::throwIfDraining, capacity);
        };
        return StageDescription.source("gatherer", opener, Stage.Trait.UNREPEATABLE, Stage.Trait.FILLED_BY_TASK);
    }

    /** Returns the gate at which the stream's thread waits. */
    Gate streamGate() {
        return streamGate;
    }

    /** Sets the outlet from which {@link #take} reads results. */
    void connect(Outlet pipelineOutput) {
        outlet = pipelineOutput;
    }

    /** Sets the element that the next {@link #take} passes to the pipeline. */
    void offer(Object element) {
        pending = element;
    }

    /** Ends the input of the pipeline. */
    void endInput() {
        inputEnded = true;
        input.end();
    }

    @Override
    public Object take() throws InterruptedException {
        Outlet output = outlet;
        assert output != null;
        while (true) {
            Object next = output.poll();
            if (next != null) {
                return next;
            }
            Object element = pending;
            if (element != null && (input.isClosed() || input.offer(element))) {
                pending = element = null; // a closed pipeline does not need the element
            }
            if (element == null && !inputEnded) {
                if (ofSource == null || !ofSource.isDraining()) {
                    return NO_RESULT_YET;
                }
                input.truncate(); // the source throws once it has emitted the elements that the stream has passed in
                endInput();
            }
            output.beforeWaiting();
            streamGate.await(() -> output.isReady() || (pending != null && (input.isClosed() || input.hasRoom())));
        }
    }
}
