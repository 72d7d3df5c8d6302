package dev.braid.internal.run;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@linkplain LateCheck rejected} late results of one task's attempts, and the writes of attempts that lose in time. They are
 * discarded only when the task finishes or is retried, because the winner of a hedge may return the same result.
 *
 * @param results the results, without duplicates; the task's thread uses this list only while no attempt is running
 */
public record LateAttempts(TaskWorker worker, Object task, LateResultOwner owner, List<Lost> results) {

    /** The result of an attempt that is not the task's result. */
    public record Lost(Object result, boolean isLate) {}

    /** Wraps a run's task function, including all per-attempt policies, so that {@code owner} gets the late results. */
    public static <T, R extends @Nullable Object> TaskFunction<T, R, Exception> track(
            TaskFunction<? super T, ? extends R, ?> function, LateResultOwner owner) {
        return task -> {
            var attempts = new LateAttempts(CurrentTask.requireWorker(), task, owner, new ArrayList<>());
            attempts.worker.attempt().lateAttempts = attempts;
            try {
                R result = function.apply(task);
                attempts.accept(result);
                return result;
            } finally {
                attempts.worker.attempt().lateAttempts = null;
                attempts.finish();
            }
        };
    }

    /** Returns the late attempts of the task on {@code worker}; empty unless the task's function is {@linkplain #track tracked}. */
    public static Optional<LateAttempts> of(TaskWorker worker) {
        return Optional.ofNullable((LateAttempts) worker.attempt().lateAttempts);
    }

    /** Discards a result that the attempt on {@code worker} has returned in time. An undo waits, as it does for a late result. */
    public static void discard(TaskWorker worker, @Nullable Object result) {
        Optional<LateAttempts> attempts = of(worker.taskWorker());
        if (result != null && attempts.isPresent() && isOwnWrite(worker, result)) {
            attempts.get().add(new Lost(result, false));
        } else {
            worker.discard(result);
        }
    }

    private static boolean isOwnWrite(TaskWorker worker, Object result) {
        return worker.plan().discardHandler().undoes(result) && !worker.isPassedOn(result);
    }

    /** Adds the late result of an attempt, which must then throw. */
    public void add(@Nullable Object late) {
        if (late != null && worker.plan().discardHandler().handles(late)) {
            add(new Lost(late, true));
        }
    }

    private synchronized void add(Lost lost) {
        forget(lost.result);
        results.add(lost);
    }

    /** Discards a result that the retry rule has rejected. */
    public void discardRejected(@Nullable Object rejected) {
        forget(rejected);
        if (rejected != null && isOwnWrite(worker, rejected)) {
            claim(rejected).dropBeforeRetry();
        } else {
            worker.discard(rejected);
        }
    }

    /** Discards the results, except for the task's own element, which the next attempt needs. */
    public void beforeRetry() {
        Object element = Wrapper.unwrap(task);
        discardEach(late -> late != element && !(task instanceof Map.Entry<?, ?> entry && late == entry.getValue()), lost -> {
            if (lost.isLate) {
                owner.discardBeforeRetry(task, lost.result);
            } else {
                claim(lost.result).dropBeforeRetry();
            }
        });
    }

    /** Makes {@code result} the task's result. If the call has been refused, fails the run instead, whatever the policy tolerates. */
    private void accept(@Nullable Object result) {
        forget(result);
        for (Lost lost : results) {
            owner.writes().refuseIfEqual(result, lost.result, handler());
        }
        IllegalStateException refusal = owner.writes().refusal();
        if (refusal != null) {
            add(result);
            ContextNode ofRun = worker.run().context();
            if (!(task instanceof ForkedTask fork) || fork.callContext(ofRun) == ofRun) { // an executor's run serves many calls
                worker.run().fail(refusal);
            }
            throw refusal;
        }
        owner.onReturned(task, result);
        discardEach(_ -> true, this::discardNow);
    }

    private void finish() {
        // A stream or stage that survives the task's failure may never finish, so it must not accumulate late results.
        EnclosingRun run = worker.run();
        discardEach(_ -> run.streamsResults() && run.isOptional(task) && !run.mustStop(), this::discardNow);
        results.forEach(lost -> owner.hold(task, lost.result));
    }

    /** Drops the result that is the same as {@code result}, whose fate is decided elsewhere. */
    private void forget(@Nullable Object result) {
        results.removeIf(lost -> handler().undoes(lost.result)
                ? owner.writes().areOne(result, lost.result, handler())
                : ResultIds.areSame(lost.result, result));
    }

    /** In a race, all results wait, because the winner may return the same result. */
    private void discardEach(Predicate<Object> isDue, Consumer<Lost> action) {
        for (Iterator<Lost> all = results.iterator(); all.hasNext() && !worker.run().isRace(); ) {
            Lost lost = all.next();
            if (isDue.test(lost.result)) {
                all.remove();
                worker.releaseHeld(); // the discard action may need the permits
                action.accept(lost);
            }
        }
    }

    private void discardNow(Lost lost) {
        if (lost.isLate) {
            owner.discard(task, lost.result);
        } else {
            claim(lost.result).drop();
        }
    }

    private Writes.WriteClaim claim(Object write) {
        return Objects.requireNonNull(owner.writes().add(write, handler()));
    }

    private DiscardHandler handler() {
        return worker.plan().discardHandler().with(worker.callerState());
    }
}
