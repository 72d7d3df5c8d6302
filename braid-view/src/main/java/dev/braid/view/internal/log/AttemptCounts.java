package dev.braid.view.internal.log;

import dev.braid.view.internal.model.RecordedAttempt;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskEnd;
import java.util.List;

/** Counts the tasks that were retried or hedged, and how many of them succeeded as a result. */
final class AttemptCounts {

    private long retried;
    private long succeededAfterRetry;
    private long hedged;
    private long wonByHedge;

    void add(RecordedTask task) {
        List<RecordedAttempt> attempts = task.attempts();
        if (attempts.size() < 2) {
            return;
        }
        List<RecordedAttempt> hedges = attempts.stream().filter(RecordedAttempt::isHedge).toList();
        if (attempts.size() - hedges.size() > 1) {
            retried++;
            succeededAfterRetry += task.end() == TaskEnd.SUCCEEDED ? 1 : 0;
        }
        if (!hedges.isEmpty()) {
            hedged++;
            wonByHedge += hedges.stream().anyMatch(hedge -> hedge.end() == TaskEnd.SUCCEEDED) ? 1 : 0;
        }
    }

    void addAll(AttemptCounts other) {
        retried += other.retried;
        succeededAfterRetry += other.succeededAfterRetry;
        hedged += other.hedged;
        wonByHedge += other.wonByHedge;
    }

    boolean isEmpty() {
        return retried == 0 && hedged == 0;
    }

    /** Returns the counts in the order that the log format specifies. */
    long[] toArray() {
        return new long[] {retried, succeededAfterRetry, hedged, wonByHedge};
    }
}
