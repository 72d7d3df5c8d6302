package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * What a stage needs to know about the stages and the sink downstream of it.
 *
 * @param handleFailures whether one of them handles failed elements
 * @param mayStopEarly whether they may finish without reading all of the stage's elements
 * @param truncation the flag of the nearest one that checks for truncated input, or null if this branch has no such stage
 * @param abort the flag of the nearest enclosing {@code flatMap} that could skip a failed inner pipeline, or null if there is none
 */
record Readers(boolean handleFailures, boolean mayStopEarly, @Nullable Truncation truncation, @Nullable AbortFlag abort) {

    /** A sink that reads every element. */
    static final Readers PLAIN_SINK = new Readers(false, false, null, null);

    Readers handlingFailures() {
        return new Readers(true, mayStopEarly, truncation, abort);
    }

    Readers stoppingEarly() {
        return new Readers(handleFailures, true, truncation, abort);
    }

    Readers readingAll() {
        return new Readers(handleFailures, false, truncation, abort);
    }

    Readers with(@Nullable Truncation flag) {
        return new Readers(handleFailures, mayStopEarly, flag, abort);
    }

    Readers with(AbortFlag flag) {
        return new Readers(handleFailures, mayStopEarly, truncation, flag);
    }
}
