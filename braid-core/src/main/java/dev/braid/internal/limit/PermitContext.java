package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.TaskWorker;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The context of code that holds permits of one pool. Used by that code's thread, and then by the thread that records its outcome. */
public final class PermitContext extends HoldingContext {

    private enum Holding { NOTHING, OWN, BORROWED, YIELDED }

    private final PermitRequest request;
    private final PermitSource source;
    private final int weight;

    /** The same attempt's permits in the previous pool, which end and are released together with these; null if there are none. */
    private final @Nullable PermitContext previous;

    /** Null unless the code is a part, which may borrow and lend its permits. */
    private final PermitLoans.@Nullable Account account;

    /** Null if the code did not have to wait. */
    private @Nullable QueueEntry entry;

    private Holding holding = Holding.NOTHING;

    /** The lanes in which the permits count while they are yielded. */
    private List<Object> yieldedIn = List.of();

    /** The weight while the permits are reserved, and otherwise 0. Written by any thread, under this object's lock. */
    private volatile int reserved;

    private boolean isTimed;
    private long begunAt;
    private boolean succeeded;

    /** What the pool learns from this code: how long it took, or a value that {@link AdaptiveLimit} has in place of that. */
    private long latency = AdaptiveLimit.CANCELLED;

    PermitContext(ContextNode parent, PermitRequest request, PermitSource source, Object element, @Nullable PermitContext previous) {
        super(previous == null ? parent : previous);
        this.previous = previous;
        this.request = request;
        this.source = source;
        this.weight = request.weightOf(element);
        this.account = element instanceof PermitLoans.Borrower part ? part.openAccount(this) : null;
    }

    PermitPool pool() {
        return request.pool();
    }

    int weight() {
        return weight;
    }

    PermitLoans.@Nullable Account account() {
        return account;
    }

    boolean holds(PermitPool pool) {
        return pool() == pool && weight > 0 && !isCompleted();
    }

    // Acquiring

    /** Waits for the permits and takes them. Throws as {@link Waiter#await()} does, or if the queue is full; then it has taken none. */
    void acquire(ContextNode outer, Requester requester) throws InterruptedException {
        try {
            if (!tryTake(List.of())) {
                Waiter.throwIfCancelled(outer); // a cancelled attempt must not be reported as rejected
                await(new QueueEntry(outer, requester, weight));
            }
            Waiter.throwIfCancelled(outer); // checked last: what made the permits free may have cancelled this thread
        } catch (Throwable thrown) {
            close();
            throw thrown;
        }
        begin();
    }

    boolean tryAcquire(ContextNode outer) throws InterruptedException {
        Waiter.throwIfCancelled(outer);
        begin();
        return tryTake(List.of());
    }

    /** Takes the permits, or takes them back, if that needs no wait. Returns whether the attempt has them. */
    boolean tryTake(List<Object> laneKeys) {
        if (weight == 0 || holding == Holding.OWN || holding == Holding.BORROWED) {
            return true;
        }
        if (hasYielded()) {
            synchronized (pool()) { // or others would count the permits as both held and yielded
                if (pool().tryTakeBack(weight, reserved)) {
                    leaveLanes();
                    holding = Holding.OWN;
                }
            }
        } else if (source.tryTake(weight, laneKeys)) {
            holding = Holding.OWN;
        }
        return holding == Holding.OWN;
    }

    /** Waits for the pool or for a loan, whichever comes first. This context must be released even if the wait throws. */
    void await(QueueEntry queued) throws InterruptedException {
        try {
            TaskWorker.beginWaitOfCaller(() -> request.describeWait(queued));
            if (account == null || !account.requestLoan(queued.waiter)) {
                awaitTurn(queued);
            }
        } finally {
            TaskWorker.endWaitOfCaller();
            if (account != null && account.withdrawRequest()) {
                returnToPool();
                holding = Holding.BORROWED;
            }
        }
    }

    private void awaitTurn(QueueEntry queued) throws InterruptedException {
        leaveLanes();
        queued.returning = hasYielded();
        queued.displaceable = request.isBounded();
        entry = queued.returning ? entry : queued;
        try {
            if (!source.tryEnqueue(queued, request.maxWaiting())) {
                throw request.rejection(0);
            }
            queued.waiter.await();
            if (account != null && account.withdrawRequest()) {
                return;
            }
            if (queued.displaced) {
                throw request.rejection(0);
            }
            holding = Holding.OWN;
        } finally {
            if (holding != Holding.OWN) {
                source.abandon(queued);
            }
        }
    }

    /** Lets others use the attempt's own permits, if it has them, while it waits for another limit. They count in these lanes. */
    void yieldIn(List<Object> lanes) {
        if (holding == Holding.OWN || hasYielded()) {
            pool().yieldPermits(weight, yieldedIn, lanes, hasYielded() ? 0 : weight);
            holding = Holding.YIELDED;
            yieldedIn = lanes;
        }
    }

    /** Stops holding back any other attempts with yielded permits. */
    void leaveLanes() {
        if (hasYielded()) {
            setReserved(0);
            yieldIn(List.of());
        }
        cancelReservation();
    }

    /** Keeps others from taking the permits that the attempt has yielded, or is about to yield. */
    void reserve() {
        setReserved(holding == Holding.OWN || hasYielded() ? weight : 0);
    }

    void cancelReservation() {
        if (reserved > 0) {
            setReserved(0);
            pool().serve();
        }
    }

    private synchronized void setReserved(int permits) {
        pool().addReserved(permits - reserved);
        reserved = permits;
    }

    boolean hasLostPermits() {
        return hasYielded() && reserved == 0;
    }

    boolean hasYielded() {
        return holding == Holding.YIELDED;
    }

    /** Gives back borrowed permits before a wait for an earlier pool. Otherwise an attempt and its hedge could each keep one loan. */
    void repayLoan() {
        if (holding == Holding.BORROWED) {
            Objects.requireNonNull(account).repay();
            holding = Holding.NOTHING;
        }
    }

    /** Called when the code starts. */
    void begin() {
        if (pool().isAdaptive()) {
            isTimed = true;
            begunAt = host().nanoTime();
        }
    }

    // Releasing

    /** Records that the code has returned a result; otherwise {@link #end} takes it for a failure. */
    public void setSucceeded() {
        succeeded = true;
    }

    /** The code has ended. Contexts that are still below this one are linked to the context around it. */
    public void end() {
        if (isTimed && !isCancelled()) {
            long nanos = Math.max(0, host().nanoTime() - begunAt);
            latency = succeeded ? nanos : pool().isSlow(nanos) ? AdaptiveLimit.FAILED_SLOWLY : AdaptiveLimit.FAILED;
        } else if (isTimed && hasTimedOutAtService()) {
            latency = AdaptiveLimit.MISSED_DEADLINE;
        }
        complete();
        if (entry != null && succeeded) {
            pool().overload().onSucceeded(entry);
        } else if (entry != null) {
            pool().overload().onThrew(entry);
        }
        if (previous != null) {
            previous.succeeded = succeeded;
            previous.end();
        }
    }

    /** An attempt that had little time, or spent most of it in the pool's queue, says nothing about the service. */
    private boolean hasTimedOutAtService() {
        long now = host().nanoTime();
        return deadlineNanos() != NO_DEADLINE
                && now - deadlineNanos() >= 0
                && pool().isSlow(now - begunAt)
                && (entry == null || now - begunAt > begunAt - entry.arrivedAt);
    }

    /** Makes the finished attempt count as a failure, because a retry rule has rejected its result. */
    public void onResultRejected() {
        latency = AdaptiveLimit.FAILED;
        if (previous != null) {
            previous.onResultRejected();
        }
    }

    @Override
    public void release() {
        if (account == null) {
            returnToPool();
        } else {
            account.close();
        }
        if (previous != null) {
            previous.release(); // last, so that whoever has been granted these permits can take back those too
        }
    }

    void returnToPool() {
        leaveLanes();
        if (holding == Holding.OWN || hasYielded()) {
            source.release(hasYielded() ? 0 : weight, latency);
        }
        holding = Holding.NOTHING;
    }

    /** Ends the code and releases its permits. */
    public void close() {
        try {
            end();
        } finally {
            release();
        }
    }
}
