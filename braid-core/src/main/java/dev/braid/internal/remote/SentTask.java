package dev.braid.internal.remote;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Timer;
import dev.braid.internal.remote.RateGate.Pacing;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Payload;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The caller's record of one attempt of a remote task. The task's caller-side thread waits on this object for the result. */
final class SentTask implements SentReservation.Claimant {

    /** The outcome of a remote task. */
    sealed interface Result {

        /** A member has returned a result or an exception. */
        record Ended(Event event, MemberLink link) implements Result {}

        /** No member will run the task. {@code reason} is a phrase to append to the task's name, or null if the task was cancelled. */
        record NotRun(@Nullable String reason) implements Result {}
    }

    final RemoteRun run;
    final long index;
    final Class<?> type; // the element's class
    final @Nullable String owner; // the member that owns the task's data
    final RetryPlacement retry;
    final @Nullable Pacing pacing; // null without a rate limit
    final Payload argument;
    final Payload observed; // the serialized state that observers captured for the function
    private final ContextNode context = CurrentContext.node();

    /** Whether a drain lets the task be sent. Set by any thread once the task may have started, and so cannot be handed back. */
    private volatile boolean isExemptFromDrain = CurrentTask.requireWorker().isExemptFromDrain();

    /** Signaled when the task has a result or needs new tokens. The task's thread installs a new waiter before it renews the tokens. */
    private volatile Waiter waiter = newWaiter();

    /** Written once, before {@link #waiter} is signaled. */
    private volatile @Nullable Result result;

    // These fields are guarded by the cluster. The volatile field is also read without the lock, for diagnostics.
    @Nullable SentTask sibling; // the other attempt of a hedged task; the two run on different members if possible
    @Nullable MemberLink link; // the member that the task is assigned to
    volatile @Nullable String member; // the assigned member's name; kept if the deadline passes while the task is on that member
    long id; // identifies the task on its member
    long sequence; // numbers the function's tasks in the order in which they were sent; used by OutlierDetector
    @Nullable Backlog backlog; // the backlog in which the task is waiting for a member
    boolean cancelled;
    boolean isCompleted;
    final Map<MemberLink, String> refusals = new HashMap<>(0); // the members that refused the task, and their reasons
    Set<String> avoided = Set.of(); // members to use only if there are no others
    PoisonTaskDetector.Losses losses = PoisonTaskDetector.Losses.NONE;
    int unfinished; // how many times a member started the task but produced no usable outcome; lost members do not count
    boolean mayHaveStarted; // whether a member may have called the function; read by the task's thread once there is a result
    boolean wasCancelledInShield; // likewise read by the task's thread

    /** Creates an attempt for the task that is running on the current thread. */
    SentTask(
            RemoteRun run, long index, Class<?> type, @Nullable String owner, RetryPlacement retry, @Nullable Pacing pacing,
            Payload argument, Payload observed) {
        this.run = run;
        this.index = index;
        this.type = type;
        this.owner = owner;
        this.retry = retry;
        this.pacing = pacing;
        this.argument = argument;
        this.observed = observed;
    }

    private Waiter newWaiter() {
        var next = new Waiter();
        next.setPlace(this::place);
        return next;
    }

    /** Returns a new attempt to replace this one, whose result could not be used. */
    SentTask copyForResend() {
        var next = new SentTask(run, index, type, owner, retry, pacing, argument, observed);
        next.sibling = sibling;
        next.refusals.putAll(refusals);
        next.losses = losses;
        next.unfinished = unfinished + 1;
        next.isExemptFromDrain = true;
        markStarted();
        return next;
    }

    /** Records that the function may have started. That spends the rate limit tokens, so a rerun needs new ones. */
    void markStarted() {
        mayHaveStarted = true;
        isExemptFromDrain = true;
        if (pacing != null) {
            pacing.tokens.spend();
        }
    }

    @Nullable MemberLink siblingLink() {
        return sibling == null ? null : sibling.link;
    }

    /**
     * Returns whether the task avoids members that refused similar tasks. A retry normally does not avoid them: a refusal does not use up
     * an attempt, so such a member is a better choice than a member on which the task has failed. The exception is a retry that has already
     * run without producing a usable outcome.
     */
    boolean heedsDoubts() {
        return !retry.isRetry() || unfinished > 0;
    }

    /** Returns whether the task must not be sent to a member, because its run is cancelled or draining. */
    boolean isStoppedByRun() {
        return run.cancelled || (run.isDraining && !isExemptFromDrain);
    }

    boolean isSuspect() {
        return losses.makeSuspect();
    }

    private String place() {
        String current = member;
        return current == null ? "waiting for a member" : "at " + current;
    }

    String name() {
        return run.label() + "/" + index;
    }

    /** Returns how many members may have started the task, counting the member that is about to receive the task. */
    int nextAttempt() {
        return losses.members().size() + unfinished + 1;
    }

    /** Returns the time until the deadline, or a negative value if there is no deadline. */
    long remainingNanos() {
        return context.deadlineNanos() == ContextNode.NO_DEADLINE
                ? -1
                : Math.max(0, context.deadlineNanos() - context.host().nanoTime());
    }

    /** Sets the result and wakes the waiting thread. Does not block. */
    void complete(Result ended) {
        result = ended;
        wake();
    }

    /** Wakes the task's thread. If there is no result yet, that thread renews the task's rate limit tokens. */
    void wake() {
        waiter.signal();
    }

    /**
     * Waits for the result. If the task is cancelled meanwhile, {@code cancel} is called. The wait then continues until the join timeout
     * expires or the member confirms that the task has finished.
     *
     * @throws InterruptedException if the task was cancelled by an interrupt before it started
     * @throws dev.braid.CancelledException if the task was cancelled in another way before it started
     */
    Result await(Runnable cancel) throws InterruptedException {
        try {
            waiter.await();
            while (result == null) {
                waiter = newWaiter();
                renewTokens();
                run.cluster().onTokensRenewed(this);
                waiter.await();
            }
        } catch (Throwable thrown) {
            cancel.run();
            Result ended = awaitCancelled();
            if (ended instanceof Result.NotRun) {
                throw thrown;
            }
            return ended;
        }
        return awaitEnd();
    }

    private void renewTokens() throws InterruptedException {
        TaskWorker worker = CurrentTask.requireWorker();
        worker.attempt().setBetweenAttempts(!isExemptFromDrain);
        try {
            Objects.requireNonNull(pacing).tokens.renew();
        } finally {
            worker.attempt().setBetweenAttempts(false);
        }
    }

    private Result awaitCancelled() {
        long timeout = run.options.joinTimeoutNanos();
        if (timeout < 0) {
            return awaitEnd();
        }
        Timer timer = context.host().schedule(timeout, () -> run.cluster().stopWaiting(this));
        try {
            return awaitEnd();
        } finally {
            timer.cancel();
        }
    }

    private Result awaitEnd() {
        Result ended;
        while ((ended = result) == null) {
            LockSupport.park(waiter);
            boolean _ = Thread.interrupted(); // safe to clear, because Braid interrupts a cancelled task repeatedly
        }
        return ended;
    }
}
