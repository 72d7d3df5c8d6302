package dev.braid.internal.host;

import java.lang.invoke.MethodHandles;
import org.jspecify.annotations.Nullable;

/**
 * Support for handling heap exhaustion.
 *
 * <p>In general, Braid does not try to recover. An {@link OutOfMemoryError} in Braid's own code fails the run like any other exception. The
 * run first drops its results, because they may be filling the heap. The error is caught only in the steps that a failed run must still
 * complete for guarantees P1 and P4 to hold:
 * <ul>
 * <li><b>Cancellation.</b> A context is cancelled even if there is no memory to describe why.
 * <li><b>Join.</b> No thread waits forever. If a thread cannot register for a wakeup, set a timer or start another thread, it continues
 *     without doing so.
 * <li><b>Release.</b> Resources held by a task or a stage are released.
 * <li><b>Reports.</b> Thread names, notes and suppressed exceptions are left out.
 * </ul>
 *
 * <p>A {@link PartialResult} is dropped by whichever thread runs out of memory.
 *
 * <p>Elsewhere, operations that must not fail allocate nothing: see {@link IntrusiveList}. {@code ArchitectureTest} lists the
 * methods that catch the error. Those methods cannot share a helper that takes a lambda, because creating or linking the lambda needs
 * memory too.
 */
public final class FullHeap {

    /**
     * Memory counts as low if less than a quarter of the heap is free. That margin is far more than tasks can allocate while a virtual
     * thread unmounts from its carrier.
     */
    private static final int MIN_FREE_DIVISOR = 4;

    private FullHeap() {}

    public static boolean isMemoryShort() {
        Runtime heap = Runtime.getRuntime();
        long max = heap.maxMemory();
        return max - heap.totalMemory() + heap.freeMemory() < max / MIN_FREE_DIVISOR;
    }

    /**
     * Initializes classes that a failing run needs, while there is still memory. A class whose static initializer runs out of memory stays
     * unusable, so a single out-of-memory condition would break the handling of all later failures.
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

    /** Like {@link Host#schedule}, but returns null if the timer cannot be allocated. The caller must preallocate {@code action}. */
    public static @Nullable Timer trySchedule(Host host, long delayNanos, Runnable action) {
        try {
            return host.schedule(delayNanos, action);
        } catch (OutOfMemoryError full) {
            return null;
        }
    }
}
