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

    /** All limits of the attempt; null if it needs only this pool. */
    private final @Nullable LimitSet limits;

    /** Null unless the code is a part, which may borrow and lend its permits. */
    private final PermitLoans.@Nullable Account account;

    /** Null if the code did not have to wait. */
    private @Nullable QueueEntry entry;

    /** The permits that the same attempt holds in the next pool; null if there are none. */
    private @Nullable PermitContext inner;

    private Holding holding = Holding.NOTHING;

    /** The key of the lane in which the permits were last yielded. */
    private @Nullable Object lane;

    private boolean isTimed;
    private long begunAt;
    private boolean succeeded;

    /** What the pool learns from this code: how long it took, or a value that {@link AdaptiveLimit} has in place of that. */
    private long latency = AdaptiveLimit.CANCELLED;

    PermitContext(ContextNode parent, PermitRequest request, PermitSource source, Object element, @Nullable LimitSet limits) {
        super(parent);
        this.request = request;
        this.source = source;
        this.limits = limits;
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
            if (!tryTake()) {
                Waiter.throwIfCancelled(outer); // a cancelled attempt must not be reported as rejected
                await(outer, requester);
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
        return tryTake();
    }

    /** Takes the permits, or takes them back, if that needs no wait. Returns whether the attempt has them. */
    boolean tryTake() {
        if (weight == 0 || holding == Holding.OWN || holding == Holding.BORROWED) {
            return true;
        }
        if (hasYielded() ? pool().tryTakeBack(weight, Objects.requireNonNull(lane)) : source.tryTake(weight, limits)) {
            holding = Holding.OWN;
        }
        return holding == Holding.OWN;
    }

    /** Waits for the pool or for a loan, whichever comes first. This context must be released even if the wait throws. */
    void await(ContextNode outer, Requester requester) throws InterruptedException {
        var queued = new QueueEntry(outer, requester, weight);
        try {
            TaskWorker.beginWaitOfCaller(() -> request.describeWait(queued));
            if (account != null && account.requestLoan(queued.waiter)) {
                return;
            }
            if (hasYielded()) {
                awaitReturn(queued);
            } else {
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
        entry = queued;
        queued.laneKeys = limits == null ? List.of() : limits.laneKeysAt(pool());
        queued.displaceable = request.isBounded() && queued.hasDeadline();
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

    private void awaitReturn(QueueEntry queued) throws InterruptedException {
        queued.laneKeys = List.of(Objects.requireNonNull(lane));
        long start = host().nanoTime();
        try {
            pool().requestBack(queued);
            queued.waiter.await();
        } finally {
            if (pool().finishRequest(queued)) {
                holding = Holding.OWN;
            }
            pool().recordTakeBack(host().nanoTime() - start);
        }
    }

    /** Lets others use the attempt's own permits, if it has them, while it waits for another limit. */
    void yieldFor(Object laneKey) {
        if (holding == Holding.OWN) {
            pool().yieldPermits(weight, laneKey);
            holding = Holding.YIELDED;
        } else if (holding == Holding.YIELDED) {
            pool().changeLane(weight, Objects.requireNonNull(lane), laneKey);
        }
        lane = laneKey;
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

    /** Makes this context responsible for the permits that the same attempt holds in the next pool. */
    void adopt(PermitContext next) {
        inner = next;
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
        if (inner != null) {
            inner.onResultRejected();
        }
    }

    @Override
    public void release() {
        if (inner != null) {
            inner.release();
        }
        if (account == null) {
            returnToPool();
        } else {
            account.close();
        }
    }

    void returnToPool() {
        if (holding == Holding.OWN) {
            source.release(weight, latency);
        } else if (holding == Holding.YIELDED) {
            source.forfeit(weight, Objects.requireNonNull(lane));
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
