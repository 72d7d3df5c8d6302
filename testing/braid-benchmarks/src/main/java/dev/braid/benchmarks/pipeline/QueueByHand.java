package dev.braid.benchmarks.pipeline;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A handwritten pipeline. Two threads take numbers from a list and put the squares on a queue, and the caller drains the queue. */
public final class QueueByHand {

    /** The name shown in result tables. */
    public static final String NAME = "queue, by hand";

    private static final int THREADS = 2;
    private static final int CAPACITY = 1_024;
    private static final long END = -1;

    private final List<Long> numbers;
    private final BlockingQueue<Long> squares;
    private final AtomicInteger next = new AtomicInteger(); // the index of the next unclaimed number
    private final AtomicInteger working = new AtomicInteger(THREADS); // the last thread to finish enqueues END

    private QueueByHand(List<Long> numbers, int capacity) {
        this.numbers = numbers;
        this.squares = new ArrayBlockingQueue<>(capacity);
    }

    /** Returns a pipeline that squares {@code numbers}. The size of the list must match the row's element count. */
    public static NumberPipeline pipeline(List<Long> numbers) {
        return new NumberPipeline(NAME, _ -> new QueueByHand(numbers, CAPACITY).sum());
    }

    /** Like {@link #pipeline(List)}, but with the given queue capacity. */
    public static NumberPipeline pipeline(List<Long> numbers, int capacity) {
        return new NumberPipeline("queue of %,d, by hand".formatted(capacity), _ -> new QueueByHand(numbers, capacity).sum());
    }

    private long sum() throws InterruptedException {
        for (int thread = 0; thread < THREADS; thread++) {
            Thread.startVirtualThread(this::work);
        }
        long sum = 0;
        for (long square = squares.take(); square != END; square = squares.take()) {
            sum += square;
        }
        return sum;
    }

    private void work() {
        try {
            for (int index = next.getAndIncrement(); index < numbers.size(); index = next.getAndIncrement()) {
                squares.put(Squares.square(numbers.get(index)));
            }
            if (working.decrementAndGet() == 0) {
                squares.put(END);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException("these threads are never interrupted", e);
        }
    }
}
