package dev.braid.internal.attempt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.CancelledException;
import dev.braid.QueueFullException;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.CurrentTask;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fan-in of a hedged task: returns the first success, or the failures of all attempts that started. */
public final class HedgeFanIn extends FanIn<@Nullable Object, @Nullable Object> {

    private static final int BOTH = 2;

    private final HedgeSource attempts;

    /**
     * Whether the winning attempt keeps its permits. That is necessary if this task's success may cancel other tasks, or if an adaptive
     * pool needs to know whether the retry rule rejects the result.
     */
    private final boolean winnerKeepsPermits;

    @GuardedBy("this")
    private final List<Throwable> failures = new ArrayList<>(1);

    @GuardedBy("this")
    private boolean begun;

    @GuardedBy("this")
    private boolean hasUnstartedAttempt;

    @GuardedBy("this")
    private boolean succeeded;

    @GuardedBy("this")
    private @Nullable Object value;

    @GuardedBy("this")
    private @Nullable Object slowerValue;

    /**
     * The permits of the attempt that decided the task's outcome. If that outcome may cancel the outer run, the permits are held until the
     * outer run has recorded the outcome. Otherwise, another task could acquire the permits and start after the first failure.
     */
    @GuardedBy("this")
    private @Nullable HoldingContext held;

    HedgeFanIn(HedgeSource attempts, boolean winnerKeepsPermits) {
        this.attempts = attempts;
        this.winnerKeepsPermits = winnerKeepsPermits;
    }

    @Override
    public boolean isRace() {
        return true;
    }

    @Override
    public void onSucceeded(Object task, long index, @Nullable Object result) {
        synchronized (this) {
            begun = true;
            if (succeeded) {
                slowerValue = result;
                return;
            }
            succeeded = true;
            value = result;
            if (winnerKeepsPermits) {
                held = CurrentTask.requireWorker().takeHeld();
            }
        }
        control().cancelRest();
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        boolean isDrained = failure instanceof CancelledException && CurrentTask.requireWorker().isQueued();
        synchronized (this) {
            begun |= !isDrained;
            // A second attempt that never started must not mask the real failure of the first.
            failures.add(hasUnstartedAttempt ? 0 : failures.size(), failure);
            hasUnstartedAttempt = isDrained || failure instanceof QueueFullException;
            if (failures.size() < BOTH && !attempts.cancelSecond()) {
                return; // the other attempt may still succeed
            }
            held = CurrentTask.requireWorker().takeHeld();
        }
        failures().forEach(control()::fail);
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        synchronized (this) {
            begun |= thrown != null && !CurrentTask.requireWorker().isQueued();
        }
        super.onCancelled(task, index, cause, thrown);
    }

    /**
     * Returns the permits of the attempt that decided the task's outcome, or null if there are none. The permits must be held until that
     * outcome is recorded.
     */
    synchronized @Nullable HoldingContext held() {
        return held;
    }

    /** Returns whether any attempt has started. The result is valid only after all attempts have finished. */
    synchronized boolean hasBegun() {
        return begun;
    }

    @Override
    public synchronized List<Throwable> failures() {
        return List.copyOf(failures);
    }

    /** Returns true if an attempt succeeded, even if the run had already been cancelled by then. */
    @Override
    public synchronized boolean isSatisfied() {
        return succeeded;
    }

    @Override
    public synchronized @Nullable Object result() {
        return value;
    }

    /** Returns the slower attempt's result if both attempts succeeded, unless releasing it would release the winner's result too. */
    synchronized @Nullable Object slowerResult(DiscardHandler handler) {
        return handler.undoes(slowerValue) || !ResultIds.areSame(slowerValue, value) ? slowerValue : null;
    }
}
