package dev.braid.internal.limit;

import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.run.CurrentTask;
import org.jspecify.annotations.Nullable;

/**
 * The pool and settings behind a {@link Permits} instance.
 *
 * @param name empty if none was given
 * @param maxWaiting the queue length at which a request is rejected
 */
public record PermitRequest(PermitPool pool, Cost cost, String name, int maxWaiting) {

    public static PermitRequest of(PermitPool pool) {
        return new PermitRequest(pool, Cost.ONE, "", Integer.MAX_VALUE);
    }

    public PermitRequest withCost(Cost cost) {
        return new PermitRequest(pool, cost, name, maxWaiting);
    }

    public PermitRequest withName(String name) {
        return new PermitRequest(pool, cost, name, maxWaiting);
    }

    public PermitRequest withMaxWaiting(int maxWaiting) {
        return new PermitRequest(pool, cost, name, maxWaiting);
    }

    public boolean isBounded() {
        return maxWaiting != Integer.MAX_VALUE;
    }

    /** Returns how many permits are needed by the task for {@code element}. May run user code. */
    public int weightOf(Object element) {
        return (int) Math.min(cost.of(element), Integer.MAX_VALUE);
    }

    /**
     * Acquires the permits, waiting if necessary. Returns a child context of {@code outer}, which releases the permits when it is closed.
     *
     * @param element the argument of the cost function
     */
    public PermitContext acquire(ContextNode outer, Object element, Requester requester) throws InterruptedException {
        return acquire(outer, element, requester, null);
    }

    /** Like {@link #acquire(ContextNode, Object, Requester)}, for a task that the pool may be expecting. */
    public PermitContext acquire(ContextNode outer, Object element, Requester requester, PermitDemand.@Nullable ExpectedTask task)
            throws InterruptedException {
        // Allocate the context before acquiring, because a failed allocation afterward would leak the permits.
        var holder = new PermitContext(outer, this, sourceFor(task), element, null);
        holder.acquire(outer, requester);
        return holder;
    }

    /** Like {@link #acquire}, but returns null if the permits cannot be granted immediately. */
    public @Nullable PermitContext tryAcquire(ContextNode outer, Object element) throws InterruptedException {
        CurrentTask.releaseHeld();
        var holder = new PermitContext(outer, this, pool, element, null);
        return holder.tryAcquire(outer) ? holder : null;
    }

    /**
     * Checks that code in {@code context} can wait for permits without a deadlock. Called by the thread that is about to wait, or about to
     * start a run that will wait.
     *
     * @throws IllegalStateException if permits of the same pool are held by that code, or by code that is waiting for that code
     */
    public void requireNoneHeld(ContextNode context) {
        CurrentTask.releaseHeld();
        for (HoldingContext around = context.holder(); around != null; around = around.enclosingHolder()) {
            if (around instanceof PermitContext holder && holder.holds(pool)) {
                throw new IllegalStateException(this + ": " + holder.weight() + " of " + pool.total()
                        + " already held by an enclosing task; tasks that hold permits while waiting for more can deadlock."
                        + " Acquire them either in that task or in this call, or use a separate pool for this call");
            }
        }
    }

    PermitSource sourceFor(PermitDemand.@Nullable ExpectedTask task) {
        PermitDemand.Forecast forecast = task == null ? null : task.forecastFor(pool);
        return forecast == null ? pool : forecast.newAttempt();
    }

    String describeWait(QueueEntry entry) {
        return "waiting for " + describe(entry.countedIn(pool.waiting()));
    }

    /** Returns the exception for a full queue, given how many further attempts are expected to arrive. */
    QueueFullException rejection(int expected) {
        String detail = expected == 0 ? "" : ", counting " + expected + " already submitted";
        return new QueueFullException("the queue for " + describe(pool.waiting()) + " is full" + detail + ": at most " + maxWaiting
                + " may wait; try again later");
    }

    private String describe(int waiting) {
        return (name.isEmpty() ? "permits" : name + " permits") + " (" + pool.inUse() + " in use, " + waiting + " waiting)";
    }

    @Override
    public String toString() {
        return name.isEmpty() ? "permits" : "permits \"" + name + "\"";
    }
}
