package dev.braid.internal.host;

import java.util.concurrent.locks.LockSupport;

/**
 * Parks for a time, even if the heap is full.
 *
 * <p>JDK 25 creates the timer of a virtual thread after the thread has left its carrier. If there is no memory for it then, the thread
 * never continues, not even after an unpark. So if memory is short, this class uses a timer of Braid's, created before the thread parks.
 */
public final class TimedPark {

    private TimedPark() {}

    /** Parks for {@code nanos}, or until the thread is interrupted or unparked; not at all if there is no memory for a timer. */
    public static void park(long nanos) {
        park(TimedPark.class, nanos);
    }

    /** As {@link #park(long)}; thread dumps show {@code blocker} as the object that the thread waits for. */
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
