package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * What a stage needs to know about the stages and the sink downstream of it.
 *
 * @param handleFailures whether one of them handles failed elements
 * @param mayStopEarly whether they may finish without reading all of the stage's elements
 * @param earlyStops how many of them may close an unfinished input and continue, as {@code take} does, or a {@code flatMap} that skips a
 *     failed inner pipeline
 * @param truncation the flag of the nearest one that checks for truncated input, or null if this branch has no such stage
 * @param abort the flag of the nearest enclosing {@code flatMap} that could skip a failed inner pipeline, or null if there is none
 * @param origin where the stage records whether its elements come from a parallel stage
 */
record Readers(
        boolean handleFailures,
        boolean mayStopEarly,
        int earlyStops,
        @Nullable Truncation truncation,
        @Nullable AbortFlag abort,
        ElementOrigin origin) {

    /** Describes a sink that reads every element. */
    static Readers plainSink() {
        return new Readers(false, false, 0, null, null, new ElementOrigin());
    }

    Readers handlingFailures() {
        return new Readers(true, mayStopEarly, earlyStops, truncation, abort, origin);
    }

    Readers stoppingEarly() {
        return new Readers(handleFailures, true, earlyStops + 1, truncation, abort, origin);
    }

    Readers readingAll() {
        return new Readers(handleFailures, false, earlyStops, truncation, abort, origin);
    }

    Readers with(@Nullable Truncation flag) {
        return new Readers(handleFailures, mayStopEarly, earlyStops, flag, abort, origin);
    }

    Readers with(AbortFlag flag) {
        return new Readers(handleFailures, mayStopEarly, earlyStops + 1, truncation, flag, origin);
    }

    Readers with(ElementOrigin other) {
        return new Readers(handleFailures, mayStopEarly, earlyStops, truncation, abort, other);
    }
}
