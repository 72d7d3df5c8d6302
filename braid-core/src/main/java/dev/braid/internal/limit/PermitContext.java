package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/** The context of code that holds permits of one pool. Used by that code's thread, and then by the thread that records its outcome. */
public final class PermitContext extends HoldingContext {

    private final PermitRequest request;
    private final PermitSource source;
    private final int weight;

    /** Null unless the code is a part, which may borrow and lend its permits. */
    private final PermitLoans.@Nullable Account account;

    /** Null if the code did not have to wait. */
    private @Nullable QueueEntry entry;

    /** The permits that the same attempt holds in the next pool; null if there are none. */
    private @Nullable HoldingContext inner;

    private long begunAt;
    private boolean succeeded;

    /** What the pool learns from this code: how long it took, or a value that {@link AdaptiveLimit} has in place of that. */
    private long latency = AdaptiveLimit.CANCELLED;

    PermitContext(ContextNode parent, PermitRequest request, PermitSource source, Object element) {
        super(parent);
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
    void acquire(ContextNode outer, Object policy) throws InterruptedException {
        if (!tryTake()) {
            Waiter.throwIfCancelled(outer); // a cancelled attempt must not be reported as rejected
            entry = new QueueEntry(outer, policy, weight);
            await(entry);
        }
        try {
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

    private boolean tryTake() {
        return weight == 0 || source.tryTake(weight);
    }

    /** Waits for the pool or for a loan, whichever comes first. */
    private void await(QueueEntry queued) throws InterruptedException {
        try {
            TaskWorker.beginWaitOfCaller(() -> request.describeWait(queued));
            if (account != null && account.requestLoan(queued.waiter)) {
                return;
            }
            if (!source.tryEnqueue(queued, request.maxWaiting())) {
                throw request.rejection(0);
            }
            queued.waiter.await();
        } catch (Throwable thrown) {
            source.abandon(queued);
            if (account != null && account.withdrawRequest()) {
                account.close();
            }
            pool().overload().onThrew(queued);
            throw thrown;
        } finally {
            TaskWorker.endWaitOfCaller();
        }
        if (account != null && account.withdrawRequest()) {
            source.abandon(queued);
        }
    }

    private void begin() {
        if (pool().isAdaptive()) {
            begunAt = host().nanoTime();
        }
    }

    // Releasing

    /** Records that the code has returned a result; otherwise {@link #end} takes it for a failure. */
    public void setSucceeded() {
        succeeded = true;
    }

    /** Makes this context responsible for the permits that the same attempt holds in the next pool. */
    public void adopt(@Nullable HoldingContext next) {
        inner = next;
    }

    /** The code has ended. Contexts that are still below this one are linked to the context around it. */
    public void end() {
        if (pool().isAdaptive() && !isCancelled()) {
            latency = succeeded ? Math.max(0, host().nanoTime() - begunAt) : AdaptiveLimit.FAILED;
        }
        complete();
        if (entry != null && succeeded) {
            pool().overload().onSucceeded(entry);
        } else if (entry != null) {
            pool().overload().onThrew(entry);
        }
    }

    /** Makes the finished attempt count as a failure, because a retry rule has rejected its result. */
    public void onResultRejected() {
        latency = AdaptiveLimit.FAILED;
        if (inner instanceof PermitContext next) {
            next.onResultRejected();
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
        if (weight > 0) {
            source.release(weight, latency);
        }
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
