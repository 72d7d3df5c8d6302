package dev.braid.internal.remote;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Timer;
import dev.braid.internal.remote.RateGate.Pacing;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Payload;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One attempt of a task that a member runs. Its thread waits here for the result. */
final class SentTask implements SentReservation.Claimant {

    /** How a task ended. */
    sealed interface Result {

        /** A member has returned a result or an exception. */
        record Ended(Event event, MemberLink link) implements Result {}

        /** No member will run the task; {@code reason} is null if it was cancelled, and otherwise continues a sentence that begins with the task. */
        record NotRun(@Nullable String reason) implements Result {}
    }

    final RemoteRun run;
    final long index;
    final Class<?> type; // of the element
    final @Nullable String owner; // the member that has its data
    final RetryPlacement retry;
    final @Nullable Pacing pacing; // null without a rate limit
    final Payload argument;
    final Payload observed; // what observers have captured for the function
    private final ContextNode context = CurrentContext.node();

    /** Signaled when the task has its result or needs new tokens; replaced by the task's thread in the second case. */
    private volatile Waiter waiter = newWaiter();

    /** Written once, before {@link #waiter} is signaled. */
    private volatile @Nullable Result result;

    // All guarded by the cluster; the volatile one is also read by reports.
    @Nullable SentTask sibling; // the other attempt of a hedged task, which runs elsewhere if possible
    @Nullable MemberLink link; // the member that has the task
    volatile @Nullable String member; // the same, or the member that had it when its deadline passed
    long id; // at that member
    long sequence; // orders the sent tasks of a function, for its OutlierDetector
    @Nullable Backlog backlog; // where it waits for a member
    boolean cancelled;
    boolean isCompleted;
    final Map<MemberLink, String> refusals = new HashMap<>(0); // why members cannot run it
    Set<String> avoided = Set.of(); // the members that it uses only if there are no others
    Suspects.Losses losses = Suspects.Losses.NONE;
    int unfinished; // how many others have begun the task without an end that counts

    /** Creates an attempt of the calling task. */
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

    /** Returns the next attempt of a task that has ended with a result that cannot be used. */
    SentTask again() {
        var next = new SentTask(run, index, type, owner, retry, pacing, argument, observed);
        next.sibling = sibling;
        next.refusals.putAll(refusals);
        next.losses = losses;
        next.unfinished = unfinished + 1;
        spendTokens();
        return next;
    }

    /** Records that the function may have started, so that a rerun needs new tokens. */
    void spendTokens() {
        if (pacing != null) {
            pacing.tokens.spend();
        }
    }

    @Nullable MemberLink siblingLink() {
        return sibling == null ? null : sibling.link;
    }

    /** A retry prefers a doubtful member to one where it has failed, since a refusal costs no attempt, until it has run in vain once. */
    boolean heedsDoubts() {
        return !retry.isRetry() || unfinished > 0;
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

    /** Returns how many members may have begun the task, the next one included. */
    int nextAttempt() {
        return losses.members().size() + unfinished + 1;
    }

    /** Returns the time until the deadline; negative if there is none. */
    long remainingNanos() {
        return context.deadlineNanos() == ContextNode.NO_DEADLINE
                ? -1
                : Math.max(0, context.deadlineNanos() - context.host().nanoTime());
    }

    /** Ends the wait. Does not block. */
    void complete(Result ended) {
        result = ended;
        wake();
    }

    /** Wakes the task's thread, which renews its tokens unless there is a result. */
    void wake() {
        waiter.signal();
    }

    /**
     * Waits for the result. If the task is cancelled meanwhile, {@code cancel} is called, and the wait goes on until the member has
     * confirmed that the task has ended, or the join timeout has passed.
     *
     * @throws InterruptedException if the task was cancelled by an interrupt before it began
     * @throws dev.braid.CancelledException if the task was cancelled otherwise before it began
     */
    Result await(Runnable cancel) throws InterruptedException {
        try {
            waiter.await();
            while (result == null) {
                waiter = newWaiter();
                Objects.requireNonNull(pacing).tokens.renew();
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
            boolean _ = Thread.interrupted(); // repeated by Braid while the task is cancelled
        }
        return ended;
    }
}
