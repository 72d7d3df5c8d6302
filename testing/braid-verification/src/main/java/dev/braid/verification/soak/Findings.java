package dev.braid.verification.soak;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** Collects the statistics and guarantee violations of a soak test. Thread-safe. */
final class Findings {

    /** The maximum number of violations to keep. A few suffice, since one is enough to start investigating. */
    private static final int MAX_KEPT = 20;

    private final LongAdder runs = new LongAdder();
    private final LongAdder tasks = new LongAdder();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger peak = new AtomicInteger();
    private final Map<String, LongAdder> ends = new ConcurrentHashMap<>();
    private final Queue<String> broken = new ConcurrentLinkedQueue<>();

    void runStarted() {
        runs.increment();
    }

    void taskStarted() {
        tasks.increment();
        peak.accumulateAndGet(running.incrementAndGet(), Math::max);
    }

    void taskEnded() {
        running.decrementAndGet();
    }

    /** Counts an exception that an outermost run has thrown. */
    void ended(Throwable thrown) {
        ends.computeIfAbsent(thrown.getClass().getSimpleName(), kind -> new LongAdder()).increment();
    }

    void add(String promise, Shape shape) {
        add(promise + "\n  --shape " + shape.seed() + "\n  " + shape);
    }

    void add(String promise) {
        if (broken.size() < MAX_KEPT) {
            broken.add(promise);
        }
    }

    List<String> broken() {
        return List.copyOf(broken);
    }

    long runs() {
        return runs.sum();
    }

    long tasks() {
        return tasks.sum();
    }

    /** Returns the largest number of tasks that ran at once. */
    int peak() {
        return peak.get();
    }

    /** Returns how many outermost runs threw each class of exception. */
    Map<String, Long> ends() {
        Map<String, Long> sums = new TreeMap<>();
        ends.forEach((kind, count) -> sums.put(kind, count.sum()));
        return sums;
    }
}
