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
 * Runs as many jobs at a time as a cluster has slots now. It holds back the input instead of using {@link dev.braid.Permits}, with which
 * the run would read lines up to the ceiling and start them out of order.
 */
final class SlotLimit implements JobLimit {

    private static final long RECOUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final int ceiling;
    private final IntSupplier clusterSlots;
    private final Delivery delivery;
    private final LongSupplier nanoTime;

    /** Lines that were taken and whose last attempt has not finished. Raised by the input's reader, lowered by the tasks. */
    private final AtomicInteger unfinished = new AtomicInteger();

    /** Lines that were taken and not printed. Raised by the input's reader, lowered by the thread that prints. */
    private final AtomicInteger unprinted = new AtomicInteger();

    /** Wakes the input's reader when one of the counts falls. */
    private final Semaphore changes = new Semaphore(0);

    // Used only by the input's reader, which is one thread at a time.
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
            slots = count == 0 ? slots : count; // without any member, jobs must still start so that they fail with the reason
            nextCount = nanoTime.getAsLong() + RECOUNT_NANOS;
        }
        // The policy's window is sized for the ceiling, so it would let unordered jobs run far ahead of a slow reader.
        return unfinished.get() < slots && (delivery == Delivery.ORDERED || unprinted.get() < 2L * slots);
    }
}
