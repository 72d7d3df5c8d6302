package dev.braid.view.internal.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Counts the failed elements of a pipeline by stage and exception class, and keeps the first few of each as samples. Thread-safe. */
public final class FailedElements {

    private static final int SAMPLES_PER_GROUP = 10;

    /** The key by which failures are grouped. {@code end} is either {@link TaskEnd#FAILED} or {@link TaskEnd#EXHAUSTED}. */
    public record Group(String stage, String kind, TaskEnd end) {}

    /** An example failure from a group, with a snapshot of its exception. */
    public record Sample(Group group, Throwable failure) {}

    // Guarded by this.
    private final Map<Group, Long> counts = new LinkedHashMap<>();
    private final List<Sample> samples = new ArrayList<>();

    void add(String stage, Throwable failure, TaskEnd end) {
        var group = new Group(stage, FailureText.kind(failure), end);
        if (count(group) <= SAMPLES_PER_GROUP) {
            addSample(new Sample(group, ExceptionSnapshot.of(failure))); // taking a snapshot runs user code, so no lock may be held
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
