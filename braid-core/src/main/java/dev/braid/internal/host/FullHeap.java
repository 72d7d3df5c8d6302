package dev.braid.internal.host;

import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * How Braid copes with a full heap.
 *
 * <p>As a rule it does not: an {@link OutOfMemoryError} in Braid's own code fails the run like any other exception, and the run drops its
 * results first, because they may be what fills the heap. The error is caught only at the boundaries that the failed run still has to get
 * through, or P1 and P4 would not hold:
 * <ul>
 * <li><b>Cancellation.</b> A context is cancelled even if there is no memory to describe why.
 * <li><b>Join.</b> Nobody waits forever: a thread that cannot register to be woken, set a timer or start a thread does without.
 * <li><b>Release.</b> Resources held by a task or a stage are released.
 * <li><b>Reports.</b> Thread names, notes and suppressed exceptions are left out.
 * </ul>
 *
 * <p>A {@link PartialResult} is dropped by whichever thread runs out of memory.
 *
 * <p>Between these boundaries, steps that must not fail allocate nothing: see {@link IntrusiveList}. {@code ArchitectureTest} lists the
 * methods that catch the error. They cannot share a helper that takes a lambda, because creating or linking the lambda needs memory too.
 */
public final class FullHeap {

    /** Memory is short if less than a quarter of it is free. That is far more than tasks can fill while a thread leaves its carrier. */
    private static final int MIN_FREE_DIVISOR = 4;

    private FullHeap() {}

    public static boolean isMemoryShort() {
        Runtime heap = Runtime.getRuntime();
        long max = heap.maxMemory();
        return max - heap.totalMemory() + heap.freeMemory() < max / MIN_FREE_DIVISOR;
    }

    /**
     * Initializes classes that a failing run needs, while there is still memory. A class whose static initializer runs out of memory stays
     * unusable, so one full heap would break all later failures.
     */
    public static void initialize(Class<?>... classes) {
        try {
            for (Class<?> type : classes) {
                MethodHandles.lookup().ensureInitialized(type);
            }
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /** As {@link Host#schedule}, but returns null if there is no memory for the timer. {@code action} must exist already. */
    public static @Nullable Timer trySchedule(Host host, long delayNanos, Runnable action) {
        try {
            return host.schedule(delayNanos, action);
        } catch (OutOfMemoryError full) {
            return null;
        }
    }
}
