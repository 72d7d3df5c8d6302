package dev.braid.internal.run;

import dev.braid.TaskFunction;
import dev.braid.internal.plan.ResultIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@linkplain LateCheck rejected} late results of one task's attempts. They reach their owner only when the task finishes or
 * is retried, because the winner of a hedge may return the same result.
 *
 * @param results the late results, without duplicates; the task's thread uses this list only while no attempt is running
 */
public record LateAttempts(TaskWorker worker, Object task, LateResultOwner owner, List<Object> results) {

    /** Wraps a run's task function, including all per-attempt policies, so that {@code owner} gets the late results. */
    public static <T, R extends @Nullable Object> TaskFunction<T, R, Exception> track(
            TaskFunction<? super T, ? extends R, ?> function, LateResultOwner owner) {
        return task -> {
            var attempts = new LateAttempts(CurrentTask.requireWorker(), task, owner, new ArrayList<>());
            attempts.worker.attempt().lateAttempts = attempts;
            try {
                R result = function.apply(task);
                owner.onReturned(result);
                attempts.forget(result);
                attempts.discard(_ -> true);
                return result;
            } finally {
                attempts.worker.attempt().lateAttempts = null;
                // A stream or stage that survives the task's failure may never finish, so it must not accumulate late results.
                EnclosingRun run = attempts.worker.run();
                attempts.discard(_ -> run.streamsResults() && run.isOptional(task) && !run.mustStop());
                attempts.results.forEach(late -> owner.hold(task, late));
            }
        };
    }

    /** Returns the late attempts of the task on {@code worker}; empty unless the task's function is {@linkplain #track tracked}. */
    public static Optional<LateAttempts> of(TaskWorker worker) {
        return Optional.ofNullable((LateAttempts) worker.attempt().lateAttempts);
    }

    /** Adds the late result of an attempt, which must then throw. */
    public synchronized void add(@Nullable Object late) {
        if (late != null && worker.plan().discardHandler().handles(late)) {
            forget(late);
            results.add(late);
        }
    }

    /** Drops the late result that is the same as {@code result}, whose fate is decided elsewhere. */
    public void forget(@Nullable Object result) {
        results.removeIf(late -> ResultIds.areSame(late, result));
    }

    /** Discards the late results, except for the task's own element, which the next attempt needs. */
    public void beforeRetry() {
        discard(late -> late != Wrapper.unwrap(task) && !(task instanceof Map.Entry<?, ?> entry && late == entry.getValue()));
    }

    /** In a race, all late results wait, because the winner may return the same result. */
    private void discard(Predicate<Object> isDue) {
        for (Object late : results.isEmpty() || worker.run().isRace() ? List.of() : results.stream().filter(isDue).toList()) {
            forget(late);
            worker.releaseHeld(); // the discard action may need the permits
            owner.discard(task, late);
        }
    }
}
