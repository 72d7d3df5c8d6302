package dev.braid.internal.plan;

import dev.braid.internal.fanin.Tolerance;
import org.jspecify.annotations.Nullable;

/**
 * The options that decide what a failure or the deadline does to a run.
 *
 * @param tolerance how many tasks may fail; null if the first failure cancels the run
 * @param partialOnDeadline whether the results so far are returned when the deadline passes
 * @param drains whether a failure that is not tolerated drains the run, instead of cancelling it
 */
public record FailureOptions(@Nullable Tolerance tolerance, boolean partialOnDeadline, boolean drains) {

    static final FailureOptions NONE = new FailureOptions(null, false, false);

    /** Returns the options for a form that decides for itself which results it needs. */
    public FailureOptions withDrainOnly() {
        return drains ? new FailureOptions(null, false, true) : NONE;
    }

    public FailureOptions withPartialOnDeadline() {
        return new FailureOptions(tolerance, true, drains);
    }

    FailureOptions withDrain() {
        return new FailureOptions(tolerance, partialOnDeadline, true);
    }

    /** Returns these options with the given tolerance, unless they already say what a failure does. */
    public FailureOptions orTolerance(Tolerance byDefault) {
        return tolerance == null && !drains ? withTolerance(byDefault) : this;
    }

    FailureOptions withTolerance(Tolerance tolerance) {
        return new FailureOptions(tolerance, partialOnDeadline, drains);
    }
}
