package dev.braid.view.internal.model;

import java.util.Arrays;

/** Counts tasks by outcome. Not thread-safe. */
@SuppressWarnings("EnumOrdinal") // a map would box a count for each task
public final class EndCounts {

    /** Indexed by the ordinal of the {@link TaskEnd}. */
    private final long[] counts = new long[4];

    public void add(TaskEnd how) {
        counts[how.ordinal()]++;
    }

    void addAll(EndCounts other) {
        Arrays.setAll(counts, i -> counts[i] + other.counts[i]);
    }

    public long of(TaskEnd how) {
        return counts[how.ordinal()];
    }

    /** Returns how many tasks returned a result, even a rejected one. */
    public long returned() {
        return of(TaskEnd.SUCCEEDED) + of(TaskEnd.EXHAUSTED);
    }

    public long total() {
        return returned() + of(TaskEnd.FAILED) + of(TaskEnd.CANCELLED);
    }
}
