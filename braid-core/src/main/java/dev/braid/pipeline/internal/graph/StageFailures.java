package dev.braid.pipeline.internal.graph;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.Exceptions;

/** Tells failures from consequences of a cancel, and throws exceptions of stages unchanged. */
public final class StageFailures {

    private StageFailures() {}

    /** Throws {@code thrown} unchanged. Never returns. */
    public static Exception sneakyThrow(Throwable thrown) throws Exception {
        switch (thrown) {
            case Exception exception -> throw exception;
            case Error error -> throw error;
            default -> throw Exceptions.unchecked(thrown);
        }
    }

    /** As {@link #sneakyThrow}, for an expression that needs a value. */
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public static <T> T rethrow(Throwable thrown) throws Exception {
        throw sneakyThrow(thrown);
    }

    /** Whether {@code thrown} only reports that the calling code is cancelled. */
    public static boolean isCausedByCancel(Throwable thrown) {
        return (thrown instanceof InterruptedException
                        || thrown instanceof CancelledException
                        || thrown instanceof DeadlineExceededException)
                && Context.current().isCancelled();
    }
}
