package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * The interrupts of the calling thread, as Braid's own waits respond to them. In a shield they do not: the shield takes the interrupt, and
 * delivers it when it ends.
 */
public final class Interrupts {

    /** A wait of the JDK's, at most for the given nanoseconds. */
    @FunctionalInterface
    public interface TimedWait<V extends @Nullable Object, X extends Exception> {
        V await(long nanos) throws X, InterruptedException;
    }

    private Interrupts() {}

    /** Waits at most for {@code nanos}; waits again if an interrupt ends the wait in a shield. */
    public static <V extends @Nullable Object, X extends Exception> V await(long nanos, TimedWait<V, X> wait) throws X, InterruptedException {
        long start = System.nanoTime();
        while (true) {
            try {
                return wait.await(Math.max(0, nanos) - (System.nanoTime() - start)); // a negative timeout could overflow
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                if (interrupted()) {
                    throw e;
                }
            }
        }
    }

    /** As {@link Thread#isInterrupted()}, but false in a shield. */
    public static boolean isInterrupted() {
        return Thread.currentThread().isInterrupted()
                && !(Cancellation.CALLER.isBound() && Cancellation.CALLER.get().takeInterrupt());
    }

    /** As {@link Thread#interrupted()}, but false in a shield. */
    public static boolean interrupted() {
        return isInterrupted() && Thread.interrupted();
    }
}
