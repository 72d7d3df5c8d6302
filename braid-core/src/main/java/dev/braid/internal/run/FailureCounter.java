package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Failures;
import dev.braid.internal.fanin.Tolerance;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Counts the failures of one run against its tolerance. */
final class FailureCounter {

    private final Tolerance tolerance;

    /** The tolerated failures, kept in case the run eventually fails. */
    private final Failures toleratedFailures = new Failures();

    @GuardedBy("this")
    private long maxFailures;

    @GuardedBy("this")
    private long failed;

    @GuardedBy("this")
    private @Nullable Throwable last;

    /** Creates a counter. {@code tasks} is the total number of tasks, or empty if the total is unknown. */
    FailureCounter(Tolerance tolerance, OptionalLong tasks) {
        this.tolerance = tolerance;
        this.maxFailures = tolerance.failuresOf(tasks);
    }

    /** Counts a failure; returns whether the run tolerates it. */
    synchronized boolean countFailure(Throwable failure) {
        failed++;
        if (failed > maxFailures) {
            return false;
        }
        last = failure;
        toleratedFailures.add(failure); // record the failure before another thread can find that the tolerance is exceeded
        return true;
    }

    /**
     * Returns the last tolerated failure if the failures so far exceed the tolerance for {@code tasks} tasks, or null otherwise. More tasks
     * may follow.
     */
    synchronized @Nullable Throwable checkFailuresSoFar(long tasks) {
        return failed > tolerance.failuresOf(OptionalLong.of(tasks)) ? last : null;
    }

    /**
     * Sets the total number of tasks once it is known. Returns the last tolerated failure if this call is the first to find the tolerance
     * exceeded, or null otherwise.
     */
    synchronized @Nullable Throwable setTaskCount(long tasks) {
        boolean known = failed > maxFailures;
        maxFailures = tolerance.failuresOf(OptionalLong.of(tasks));
        return !known && failed > maxFailures ? last : null;
    }

    /** Returns the first tolerated failures. */
    List<Throwable> failures() {
        return toleratedFailures.all();
    }
}
