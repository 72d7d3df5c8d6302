package dev.braid.property;

import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The interrupts of one call's caller and of its tasks: who may have sent them, and which code they may reach. <em>User</em> interrupts are
 * those that the tree sends; all others come from Braid.
 */
final class InterruptChecks {

    /** The timer of timeouts may pause for 8 µs for each worker, of which a call in a tree has few. */
    private static final long MAX_TIMER_PAUSE_NANOS = 500_000;

    private final VirtualTimeHost host;
    private final Call call;

    private final @Nullable Call parent;
    private final @Nullable Attempt parentAttempt;
    private final Thread caller = Thread.currentThread();
    private final boolean interruptedBefore = caller.isInterrupted();

    /** The checks of the outermost call on this thread: a scope's block calls on the thread that called the scope. */
    private final InterruptChecks outermost;

    /** If this is the outermost call on the thread: all calls on it. */
    private final List<Call> callsOnThread = new ArrayList<>();

    /** If this is the outermost call on the thread: how many user interrupts the thread has had. */
    private int userInterrupts;

    private final int userInterruptsBefore;

    InterruptChecks(VirtualTimeHost host, Call call, @Nullable Call parent, @Nullable Attempt parentAttempt) {
        this.host = host;
        this.call = call;
        this.parent = parent;
        this.parentAttempt = parentAttempt;
        this.outermost = parent != null && parentAttempt != null && parentAttempt.isBlock() ? parent.interruptChecks().outermost : this;
        this.userInterruptsBefore = outermost.userInterrupts;
        outermost.callsOnThread.add(call);
    }

    // Interrupts of the caller

    /** Returns whether the caller was interrupted when it called. */
    boolean wasInterruptedBefore() {
        return interruptedBefore;
    }

    /** Returns how many user interrupts the caller has had since the call began. */
    int userInterrupts() {
        return outermost.userInterrupts - userInterruptsBefore;
    }

    /** Records that a user interrupt of the caller is about to come. It may cancel each call on the same thread. */
    void recordUserInterrupt() {
        outermost.userInterrupts++;
        outermost.callsOnThread.stream().filter(other -> !other.hasReturned()).forEach(Call::recordPossibleCancel);
        if (outermost.parentAttempt != null) {
            outermost.parentAttempt.recordUserInterrupt();
        }
    }

    void interruptCaller() {
        recordUserInterrupt();
        caller.interrupt();
    }

    /** Returns whether the caller is in a shield, maybe in one around the scope whose block it runs. */
    boolean isInShield() {
        return call.isShielded() || (outermost != this && parent != null && parent.interruptChecks().isInShield());
    }

    /** Returns whether there is any reason for which the caller may be interrupted. */
    boolean mayBeInterrupted() {
        return wasInterruptedBefore() || userInterrupts() > 0 || mayComeFromParent();
    }

    /** Returns whether Braid may have interrupted the caller, because the caller is a task that may be cancelled. */
    boolean mayComeFromParent() {
        if (parent == null || parentAttempt == null || call.isShielded()) {
            return false;
        }
        boolean cancelled = parent.mayBeCancelled() || parent.mayBeCancelledAlone(parentAttempt);
        return parentAttempt.isBlock() ? parent.interruptChecks().mayComeFromParent() : parent.run().policy().interrupts() && cancelled;
    }

    // Interrupts of tasks and blocks

    /** Records that an attempt is about to interrupt its own thread. */
    void recordSelfInterrupt(Attempt attempt) {
        attempt.recordUserInterrupt();
        if (attempt.isBlock()) {
            recordUserInterrupt();
        }
    }

    /** Checks an interrupt that an attempt received while it waited. Returns whether it was Braid's, and so cancelled the attempt. */
    boolean checkInterrupt(Attempt attempt, boolean inShield) {
        boolean fromUser = attempt.wasInterruptedByUser() || (attempt.isBlock() && userInterrupts() > 0);
        boolean cancelled = call.mayBeCancelled() || call.mayBeCancelledAlone(attempt);
        boolean fromBraid = attempt.isBlock() ? mayComeFromParent() : call.run().policy().interrupts() && cancelled;
        call.require((fromBraid && !inShield) || fromUser, "P5 an interrupt reaches cancelled tasks only", attempt.task(), inShield);
        return !fromUser;
    }

    /**
     * Returns whether an interrupt must end a wait at the attempt's deadline. If the attempt may be cancelled, it may have consumed that.
     */
    boolean mustWakeInTime(Attempt attempt) {
        boolean cancelled = call.mayBeCancelled() || call.mayBeCancelledAlone(attempt);
        return !attempt.isBlock() && !cancelled && host.time() < attempt.due();
    }

    /**
     * Checks that a wait ended by the attempt's deadline.
     *
     * @param spent the nanoseconds for which threads computed during the wait, and so held up the timer
     */
    void checkWakeUp(Attempt attempt, long spent) {
        call.require(host.time() - spent - MAX_TIMER_PAUSE_NANOS <= attempt.due(),
                "P9 a task that waits at its deadline is interrupted", attempt.task(), attempt.due());
    }

    /** Returns whether an attempt that is about to enter a shield may have consumed its interrupt, which then does not come again. */
    boolean mayHaveTakenInterrupt(Attempt attempt) {
        boolean cancelled = call.mayBeCancelled() || call.mayBeCancelledAlone(attempt);
        return cancelled && !Thread.currentThread().isInterrupted();
    }

    /**
     * Checks that an attempt gets a withheld interrupt when it leaves a shield. Only for attempts that had consumed none before the shield.
     */
    void checkShieldEnd(Attempt attempt) {
        // A hedged attempt is cancelled by the inner run of the two attempts, which the cancel may not have reached yet.
        boolean reached = call.areAllNotified() && call.isOrderObservable() && !attempt.isBlock() && call.run().policy().interrupts();
        call.require(!reached || Thread.currentThread().isInterrupted(),
                "P5 a cancel that a shield kept away is delivered at its end", attempt.task());
    }
}
