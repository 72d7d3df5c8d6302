package dev.braid.internal.guard;

import dev.braid.CancelledException;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.plan.LateResultRule;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.InterruptTarget;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a cancellation means for one transaction of a transaction manager. Used only by the thread that runs the transaction.
 *
 * <p>A transaction is <em>cut short</em> if an interrupt has reached its code: one that Braid sent to the task or block in which the
 * transaction began, or any other that aborted a call into Braid. Such a transaction must not commit, because nobody can tell which steps
 * its code has skipped. An interrupt of a block that was opened inside the transaction does not count, because that block reports its own
 * timeout to the transaction's code.
 *
 * <p>A transaction that begins after the interrupt is <em>cleanup</em>. It is cut short by a repeated interrupt, or if there is a sign that
 * the pending one has aborted a call: an exception, or a cleared interrupt status. Holding that interrupt back would make signs
 * unnecessary, but a race's loser or a loop would then go on with work that its first blocking call should have stopped.
 *
 * <p>Cleanup looks just like a loop that has not noticed its interrupt, and the shield around each commit's callbacks keeps postponing the
 * next interrupt. So each call site may begin transactions only for the cleanup time, and none after one that was cut short.
 */
public abstract class TaskTransaction {

    /** The transaction that the thread began last, which may have ended. Unset if there is none. */
    private static final ThreadLocal<@Nullable TaskTransaction> LATEST = new ThreadLocal<>();

    static {
        Interrupts.setListener(TaskTransaction::onCallInterrupted);
    }

    private final @Nullable TaskTransaction outer = innermost();

    /** The task or block in which the transaction began, or null. */
    private final @Nullable InterruptTarget target = InterruptTarget.ofCaller();

    private int interruptsAtBegin;
    private boolean isCleanup;
    private boolean wasPendingAtBegin;
    private boolean hasInterruptedCall;
    private boolean isKnownToWrapper;
    private boolean wasInterruptedBeforeCommit;
    private boolean hasEnded;
    private @Nullable HeldInterrupt held;
    private @Nullable BoundedShield callbackShield;

    protected TaskTransaction() {}

    // The transactions of the calling thread

    /** Returns the innermost open transaction that {@code filter} accepts, or null. */
    protected static @Nullable TaskTransaction find(Predicate<TaskTransaction> filter) {
        TaskTransaction open = innermost();
        while (open != null && !(open.isOpen() && filter.test(open))) {
            open = open.outer;
        }
        return open;
    }

    /** Returns the innermost open transaction, or null. Forgets the ones that have ended, even if their manager did not report it. */
    protected static @Nullable TaskTransaction innermost() {
        TaskTransaction latest = LATEST.get();
        while (latest != null && !latest.isOpen()) {
            latest.end();
            latest = latest.outer;
            LATEST.set(latest);
        }
        return latest;
    }

    /** Returns whether the calling thread's interrupt status is clear only because a transaction holds the interrupt back. */
    public static boolean isHoldingInterrupt() {
        return find(open -> open.held != null) != null;
    }

    /** Called when the calling thread has committed on a wrapped JDBC connection. */
    public static void onConnectionCommitted() {
        TaskTransaction open = innermost();
        if (open != null) {
            open.isKnownToWrapper = true;
            open.onResourceCommitted();
        }
    }

    @SuppressWarnings("ReferenceEquality") // a target is identified by its instance
    private static void onCallInterrupted() {
        // Braid's own interrupts are counted by their targets, except for one that was already pending when the transaction began.
        boolean isForeign = !isCallerInterrupted();
        for (TaskTransaction open = innermost(); open != null; open = open.outer) {
            open.hasInterruptedCall |= isForeign || (open.isCleanup && open.target == InterruptTarget.ofCaller());
        }
    }

    /** Returns whether Braid has interrupted the calling code, even if the interrupt was consumed. Returns false inside a shield. */
    public static boolean isCallerInterrupted() {
        InterruptTarget caller = InterruptTarget.ofCaller();
        return caller != null && caller.receiveDueInterrupt();
    }

    // The steps of a transaction, in order

    /** Throws a {@link CancelledException} if the calling code is interrupted, and its call site has used up its cleanup time. */
    public static void checkBegin() {
        InterruptTarget caller = InterruptTarget.ofCaller();
        if (caller != null && caller.receiveDueInterrupt()) {
            Interruption options = caller.interruption();
            Duration allowed = Thread.currentThread().isInterrupted() ? options.cleanupTime() : options.firstCleanupTime();
            if (caller.cleanupBudget().remaining(Host.ofCaller().nanoTime(), Durations.nanos(allowed)) <= 0) {
                throw cancelled("no transaction was started, because its task was cancelled and has no cleanup time left for it");
            }
        }
    }

    /** Called once the transaction has begun. Must be followed by {@link #close}. */
    protected final void open() {
        LATEST.set(this);
        if (target != null) {
            target.receiveDueInterrupt();
            interruptsAtBegin = target.interruptCount();
            isCleanup = target.receiveDueInterrupt(); // asks again, so that each interrupt in the count has arrived
            wasPendingAtBegin = isCleanup && Thread.currentThread().isInterrupted();
        }
    }

    /** Returns whether a cancellation could stop the transaction's callbacks: it runs in a task or block, or under a deadline. */
    protected final boolean isCancellable() {
        return target != null || (!CurrentContext.isAbsent() && CurrentContext.node().deadlineNanos() != ContextNode.NO_DEADLINE);
    }

    protected final boolean isCutShort() {
        if (hasInterruptedCall || target == null) {
            return hasInterruptedCall;
        }
        boolean isInterrupted = target.receiveDueInterrupt();
        return target.interruptCount() > interruptsAtBegin
                || (wasPendingAtBegin && isInterrupted && !Thread.currentThread().isInterrupted());
    }

    /** Returns whether {@code thrown} may be the consequence of a cancellation. An interrupt can surface as any exception. */
    protected final boolean mayBeCausedByInterrupt(Throwable thrown) {
        boolean hadDealtWithInterrupt = isCleanup && !wasPendingAtBegin;
        return isCutShort()
                || (isCallerInterrupted() && (!hadDealtWithInterrupt || CancellationReports.failuresIn(thrown, null).isEmpty()));
    }

    /** Returns the exception that replaces the result of a transaction that was cut short. */
    protected final CancelledException refuseCommit() {
        TaskWorker task = CurrentTask.worker();
        // The task would have returned late, so the rule for late results applies: a retry must not repeat a shield or an earlier commit.
        if (task != null
                && task.context().ownCause() instanceof TaskTimeoutException
                && task.history().hasEffects()
                && task.plan().attempts().lateResults() != LateResultRule.DISCARD_ALL) {
            task.taskWorker().attempt().forbidRetry();
        }
        return cancelled("the transaction was rolled back, because an interrupt may have cut its work short");
    }

    /** Called before the commit. Holds back an interrupt that is pending, which would keep the remaining changes from being flushed. */
    protected final void prepareCommit() {
        wasInterruptedBeforeCommit = target != null && target.receiveDueInterrupt();
        if (target != null && wasInterruptedBeforeCommit && !isCleanup && held == null) {
            held = HeldInterrupt.hold(target, target.interruption().firstCleanupTime());
        }
    }

    /** Runs after-commit callbacks, from which Braid keeps a cancellation for a bounded time. */
    protected final void runAfterCommit(Runnable callbacks) {
        releaseInterrupt();
        if (callbackShield == null) {
            callbackShield = new BoundedShield();
        }
        callbackShield.run(callbacks);
    }

    /** Called when the last callback has run. */
    protected final void closeShield() {
        if (callbackShield != null) {
            callbackShield.close();
        }
    }

    /** Called after the commit and its callbacks. Tells a cancelled task that its work is stored, so that a retry does not repeat it. */
    protected final void onCommitted() {
        TaskWorker task = CurrentTask.worker();
        if (task == null) {
            return;
        }
        if (!isKnownToWrapper) { // the wrapper knows better, because it can tell whether the transaction has written anything
            task.history().onCommitted();
        }
        if (!wasInterruptedBeforeCommit && task.receiveDueInterrupt()) {
            task.history().onCancelledInCommit();
            task.context().reportCancellationInShield();
        }
    }

    /** Called after a rollback. A loop that catches the exception and goes on would only begin more transactions that get cut short. */
    protected final void onRolledBack() {
        if (target != null && isCutShort() && target.receiveDueInterrupt()) {
            target.cleanupBudget().onCallInterrupted();
        }
    }

    /** Called when the transaction has completed, whatever its outcome. */
    protected final void close() {
        end();
        if (innermost() == null) {
            LATEST.remove();
        }
    }

    /** Returns whether the manager has completed the transaction. */
    protected abstract boolean isCompleted();

    /** Called when a connection has committed while this transaction is the innermost. That connection may be unrelated. */
    protected abstract void onResourceCommitted();

    private boolean isOpen() {
        return !hasEnded && !isCompleted();
    }

    private void end() {
        if (!hasEnded) {
            hasEnded = true;
            releaseInterrupt();
        }
    }

    private void releaseInterrupt() {
        if (held != null) {
            held.release();
            held = null;
        }
    }

    private static CancelledException cancelled(String message) {
        return Exceptions.cancelledBy(message, CurrentContext.node().cause().orElseGet(InterruptedException::new));
    }
}
