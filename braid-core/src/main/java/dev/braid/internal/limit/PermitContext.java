package dev.braid.internal.limit;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.CurrentTask;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The context of code that holds permits from one pool. This context is used first by the thread that runs the code, and then by the thread
 * that records the outcome.
 */
public final class PermitContext extends HoldingContext {

    private enum Holding { NOTHING, OWN, BORROWED, YIELDED }

    private final PermitRequest request;
    private final PermitSource source;
    private final int weight;

    /**
     * The context for the same attempt's permits in the previous pool, or null if none. Both contexts are completed and released together.
     */
    private final @Nullable PermitContext previous;

    /**
     * The account for {@linkplain PermitLoans borrowing and lending} permits; null unless the task was forked by {@link dev.braid.Parts}.
     */
    private final PermitLoans.@Nullable Account account;

    /** Null if the code did not have to wait. */
    private @Nullable QueueEntry entry;

    private Holding holding = Holding.NOTHING;

    /** The keys of the {@linkplain PoolLanes lanes} that track these permits while they are yielded. */
    private List<Object> yieldedIn = List.of();

    /** The weight while the permits are reserved, and otherwise 0. Written by any thread, under this object's lock. */
    private volatile int reserved;

    private boolean isTimed;
    private long begunAt;
    private boolean succeeded;

    /** The sample for an adaptive pool: the code's duration in nanoseconds, or one of the sentinel values in {@link AdaptiveLimit}. */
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

    /**
     * Acquires the permits, waiting if necessary. Throws, without holding any permits, if the queue is full or the
     * {@linkplain Waiter#await() wait} is interrupted or cancelled.
     */
    void acquire(ContextNode outer, Requester requester) throws InterruptedException {
        try {
            if (!tryTake(List.of())) {
                Waiter.throwIfCancelled(outer); // a cancelled attempt must not be reported as rejected
                await(new QueueEntry(outer, requester, weight));
            }
            // Check after acquiring, because the event that freed the permits may also have cancelled this attempt.
            Waiter.throwIfCancelled(outer);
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

    /**
     * Acquires the permits, or reacquires yielded permits, if that is possible without waiting. Returns whether the attempt now holds the
     * permits.
     */
    boolean tryTake(List<Object> laneKeys) {
        if (weight == 0 || holding == Holding.OWN || holding == Holding.BORROWED) {
            return true;
        }
        if (hasYielded()) {
            synchronized (pool()) { // one atomic step, so that other threads never count the permits as both held and yielded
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

    /**
     * Waits for permits from the pool or from a lender, whichever comes first. The caller must release this context even if the wait
     * throws.
     */
    void await(QueueEntry queued) throws InterruptedException {
        try {
            CurrentTask.beginWait(() -> request.describeWait(queued));
            if (account == null || !account.requestLoan(queued.waiter)) {
                awaitTurn(queued);
            }
        } finally {
            CurrentTask.endWait();
            acceptLoan();
        }
    }

    /** Borrows the permits if a waiting part offers them now. */
    boolean tryBorrow() {
        if (account != null) {
            account.requestLoan(new Waiter(this));
            acceptLoan();
        }
        return holding == Holding.BORROWED;
    }

    /** Withdraws the request for a loan, and uses the loan if it has been granted. */
    private void acceptLoan() {
        if (account != null && account.withdrawRequest()) {
            returnToPool();
            holding = Holding.BORROWED;
        }
    }

    private void awaitTurn(QueueEntry queued) throws InterruptedException {
        leaveLanes();
        queued.returning = hasYielded();
        queued.displaceable = request.isBounded();
        if (isNeededByLenders()) {
            queued.laneKeys = List.of();
        }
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

    /**
     * Lets other attempts use this attempt's permits during a wait for another limit, and records the permits as yielded in {@code lanes}.
     * Does nothing if this attempt has no permits of its own.
     */
    void yieldIn(List<Object> lanes) {
        if (holding == Holding.OWN || hasYielded()) {
            pool().yieldPermits(weight, yieldedIn, lanes, hasYielded() ? 0 : weight);
            holding = Holding.YIELDED;
            yieldedIn = lanes;
        }
    }

    /**
     * Removes this attempt's yielded permits from their lanes and cancels the reservation, so that this attempt no longer blocks other
     * attempts.
     */
    void leaveLanes() {
        if (hasYielded()) {
            setReserved(0);
            yieldIn(List.of());
        }
        cancelReservation();
    }

    /** Keeps other attempts from taking the permits that this attempt has yielded, or is about to yield. */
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

    /**
     * Returns whether this pool is a part's own, in a call that also has a pool. Parts hold the call's permits while they, or the parts
     * that they wait for, queue for this pool. A lane or lease here would block them on behalf of an attempt that is waiting for them.
     */
    boolean isNeededByLenders() {
        return account != null && account.isBesideCallPools();
    }

    boolean hasLostPermits() {
        return hasYielded() && reserved == 0;
    }

    boolean hasYielded() {
        return holding == Holding.YIELDED;
    }

    /**
     * Repays borrowed permits before waiting for an older pool. Otherwise an attempt and its hedge could each hold a loan that the other
     * needs.
     */
    void repayLoan() {
        if (holding == Holding.BORROWED) {
            Objects.requireNonNull(account).repay();
            holding = Holding.NOTHING;
        }
    }

    /**
     * Reacquires yielded permits for code that is already running, ahead of the queue and regardless of its bound. Returns without them
     * only if this context is cancelled. An interrupt may be meant for a nested task, so it does not stop the wait.
     */
    void takeBack() {
        boolean interrupted = false;
        try {
            while (!isCancelled() && !tryTake(List.of())) {
                var queued = new QueueEntry(this, () -> PermitLoans.class, weight);
                queued.returning = true;
                try {
                    source.tryEnqueue(queued, Integer.MAX_VALUE);
                    queued.waiter.await();
                    holding = Holding.OWN;
                } catch (InterruptedException _) {
                    interrupted = true;
                } catch (CancelledException | DeadlineExceededException _) {
                    // The loop ends.
                } finally {
                    if (holding != Holding.OWN) {
                        source.abandon(queued);
                    }
                }
            }
            begin(); // an adaptive pool must not count the wait as latency
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Called when the code that holds the permits starts running. */
    void begin() {
        if (pool().isAdaptive()) {
            isTimed = true;
            begunAt = host().nanoTime();
        }
    }

    // Releasing

    /** Records that the code has returned a result. Without this call, {@link #end} records a failure. */
    public void setSucceeded() {
        succeeded = true;
    }

    /** Records that the code has finished, and completes this context. Any remaining child contexts are relinked to its parent. */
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

    /**
     * Returns whether the attempt missed its deadline because the service was slow. Returns false if the attempt had little time, or spent
     * most of its time in the pool's queue.
     */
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
            // Release the earlier pool's permits last. The waiter that was just granted this pool's permits can then also take back the
            // permits that it yielded in the earlier pool.
            previous.release();
        }
    }

    void returnToPool() {
        leaveLanes();
        if (holding == Holding.OWN || hasYielded()) {
            source.release(hasYielded() ? 0 : weight, latency);
        }
        holding = Holding.NOTHING;
    }

    /** Records that the code has finished, and releases its permits. */
    public void close() {
        try {
            end();
        } finally {
            release();
        }
    }
}
