package dev.braid.internal.host;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts other threads, and frees a canceller that gets stuck doing so. Use this class in place of {@link Thread#interrupt()}.
 *
 * <p>That method sets the interrupt status, closes the channel on which the thread is blocked, and only then unparks a virtual thread. If
 * the channel wraps a stream, the close can wait for a lock that the parked reader holds, as with
 * {@code Channels.newChannel(url.openStream())}. An unpark from a third thread makes the reader see its status, throw, and release the
 * lock. Unparking before the interrupt would not help, because the reader would park again. A platform thread reads in native code, which
 * no unpark aborts.
 *
 * <p>One periodic check covers all interrupts in progress, because a timer for each would slow down cancellation. The check runs on
 * {@code braid-monitor}, since the canceller is often the timer thread. A canceller interrupts its tasks one by one, and they often wait
 * for the same server. So each newly stuck interrupt shortens the pause between checks, which then doubles again.
 */
public final class InterruptWatchdog implements Runnable {

    private static final long MIN_PAUSE_NANOS = 50_000;
    private static final long MAX_PAUSE_NANOS = 10_000_000;
    private static final InterruptWatchdog INSTANCE = new InterruptWatchdog();

    private final Queue<Delivery> deliveries = new ConcurrentLinkedQueue<>();

    /** Whether a check is scheduled or running. A canceller reads it after adding a delivery, and the check clears it before looking. */
    private final AtomicBoolean scheduled = new AtomicBoolean();

    /** The time until the next check; written by the check before it clears {@link #scheduled}. */
    private long pause = MAX_PAUSE_NANOS;

    /** The delivery that was added last, which its canceller reuses; written by cancellers, and cleared by the check. */
    private volatile @Nullable Delivery latest;

    /** One canceller's interrupt in progress. The canceller closes it once the interrupt has returned. */
    public static final class Delivery implements AutoCloseable {

        private final Thread canceller = Thread.currentThread();

        /** The thread that is being interrupted, or null between interrupts. The check sets the canceller here to prevent reuse. */
        private final AtomicReference<@Nullable Thread> target = new AtomicReference<>();

        /** The last target that the check has unparked; used by the check only. */
        private @Nullable Thread unparked;

        @Override
        public void close() {
            target.setRelease(null);
        }
    }

    private InterruptWatchdog() {}

    public static void interrupt(Thread thread) {
        try (var _ = watch(thread)) {
            thread.interrupt();
        }
    }

    /** Watches an interrupt that the calling thread is about to send. Returns null if there is nothing to watch. Never throws. */
    public static @Nullable Delivery watch(@Nullable Thread target) {
        try {
            return target != null && target.isVirtual() && target != Thread.currentThread() ? INSTANCE.open(target) : null;
        } catch (Throwable noMemoryOrStack) {
            return null; // the interrupt must still be sent
        }
    }

    /** Reuses the caller's delivery if possible. One for each of 10,000 tasks would make cancellation a tenth slower. */
    private Delivery open(Thread target) {
        Delivery delivery = latest;
        if (delivery == null || delivery.canceller != Thread.currentThread() || !delivery.target.compareAndSet(null, target)) {
            latest = delivery = new Delivery();
            delivery.target.set(target);
            deliveries.add(delivery);
        }
        schedule();
        return delivery;
    }

    private void schedule() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            try {
                SystemHost.MONITOR.schedule(pause, this);
            } catch (Throwable noMemoryOrThreads) {
                scheduled.set(false); // the next interrupt tries again
            }
        }
    }

    @Override
    public void run() {
        try {
            pause = Math.min(2 * pause, MAX_PAUSE_NANOS);
            latest = null;
            deliveries.removeIf(delivery -> delivery.target.compareAndSet(null, delivery.canceller));
            for (Delivery delivery : deliveries) {
                Thread target = delivery.target.get();
                if (target != null && delivery.canceller.getState() != Thread.State.RUNNABLE) {
                    LockSupport.unpark(target);
                    pause = target == delivery.unparked ? pause : MIN_PAUSE_NANOS;
                    delivery.unparked = target;
                }
            }
        } finally {
            scheduled.set(false);
            if (!deliveries.isEmpty() || pause < MAX_PAUSE_NANOS) {
                schedule();
            }
        }
    }
}
