package dev.braid.opentelemetry;

import dev.braid.DeadlineExceededException;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * Tracks the failures that have been recorded in a run and its nested runs, to avoid duplicates. A failure propagates from an attempt to
 * its task, then to the run, and then to the task that started the run. The failure is recorded at the first of these levels that has a
 * span. A failure that was logged as a warning is logged again as an error if it turns out not to be handled.
 */
final class RecordedFailures {

    private static final ContextKey<RecordedFailures> KEY = ContextKey.named("braid-recorded-failures");

    /**
     * The number of recent failures to remember. The failure that stops a run is still among them when the run finishes, unless hundreds of
     * tasks fail after it.
     */
    private static final int CAPACITY = 256;

    /** Guarded by this. */
    private final Deque<Entry> recent = new ArrayDeque<>(1);

    private record Entry(Throwable failure, Severity severity) {}

    private RecordedFailures() {}

    static boolean isInRun(Context context) {
        return context.get(KEY) != null;
    }

    /**
     * Adds a new {@code RecordedFailures} to {@code caller}, unless that context already contains one, and returns the resulting context.
     * Nested runs therefore share an instance.
     */
    static Context addToContext(Context caller) {
        return caller.get(KEY) == null ? caller.with(KEY, new RecordedFailures()) : caller;
    }

    /**
     * Marks {@code failure} as recorded. Returns false if the runs that enclose {@code context} have already recorded it at this severity
     * or above.
     */
    static boolean markRecorded(Context context, Throwable failure, Severity severity) {
        RecordedFailures recorded = context.get(KEY);
        return recorded == null || recorded.add(failure, severity);
    }

    private synchronized boolean add(Throwable failure, Severity severity) {
        if (recent.stream().anyMatch(known -> isSame(known.failure(), failure) && known.severity().compareTo(severity) >= 0)) {
            return false;
        }
        if (recent.size() == CAPACITY) {
            recent.removeFirst();
        }
        recent.addLast(new Entry(failure, severity));
        return true;
    }

    /**
     * Returns whether two exceptions represent the same failure. Deadline exceptions are compared by message, because a run that misses its
     * deadline is cancelled with one instance but throws another.
     */
    private static boolean isSame(Throwable one, Throwable other) {
        return one == other
                || (one instanceof DeadlineExceededException
                        && other instanceof DeadlineExceededException
                        && Objects.equals(one.getMessage(), other.getMessage()));
    }
}
