package dev.braid.benchmarks.pipeline;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A version by hand: two threads take numbers from a list and put their squares into a queue, from which the caller takes them. */
public final class QueueByHand {

    /** The name in tables. */
    public static final String NAME = "queue, by hand";

    private static final int THREADS = 2;
    private static final int CAPACITY = 1_024;
    private static final long END = -1;

    private final List<Long> numbers;
    private final BlockingQueue<Long> squares;
    private final AtomicInteger next = new AtomicInteger(); // the index of the next number; claimed by the threads
    private final AtomicInteger working = new AtomicInteger(THREADS); // the last thread to finish ends the queue

    private QueueByHand(List<Long> numbers, int capacity) {
        this.numbers = numbers;
        this.squares = new ArrayBlockingQueue<>(capacity);
    }

    /** Returns the pipeline over {@code numbers}, as many as the row has elements. */
    public static NumberPipeline pipeline(List<Long> numbers) {
        return new NumberPipeline(NAME, _ -> new QueueByHand(numbers, CAPACITY).sum());
    }

    /** As the other {@code pipeline}, with a queue of the given capacity. */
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
