package dev.braid.opentelemetry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** Decides which tasks and attempts of a run get a span. */
final class SpanBudget {

    private static final int SLOWEST = 20;

    /** The number of tasks sampled each time the task index doubles. */
    private static final int SAMPLES_PER_DOUBLING = 32;

    private final int initialTaskSpans;
    private final AtomicInteger failuresLeft;
    private final AtomicInteger attemptsLeft;

    /** The slowest tasks that have no span, with the fastest of them at the head of the queue. Guarded by its own monitor. */
    private final PriorityQueue<TaskSpan> slowest = new PriorityQueue<>(Comparator.comparingLong(TaskSpan::elapsedNanos));

    /** The duration, in nanoseconds, that a task must exceed to be among the slowest. Written under the lock, read without it. */
    private volatile long slowThreshold = -1;

    SpanBudget(int first) {
        this.initialTaskSpans = first;
        this.failuresLeft = new AtomicInteger(first / 2);
        this.attemptsLeft = new AtomicInteger(first / 5);
    }

    /** Returns whether the task with this index gets a span as soon as it starts. */
    boolean hasSpan(long index) {
        return index < initialTaskSpans || isSample(index);
    }

    private static boolean isSample(long index) {
        long interval = Long.highestOneBit(index) / SAMPLES_PER_DOUBLING;
        return interval == 0 || index % interval == 0;
    }

    /** Reserves a span for a failed task that does not have one yet. Returns false if the budget for failures is exhausted. */
    boolean takeFailureSpan() {
        return tryDecrement(failuresLeft);
    }

    /** Reserves a span for an attempt whose task has a span. Returns false if the budget for attempts is exhausted. */
    boolean takeAttemptSpan() {
        return tryDecrement(attemptsLeft);
    }

    private static boolean tryDecrement(AtomicInteger left) {
        return left.get() > 0 && left.getAndDecrement() > 0;
    }

    /** Remembers a task that finished without a span, if it is among the slowest so far. */
    void offer(TaskSpan task) {
        if (task.elapsedNanos() <= slowThreshold) {
            return;
        }
        synchronized (slowest) {
            slowest.add(task);
            if (slowest.size() > SLOWEST) {
                slowest.poll();
                slowThreshold = slowest.element().elapsedNanos();
            }
        }
    }

    /** Returns the slowest tasks without a span. */
    List<TaskSpan> slowest() {
        synchronized (slowest) {
            return new ArrayList<>(slowest);
        }
    }
}
