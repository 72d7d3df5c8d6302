package dev.braid.memory;

import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Simulates a full heap by making consecutive allocations in Braid fail. {@link AllocationLoader} inserts the calls to this class. */
@SuppressWarnings("StaticAssignmentOfThrowable") // the JVM also reuses a preallocated OutOfMemoryError
public final class Allocations {

    private static final AtomicInteger COUNT = new AtomicInteger();

    /**
     * The 1-based index of the first allocation to fail, or {@code Integer.MAX_VALUE} if no allocation should fail. Allocations keep
     * failing up to {@link #until}, exclusive. The test writes this field while no call is running.
     */
    private static volatile int from = Integer.MAX_VALUE;

    private static volatile int until = Integer.MAX_VALUE;

    /** The error that all failing allocations throw. The JVM likewise reuses one instance when it has no memory for a new error. */
    private static volatile OutOfMemoryError error = new OutOfMemoryError();

    /** The stack trace of the first failed allocation, written by the allocating thread. */
    private static volatile @Nullable Throwable firstFailure;

    private Allocations() {}

    /** Throws an {@link OutOfMemoryError} if the next allocation should fail. */
    public static void beforeAllocation() {
        if (from == Integer.MAX_VALUE) {
            return;
        }
        int number = COUNT.incrementAndGet();
        if (number >= from && number < until) {
            if (number == from) {
                firstFailure = new Throwable("allocation " + number + " by " + Thread.currentThread());
            }
            throw error;
        }
    }

    /** Makes {@code times} allocations fail once {@code before} allocations have succeeded. */
    static void failAfter(int before, int times) {
        firstFailure = null;
        error = new OutOfMemoryError("after " + before + " allocations, for " + times);
        COUNT.set(0);
        until = before + 1 + times;
        from = before + 1;
    }

    /** Stops injecting failures, and returns the stack trace of the first failed allocation, or null if none failed. */
    static @Nullable Throwable stopFailing() {
        from = Integer.MAX_VALUE;
        return firstFailure;
    }
}
