package dev.braid.view.internal.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the failed elements of a pipeline by stage and exception class, and keeps the first few of each as samples. Thread-safe. */
public final class FailedElements {

    private static final int SAMPLES_PER_GROUP = 10;

    /** The failures of one stage with one exception class, and {@link TaskEnd#FAILED} or {@link TaskEnd#EXHAUSTED}. */
    public record Group(String stage, String kind, TaskEnd end) {}

    /** One failure; {@code failure} is a snapshot. */
    public record Sample(Group group, Throwable failure) {}

    // Guarded by this.
    private final Map<Group, Long> counts = new LinkedHashMap<>();
    private final List<Sample> samples = new ArrayList<>();

    void add(String stage, Throwable failure, TaskEnd end) {
        var group = new Group(stage, FailureText.kind(failure), end);
        if (count(group) <= SAMPLES_PER_GROUP) {
            addSample(new Sample(group, ExceptionSnapshot.of(failure))); // runs user code, so not under the lock
        }
    }

    private synchronized long count(Group group) {
        return counts.merge(group, 1L, Long::sum);
    }

    private synchronized void addSample(Sample sample) {
        samples.add(sample);
    }

    /** Returns the counts so far, in the order of each group's first failure. */
    public synchronized Map<Group, Long> counts() {
        return new LinkedHashMap<>(counts);
    }

    /** Returns the samples so far, the oldest first. */
    public synchronized List<Sample> samples() {
        return List.copyOf(samples);
    }
}
