package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.UndeliveredResults;
import java.util.List;

/**
 * The description of a stage with one input that runs in the thread that pulls from it, so that it forms one loop with its neighbours.
 *
 * @param label the name in diagrams and messages
 * @param input the stage upstream
 * @param handlesFailures whether it takes elements that failed upstream
 * @param withheld what becomes of the elements that it takes and does not pass on
 * @param factory creates the opened stage
 */
public record FusedStage(String label, Stage input, boolean handlesFailures, Withheld withheld, PullFactory factory) implements Stage {

    /** What becomes of an element that a stage takes and does not pass on. */
    enum Withheld {
        /** A function receives it, and returns something else or rejects it. */
        RECEIVED,
        /** It is part of a list that the stage returns. */
        LISTED,
        /** Nobody gets it. */
        LEFT_OUT
    }

    /** Describes a stage that takes no failed elements. */
    public FusedStage(String label, Stage input, PullFactory factory) {
        this(label, input, false, Withheld.RECEIVED, factory);
    }

    /** Describes a stage that takes failed elements too. */
    public static FusedStage handlingFailures(String label, Stage input, PullFactory factory) {
        return new FusedStage(label, input, true, Withheld.RECEIVED, factory);
    }

    /** Describes a stage that holds elements back and returns lists of them. */
    public static FusedStage makingLists(String label, Stage input, PullFactory factory) {
        return new FusedStage(label, input, false, Withheld.LISTED, factory);
    }

    /** Describes a stage that leaves out elements that no function has seen or rejected. */
    public static FusedStage leavingOut(String label, Stage input, PullFactory factory) {
        return new FusedStage(label, input, false, Withheld.LEFT_OUT, factory);
    }

    /** Creates the opened stage for one run. */
    @FunctionalInterface
    public interface PullFactory {

        /**
         * Creates a stage that pulls from {@code upstream}.
         *
         * @param handled whether a stage downstream handles failed elements
         */
        Pull create(Pull upstream, boolean handled);
    }

    @Override
    public Pull open(OpeningContext opening) {
        OpeningContext upstream = handlesFailures ? opening.handlingFailures() : opening;
        Pull from = upstream.open(input);
        UndeliveredResults results = opening.run().results();
        return results == UndeliveredResults.NONE
                ? factory.create(from, opening.areFailuresHandled())
                : new DeliveryTrackingPull(from, results, this, opening.areFailuresHandled());
    }

    @Override
    public List<Stage> inputs() {
        return List.of(input);
    }
}
