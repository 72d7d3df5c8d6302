package dev.braid.internal.plan;

import dev.braid.internal.fanin.Tolerance;
import org.jspecify.annotations.Nullable;

/**
 * The options that let a run return without all of its results.
 *
 * @param tolerance how many tasks may fail; null if the first failure cancels the run
 * @param partialOnDeadline whether the results so far are returned when the deadline passes
 */
public record FailureOptions(@Nullable Tolerance tolerance, boolean partialOnDeadline) {

    static final FailureOptions NONE = new FailureOptions(null, false);

    /** Tolerates no failure, and returns partial results at the deadline. */
    public static final FailureOptions PARTIAL_ON_DEADLINE = new FailureOptions(null, true);

    /** Returns these options with the given tolerance, unless a tolerance is already set. */
    public FailureOptions orTolerance(Tolerance byDefault) {
        return tolerance == null ? withTolerance(byDefault) : this;
    }

    FailureOptions withTolerance(Tolerance tolerance) {
        return new FailureOptions(tolerance, partialOnDeadline);
    }
}
