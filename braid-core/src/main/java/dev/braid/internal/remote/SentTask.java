package dev.braid.internal.remote;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Timer;
import dev.braid.internal.wire.Event;
import dev.braid.internal.wire.Payload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** One attempt of a task that a member runs. Its thread waits here for the answer. */
final class SentTask implements SentReservation.Claimant {

    /** How a task ended. */
    sealed interface Answer {

        /** A member has returned a result or an exception. */
        record Ended(Event event, MemberLink link) implements Answer {}

        /** No member will run the task; {@code reason} is null if it was cancelled, and otherwise continues a sentence that begins with the task. */
        record NotRun(@Nullable String reason) implements Answer {}
    }

    /** After how many lost members a task is a suspect; see {@link Dispatcher}. */
    private static final int SUSPECT_LOSSES = 2;

    final RemoteRun run;
    final long index;
    final Class<?> type; // of the element
    final @Nullable String owner; // the member that has its data
    final Set<String> tried; // the members at which earlier attempts failed
    final Payload argument;
    final Payload observed; // what observers have captured for the function
    private final ContextNode context = CurrentContext.node();
    private final Waiter waiter = new Waiter();

    /** Written once, before {@link #waiter} is signalled. */
    private volatile @Nullable Answer answer;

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
    final List<String> lostMembers = new ArrayList<>(0); // those that were lost while they had the task
    int unfinished; // how many others have begun the task without an end that counts

    /** Creates an attempt of the calling task. */
    SentTask(RemoteRun run, long index, Class<?> type, @Nullable String owner, Set<String> tried, Payload argument, Payload observed) {
        this.run = run;
        this.index = index;
        this.type = type;
        this.owner = owner;
        this.tried = tried;
        this.argument = argument;
        this.observed = observed;
        waiter.setPlace(this::place);
    }

    /** Returns the next attempt of a task that has ended with a result that cannot be used. */
    SentTask again() {
        var next = new SentTask(run, index, type, owner, tried, argument, observed);
        next.sibling = sibling;
        next.refusals.putAll(refusals);
        next.lostMembers.addAll(lostMembers);
        next.unfinished = unfinished + 1;
        return next;
    }

    @Nullable MemberLink siblingLink() {
        return sibling == null ? null : sibling.link;
    }

    /** A retry prefers a doubtful member to one where it has failed, since a refusal costs no attempt, until it has run in vain once. */
    boolean heedsDoubts() {
        return tried.isEmpty() || unfinished > 0;
    }

    boolean isSuspect() {
        return lostMembers.size() >= SUSPECT_LOSSES;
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
        return lostMembers.size() + unfinished + 1;
    }

    /** Returns the time until the deadline; negative if there is none. */
    long remainingNanos() {
        return context.deadlineNanos() == ContextNode.NO_DEADLINE
                ? -1
                : Math.max(0, context.deadlineNanos() - context.host().nanoTime());
    }

    /** Ends the wait. Does not block. */
    void complete(Answer ended) {
        answer = ended;
        waiter.signal();
    }

    /**
     * Waits for the answer. If the task is cancelled meanwhile, {@code cancel} is called, and the wait goes on until the member has
     * confirmed that the task has ended, or the join time-out has passed.
     *
     * @throws InterruptedException if the task was cancelled by an interrupt before it began
     * @throws dev.braid.CancelledException if the task was cancelled otherwise before it began
     */
    Answer await(Runnable cancel) throws InterruptedException {
        try {
            waiter.await();
        } catch (Throwable thrown) {
            cancel.run();
            Answer ended = awaitCancelled();
            if (ended instanceof Answer.NotRun) {
                throw thrown;
            }
            return ended;
        }
        return awaitEnd();
    }

    private Answer awaitCancelled() {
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

    private Answer awaitEnd() {
        Answer ended;
        while ((ended = answer) == null) {
            LockSupport.park(waiter);
            boolean _ = Thread.interrupted(); // repeated by Braid while the task is cancelled
        }
        return ended;
    }
}
