package dev.braid.property;

import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.internal.run.AttemptEnding;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.property.AttemptPolicy.LateResults;

/**
 * Predicts from one attempt's steps whether Braid keeps its result, and whether it may be retried. Asking the context whether it is
 * cancelled would read the clock and hide a timer that fires late, so the model asks the worker what has been recorded.
 */
final class LatenessModel {

    private final Call call;
    private final Tree.Policy policy;
    private boolean ranShield;
    private boolean wasCancelledInShield;
    private boolean wasCancelledInNestedShield;
    private boolean cancelledItself;
    private boolean ranPartialCall;

    LatenessModel(Call call) {
        this.call = call;
        this.policy = call.run().policy();
    }

    /** Runs a shield that is not nested in another shield of the same task. */
    void shield(TaskRunnable<Exception> shield) throws Exception {
        boolean wasLive = !hasCancellation();
        ranShield = true;
        try {
            shield.run();
        } finally {
            if (wasLive && hasCancellation()) {
                wasCancelledInShield = true;
                call.recordCancelInShield();
            }
        }
    }

    /** Records that this attempt's own cancellation has found a task of a nested call inside a shield. */
    void onCancelledInNestedShield() {
        wasCancelledInNestedShield = true;
    }

    void cancelScope(Runnable cancel) {
        boolean wasLive = !hasCancellation();
        cancel.run();
        cancelledItself |= wasLive && hasCancellation();
    }

    void onNestedRun(Tree.Run nested) {
        ranPartialCall |= nested.policy().bounds().partial();
    }

    /** Returns whether the result that the attempt is about to return will be discarded. */
    boolean isRejected() {
        return switch (policy.attemptPolicy().late()) {
            case KEPT -> false;
            case DISCARDED_WITH_ACTION -> Context.current().isCancelled();
            case DEFAULT, DEFAULT_WITH_ACTION -> hasPendingInterrupt() && !wasCancelledInShield && !cancelledItself
                    // The steps do not show whether a nested call's result was partial, and for which deadline.
                    && !(ranPartialCall && CurrentTask.requireWorker().ending() == AttemptEnding.SETTLED);
        };
    }

    private boolean hasPendingInterrupt() {
        boolean isOnItsWay = !CurrentTask.requireWorker().isCancelled();
        return policy.interrupts() && hasCancellation() && (isOnItsWay || Thread.currentThread().isInterrupted());
    }

    /** Returns whether a retry is forbidden after this attempt has timed out. */
    boolean forbidsRetry(Attempt attempt) {
        if (wasCancelledInNestedShield && !attempt.isSuccess()) {
            return true;
        }
        LateResults late = policy.attemptPolicy().late();
        boolean isDefault = late == LateResults.DEFAULT || late == LateResults.DEFAULT_WITH_ACTION;
        return wasCancelledInShield
                ? late != LateResults.KEPT || !attempt.isSuccess()
                : ranShield && isDefault && attempt.thrown() instanceof Attempt.Late;
    }

    private static boolean hasCancellation() {
        TaskWorker worker = CurrentTask.worker();
        return worker != null && worker.hasCancellation();
    }
}
