package dev.braid.internal.host;

import java.util.concurrent.locks.LockSupport;

/**
 * A timed park that works even if the heap is full.
 *
 * <p>JDK 25 allocates a virtual thread's timer after the thread has unmounted from its carrier. If that allocation fails, the thread never
 * resumes, even if it is unparked. When memory is low, this class therefore creates a Braid timer instead, before the thread parks.
 */
public final class TimedPark {

    private TimedPark() {}

    /** Parks for {@code nanos}, or until the thread is interrupted or unparked. Returns immediately if no timer can be allocated. */
    public static void park(long nanos) {
        park(TimedPark.class, nanos);
    }

    /** Like {@link #park(long)}, but thread dumps show {@code blocker} as the object that the thread waits for. */
    public static void park(Object blocker, long nanos) {
        if (!FullHeap.isMemoryShort() || !Thread.currentThread().isVirtual()) {
            LockSupport.parkNanos(blocker, nanos);
            return;
        }
        Thread thread = Thread.currentThread();
        Timer timer;
        try {
            timer = SystemHost.INSTANCE.schedule(nanos, () -> LockSupport.unpark(thread));
        } catch (OutOfMemoryError full) {
            Thread.onSpinWait();
            return;
        }
        LockSupport.park(blocker);
        timer.cancel();
    }
}
