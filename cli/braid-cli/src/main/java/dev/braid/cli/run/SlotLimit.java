package dev.braid.cli.run;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.cli.plan.Delivery;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits concurrency to the number of slots that the cluster currently has. It throttles the input instead of using
 * {@link dev.braid.Permits}, because with permits the run would take as many jobs as the ceiling allows and start them out of order.
 */
final class SlotLimit implements JobLimit {

    private static final long RECOUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final int ceiling;
    private final IntSupplier clusterSlots;
    private final Delivery delivery;
    private final LongSupplier nanoTime;

    /** The number of jobs taken whose last attempt has not finished. Incremented by the consumer thread, and decremented by tasks. */
    private final AtomicInteger unfinished = new AtomicInteger();

    /** The number of jobs taken but not yet printed. Incremented by the consumer thread, and decremented by the printing thread. */
    private final AtomicInteger unprinted = new AtomicInteger();

    /** Wakes the consumer thread when {@link #unfinished} or {@link #unprinted} decreases. */
    private final Semaphore changes = new Semaphore(0);

    // Accessed only by the thread that is currently consuming the input.
    private int slots = 1;
    private long nextCount;

    SlotLimit(int ceiling, IntSupplier clusterSlots, Delivery delivery, LongSupplier nanoTime) {
        this.ceiling = ceiling;
        this.clusterSlots = clusterSlots;
        this.delivery = delivery;
        this.nanoTime = nanoTime;
        this.nextCount = nanoTime.getAsLong();
    }

    @Override
    public int ceiling() {
        return ceiling;
    }

    @Override
    public FanOut policy() {
        return FanOut.limit(ceiling).withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                unfinished.decrementAndGet();
                changes.release();
            }
        });
    }

    @Override
    public void awaitRoom() throws InterruptedException {
        changes.drainPermits();
        while (!hasRoom()) {
            boolean _ = changes.tryAcquire(RECOUNT_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void onTaken() {
        unfinished.incrementAndGet();
        unprinted.incrementAndGet();
    }

    @Override
    public void onPrinted() {
        unprinted.decrementAndGet();
        changes.release();
    }

    boolean hasRoom() {
        if (nanoTime.getAsLong() - nextCount >= 0) {
            int count = clusterSlots.getAsInt();
            // Keep the previous limit if the cluster has no members, so that jobs still start and fail with an explanation.
            slots = count == 0 ? slots : count;
            nextCount = nanoTime.getAsLong() + RECOUNT_NANOS;
        }
        // The policy's window is sized for the ceiling, so it alone would let unordered results pile up if output is read slowly.
        return unfinished.get() < slots && (delivery == Delivery.ORDERED || unprinted.get() < 2L * slots);
    }
}
