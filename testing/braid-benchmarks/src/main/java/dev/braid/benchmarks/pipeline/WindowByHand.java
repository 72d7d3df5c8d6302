package dev.braid.benchmarks.pipeline;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Measures the inherent cost of allowing only a few unread results (a small window). Two virtual threads run tasks, and the caller only
 * acknowledges their results. There is no queue, cancellation or timer, so a blocked task would hold back results forever.
 */
public final class WindowByHand {

    private static final int WORKERS = 2;
    private static final long SPIN_NANOS = 10_000;

    private final int tasks;
    private final int window;
    private final IntUnaryOperator function;
    private final Thread reader = Thread.currentThread();

    // Written by the workers.
    private final AtomicInteger claimed = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();
    private final AtomicLong sum = new AtomicLong();
    private final AtomicIntegerArray parked = new AtomicIntegerArray(WORKERS);

    /** The number of results seen so far. Written by the reader. */
    private volatile int delivered;

    /** The completion count at which a worker must wake the reader. Written by the reader. */
    private volatile int awaited;

    private WindowByHand(int tasks, int window, IntUnaryOperator function) {
        this.tasks = tasks;
        this.window = window;
        this.function = function;
    }

    /** Returns the sum of the function's results for the numbers from 0 (inclusive) to {@code tasks} (exclusive). */
    public static long sum(int tasks, int window, IntUnaryOperator function) throws InterruptedException {
        return new WindowByHand(tasks, window, function).read();
    }

    private long read() throws InterruptedException {
        List<Thread> workers = IntStream.range(0, WORKERS).mapToObj(i -> Thread.startVirtualThread(() -> work(i))).toList();
        while (delivered < tasks) {
            awaited = Math.min(tasks, delivered + window * 3 / 4);
            if (completed.get() == delivered) {
                LockSupport.park();
            }
            delivered = completed.get();
            for (int i = 0; i < WORKERS; i++) {
                if (parked.get(i) == 1) {
                    LockSupport.unpark(workers.get(i));
                }
            }
        }
        for (Thread worker : workers) {
            worker.join();
        }
        return sum.get();
    }

    private void work(int worker) {
        long partialSum = 0;
        for (int task = claimed.get(); task < tasks; task = claimed.get()) {
            if (task - delivered >= window) {
                awaitRoom(worker, task);
            } else if (claimed.compareAndSet(task, task + 1)) {
                partialSum += function.applyAsInt(task);
                if (completed.incrementAndGet() == awaited) {
                    LockSupport.unpark(reader);
                }
            }
        }
        sum.addAndGet(partialSum);
    }

    private void awaitRoom(int worker, int task) {
        long start = System.nanoTime();
        while (task - delivered >= window && System.nanoTime() - start < SPIN_NANOS) {
            Thread.onSpinWait();
        }
        parked.set(worker, 1);
        if (task - delivered >= window) {
            LockSupport.park();
        }
        parked.set(worker, 0);
    }
}
