package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * Shield-aware interrupt handling for Braid's blocking operations. Inside a shield, those operations ignore interrupts: the shield clears
 * the interrupt status, and restores it on exit.
 */
public final class Interrupts {

    /** A blocking JDK call with a timeout in nanoseconds. */
    @FunctionalInterface
    public interface TimedWait<V extends @Nullable Object, X extends Exception> {
        V await(long nanos) throws X, InterruptedException;
    }

    /** Set once, by the code that tracks transactions. Until then, an interrupted call pays nothing for that tracking. */
    private static volatile @Nullable Runnable listener;

    private Interrupts() {}

    /** Has {@code onInterruptedCall} run on each thread whose call into Braid is aborted by an interrupt. */
    public static void setListener(Runnable onInterruptedCall) {
        listener = onInterruptedCall;
    }

    /** Reports that an interrupt has aborted the calling thread's call into Braid. */
    public static void reportInterruptedCall() {
        Runnable known = listener;
        if (known != null) {
            known.run();
        }
    }

    /** Waits for up to {@code nanos}. Inside a shield, resumes waiting after an interrupt. */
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

    /** Like {@link Thread#isInterrupted()}, but returns false inside a shield. */
    public static boolean isInterrupted() {
        return Thread.currentThread().isInterrupted()
                && !(Cancellation.CALLER.isBound() && Cancellation.CALLER.get().takeInterrupt());
    }

    /** Like {@link Thread#interrupted()}, but returns false inside a shield. If this method returns true, the call must be aborted. */
    public static boolean interrupted() {
        if (!isInterrupted()) {
            return false;
        }
        reportInterruptedCall();
        return Thread.interrupted();
    }
}
