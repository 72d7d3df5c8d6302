package dev.braid.internal.run;

import dev.braid.TaskFunction;
import dev.braid.internal.plan.ResultIds;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@linkplain dev.braid.FanOut#discardingLateResults() late results} of one task's attempts. They reach their owner only when
 * the task finishes or is retried, because the winner of a hedge may return the same result.
 *
 * @param results the late results, without duplicates; the task's thread uses this list only while no attempt is running
 */
public record LateAttempts(TaskWorker worker, Object task, LateResultOwner owner, List<Object> results) {

    /** Wraps a run's task function, including all per-attempt policies, so that {@code owner} gets the late results. */
    public static <T, R extends @Nullable Object> TaskFunction<T, R, Exception> track(
            TaskFunction<? super T, ? extends R, ?> function, LateResultOwner owner) {
        return task -> {
            var attempts = new LateAttempts(TaskWorker.requireCurrent(), task, owner, new ArrayList<>());
            attempts.worker.details().lateAttempts = attempts;
            try {
                R result = function.apply(task);
                owner.onReturned(result);
                attempts.results.removeIf(late -> ResultIds.areSame(late, result));
                attempts.discardExcept(null);
                return result;
            } finally {
                attempts.worker.details().lateAttempts = null;
                attempts.passOnRest();
            }
        };
    }

    /** Adds the late result of an attempt, which must then throw. */
    public synchronized void add(@Nullable Object late) {
        if (late != null && worker.plan().discardHandler().handles(late)) {
            results.removeIf(earlier -> ResultIds.areSame(earlier, late));
            results.add(late);
        }
    }

    /** Discards the late results other than {@code kept}. In a race they wait instead, because the winner may return the same result. */
    public void discardExcept(@Nullable Object kept) {
        for (Object late : List.copyOf(results)) {
            if (late != kept && !worker.run().isRace()) {
                results.removeIf(each -> each == late);
                worker.releaseHeld(); // the discard action may need the permits
                owner.discard(task, late);
            }
        }
    }

    /** A stream or stage that survives the task's failure may never finish, so it must not accumulate late results. */
    private void passOnRest() {
        if (worker.run().streamsResults() && worker.run().isOptional(task) && !worker.run().mustStop()) {
            discardExcept(null);
        }
        results.forEach(late -> owner.hold(task, late));
    }
}
