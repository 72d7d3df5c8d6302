package dev.braid.property;

import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that every interrupt received by a caller or its tasks has a legitimate source and target. <em>User</em> interrupts are sent by
 * the test itself, as the tree specifies. All other interrupts come from Braid.
 */
final class InterruptChecks {

    /**
     * How late a timeout may fire. The timer that enforces task timeouts may pause for 8 µs per worker, and calls in a tree have only a few
     * workers.
     */
    private static final long MAX_TIMER_PAUSE_NANOS = 500_000;

    private final VirtualTimeHost host;
    private final Call call;

    private final @Nullable Call parent;
    private final @Nullable Attempt parentAttempt;
    private final Thread caller = Thread.currentThread();
    private final boolean interruptedBefore = caller.isInterrupted();

    /** The checks for the outermost call on this thread. Calls made in a scope's block share a thread with the scope's caller. */
    private final InterruptChecks outermost;

    /** All calls made on this thread. Maintained only in the outermost instance. */
    private final List<Call> callsOnThread = new ArrayList<>();

    /** The number of user interrupts that this thread has received. Maintained only in the outermost instance. */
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

    /** Returns whether the caller was already interrupted when it made the call. */
    boolean wasInterruptedBefore() {
        return interruptedBefore;
    }

    /** Returns the number of user interrupts that the caller has received since the call started. */
    int userInterrupts() {
        return outermost.userInterrupts - userInterruptsBefore;
    }

    /** Records that the test is about to interrupt the caller. The interrupt may cancel every call on the caller's thread. */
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

    /** Returns whether the caller is shielded, either directly or because it runs the block of a shielded scope. */
    boolean isInShield() {
        return call.isShielded() || (outermost != this && parent != null && parent.interruptChecks().isInShield());
    }

    /** Returns whether the caller may legitimately have been interrupted. */
    boolean mayBeInterrupted() {
        return wasInterruptedBefore() || userInterrupts() > 0 || mayBeInterruptedByParent();
    }

    /** Returns whether Braid may have interrupted the caller, because the caller is a task that may be cancelled. */
    boolean mayBeInterruptedByParent() {
        if (parent == null || parentAttempt == null || call.isShielded()) {
            return false;
        }
        boolean cancelled = parent.mayCancelTasks() || parent.mayBeCancelledAlone(parentAttempt);
        return parentAttempt.isBlock()
                ? parent.interruptChecks().mayBeInterruptedByParent()
                : parent.run().policy().interrupts() && cancelled;
    }

    // Interrupts of tasks and blocks

    /** Records that an attempt is about to interrupt its own thread. */
    void recordSelfInterrupt(Attempt attempt) {
        attempt.recordUserInterrupt();
        if (attempt.isBlock()) {
            recordUserInterrupt();
        }
    }

    /**
     * Checks an interrupt that a waiting attempt has received. Returns whether the interrupt came from Braid, and thus signals
     * cancellation.
     */
    boolean checkInterrupt(Attempt attempt, boolean inShield) {
        boolean fromUser = attempt.wasInterruptedByUser() || (attempt.isBlock() && userInterrupts() > 0);
        boolean cancelled = call.mayCancelTasks() || call.mayBeCancelledAlone(attempt);
        boolean fromBraid = attempt.isBlock() ? mayBeInterruptedByParent() : call.run().policy().interrupts() && cancelled;
        call.require((fromBraid && !inShield) || fromUser, "P5 an interrupt reaches cancelled tasks only", attempt.task(), inShield);
        return !fromUser;
    }

    /**
     * Returns whether the attempt's next blocking call must be interrupted no later than the attempt's deadline. That is not required of an
     * attempt that may already be cancelled, because such an attempt may have consumed its interrupt.
     */
    boolean mustWakeInTime(Attempt attempt) {
        boolean cancelled = call.mayCancelTasks() || call.mayBeCancelledAlone(attempt);
        return !attempt.isBlock() && !cancelled && host.time() < attempt.due();
    }

    /**
     * Checks that a wait ended no later than the attempt's deadline.
     *
     * @param spent the CPU time, in nanoseconds, that threads used during the wait; that work may have delayed the timer
     */
    void checkWakeUp(Attempt attempt, long spent) {
        call.require(host.time() - spent - MAX_TIMER_PAUSE_NANOS <= attempt.due(),
                "P9 a task that waits at its deadline is interrupted", attempt.task(), attempt.due());
    }

    /**
     * Returns whether an attempt that is about to enter a shield may already have consumed its interrupt. If so, the interrupt is not
     * redelivered when the attempt leaves the shield.
     */
    boolean mayHaveTakenInterrupt(Attempt attempt) {
        boolean cancelled = call.mayCancelTasks() || call.mayBeCancelledAlone(attempt);
        return cancelled && !Thread.currentThread().isInterrupted();
    }

    /**
     * Checks that an attempt receives its deferred interrupt when it leaves a shield. Applies only if the attempt had not consumed an
     * interrupt before it entered the shield.
     */
    void checkShieldEnd(Attempt attempt) {
        // Hedged attempts are exempt: they belong to a nested run, which the cancellation may not have reached yet.
        boolean reached = call.areAllNotified() && call.isOrderObservable() && !attempt.isBlock() && call.run().policy().interrupts();
        call.require(!reached || Thread.currentThread().isInterrupted(),
                "P5 a cancel that a shield kept away is delivered at its end", attempt.task());
    }
}
