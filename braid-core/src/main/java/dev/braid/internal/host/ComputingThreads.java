package dev.braid.internal.host;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Runs long CPU-bound tasks for {@code perCore()} and {@code forComputing()}. A virtual thread that computes keeps its carrier and starves
 * other virtual threads. A platform thread does not, but starting platform threads up front would make short runs many times slower. So a
 * few virtual threads may compute, most carriers are left to others, and platform threads do the rest. They are not pooled, because
 * thread-locals would then leak between runs (P11).
 */
final class ComputingThreads {

    /** The limit on platform threads that compute. Work beyond it, such as deep recursion, runs on virtual ones. */
    private static final int MAX_PLATFORM_THREADS = 256;

    static final int CARRIERS =
            Integer.getInteger("jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors());

    /**
     * The virtual threads that compute, null for a free slot. Set by these threads themselves. The number of slots is a quarter of the
     * carriers, at least one, but none if there is only one carrier.
     */
    private static final AtomicReferenceArray<@Nullable Thread> VIRTUAL_SLOTS =
            new AtomicReferenceArray<>(CARRIERS == 1 ? 0 : Math.max(1, CARRIERS / 4));

    /** The number of platform threads that compute; changed by the virtual threads that wait for them. */
    private static final AtomicInteger PLATFORM_THREADS = new AtomicInteger();

    private ComputingThreads() {}

    /**
     * Runs {@code part} in the calling thread, which is virtual, if that gets a slot; otherwise on a platform thread, if one can be had.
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
                VIRTUAL_SLOTS.compareAndSet(slot, thread, null); // unless another thread has taken it meanwhile
            }
        }
    }

    /** Takes a slot that is free, or whose thread is waiting and so holds no carrier; returns a negative number if there is none. */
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

    /** Runs {@code part} on the delegate's platform thread and waits for its end; returns false if no thread can be had. */
    static boolean runOnPlatform(PlatformDelegate delegate, Runnable part) {
        try {
            return PLATFORM_THREADS.incrementAndGet() <= MAX_PLATFORM_THREADS && delegate.call(part);
        } finally {
            PLATFORM_THREADS.decrementAndGet();
        }
    }
}
