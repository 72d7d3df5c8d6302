package dev.braid.internal.host;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Runs long CPU-bound tasks for {@code perCore()} and {@code forComputing()}. A virtual thread that computes keeps its carrier and starves
 * other virtual threads. A platform thread does not, but starting platform threads up front would make short runs many times slower. As a
 * compromise, only a few virtual threads may run CPU-bound work, so most carriers stay free. Platform threads do the rest of the work. The
 * platform threads are not pooled, because thread-locals would then leak between runs (P11).
 */
final class ComputingThreads {

    /** The maximum number of CPU-bound platform threads. Any further work, for example from deep recursion, runs on virtual threads. */
    private static final int MAX_PLATFORM_THREADS = 256;

    static final int CARRIERS =
            Integer.getInteger("jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());

    /**
     * The virtual threads that are running CPU-bound work; null marks a free slot. Each thread claims its own slot. There is one slot per
     * four carriers, with a minimum of one slot. As an exception, a JVM with a single carrier has no slots.
     */
    private static final AtomicReferenceArray<@Nullable Thread> VIRTUAL_SLOTS =
            new AtomicReferenceArray<>(CARRIERS == 1 ? 0 : Math.max(1, CARRIERS / 4));

    /** The number of platform threads that are running CPU-bound work; updated by the virtual threads that wait for them. */
    private static final AtomicInteger PLATFORM_THREADS = new AtomicInteger();

    private ComputingThreads() {}

    /**
     * Runs {@code part} on the calling virtual thread if a slot is available, and otherwise on a platform thread. Falls back to the calling
     * thread if no platform thread is available either.
     */
    static void run(PlatformDelegate delegate, Runnable part) {
        Thread thread = Thread.currentThread();
        int slot = takeSlot(thread);
        if (slot < 0 && runOnPlatform(delegate, part)) {
            return;
        }
        try {
            part.run();
        } finally {
            if (slot >= 0) {
                VIRTUAL_SLOTS.compareAndSet(slot, thread, null); // free the slot, unless another thread has taken it over
            }
        }
    }

    /**
     * Claims a slot and returns its index, or a negative number if no slot is available. A slot is available if it is free, or if its
     * thread is waiting and therefore holds no carrier.
     */
    private static int takeSlot(Thread thread) {
        for (int slot = 0; slot < VIRTUAL_SLOTS.length(); slot++) {
            Thread owner = VIRTUAL_SLOTS.get(slot);
            if ((owner == null || owner.getState() != Thread.State.RUNNABLE)
                    && VIRTUAL_SLOTS.compareAndSet(slot, owner, thread)) {
                return slot;
            }
        }
        return -1;
    }

    /** Runs {@code part} on the delegate's platform thread and waits for completion. Returns false if no thread is available. */
    static boolean runOnPlatform(PlatformDelegate delegate, Runnable part) {
        try {
            return PLATFORM_THREADS.incrementAndGet() <= MAX_PLATFORM_THREADS && delegate.call(part);
        } finally {
            PLATFORM_THREADS.decrementAndGet();
        }
    }
}
