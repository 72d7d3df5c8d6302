package dev.braid.pipeline.internal.graph;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.Interrupts;

/** Distinguishes real failures from exceptions caused by cancellation, and rethrows stage exceptions unchanged. */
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

    /** Like {@link #sneakyThrow}, but usable as an expression of any type. */
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public static <T> T rethrow(Throwable thrown) throws Exception {
        throw sneakyThrow(thrown);
    }

    /** Throws if the calling code is interrupted or cancelled. */
    public static void throwIfStopped() throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        CurrentContext.node().throwIfCancelledWithoutYield();
    }

    /** Returns whether {@code thrown} merely reports that the calling code has been cancelled. */
    public static boolean isCausedByCancellation(Throwable thrown) {
        return (thrown instanceof InterruptedException
                        || thrown instanceof CancelledException
                        || thrown instanceof DeadlineExceededException)
                && Context.current().isCancelled();
    }
}
