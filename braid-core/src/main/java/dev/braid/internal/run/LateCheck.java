package dev.braid.internal.run;

import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.plan.LateResultRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Throws in place of a late result that the policy does not keep, so that the layers around it see an ordinary timeout or cancellation.
 *
 * <p>By default, only a pending interrupt makes a result suspect: a call that an interrupt cuts short without an exception leaves the
 * status set, whereas a task that catches {@code InterruptedException} has cleared it. An interrupt that is still on its way counts as
 * pending. Otherwise, the outcome of a task that polls its context would depend on a race with the cancelling thread. Rejecting every late
 * result instead would lose fallbacks.
 */
public final class LateCheck extends WorkerFunction {

    final LateResultRule rule;
    final TaskFunction<Object, @Nullable Object, Exception> function;

    private LateCheck(LateResultRule rule, TaskFunction<Object, @Nullable Object, Exception> function) {
        this.rule = rule;
        this.function = function;
    }

    /** Returns a function that applies {@code rule} to the results of {@code function}. */
    public static TaskFunction<Object, @Nullable Object, Exception> wrap(
            LateResultRule rule, TaskFunction<Object, @Nullable Object, Exception> function) {
        return rule == LateResultRule.KEEP ? function : new LateCheck(rule, function);
    }

    @Override
    public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
        Object result = function.apply(task);
        check(rule, worker, result);
        return result;
    }

    /** Throws if {@code rule} rejects the result that the attempt on {@code worker} has just returned. */
    public static void check(LateResultRule rule, TaskWorker worker, @Nullable Object result) {
        if (isRejected(rule, worker)) {
            reject(worker, result);
        }
    }

    /** Returns whether {@code rule} rejects what the attempt on {@code worker} has just returned. If so, its context is cancelled. */
    public static boolean isRejected(LateResultRule rule, TaskWorker worker) {
        // Under DISCARD_ALL, the clock decides, as in P6. The default rule is cheaper, because a timeout cuts nothing short until it fires.
        boolean isLate = rule == LateResultRule.DISCARD_ALL ? worker.context().isCancelled() : worker.hasCancellation();
        if (!isLate) {
            return false;
        }
        AttemptEnding ending = worker.ending();
        if (ending.forbidsRetry(rule) && worker.context().ownCause() instanceof TaskTimeoutException) {
            worker.taskWorker().attempt().forbidRetry();
        }
        // Ask the context last. Asking may deliver the cancellation, and a result that is kept must not wait for that (P7).
        return ending.isRejectedBy(rule) && worker.context().isCancelled();
    }

    /** Has {@code result} discarded, and throws if the attempt's context is cancelled. */
    public static void reject(TaskWorker worker, @Nullable Object result) {
        LateAttempts.of(worker.taskWorker()).ifPresent(late -> late.add(result));
        if (worker.context().isCancelled()) {
            worker.setCloseCauses(List.of()); // the function has returned, so it has handled any failure with which it closed a channel
            explainInCause(worker);
            worker.context().throwIfCancelledWithoutYield();
        }
    }

    /** Names the remedy in the message of the timeout, if keeping the result would have helped. */
    public static void explainInCause(TaskWorker worker) {
        EnclosingRun run = worker.taskWorker().run();
        ContextNode ofRun = run.context();
        Throwable cause = worker.context().ownCause();
        DeferredMessage message = null;
        if (cause instanceof TaskTimeoutException && cause != ofRun.ownCause()) {
            message = Exceptions.deferredMessageOf(cause);
        } else if (ofRun.isCancelledByDeadline() && run.plan().failures().partialOnDeadline()) {
            message = Exceptions.deferredMessageOf(ofRun.ownCause());
        }
        if (message != null) {
            message.onResultDiscarded();
        }
    }
}
