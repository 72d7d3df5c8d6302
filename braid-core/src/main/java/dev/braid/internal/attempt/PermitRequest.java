package dev.braid.internal.attempt;

import dev.braid.Permits;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/**
 * The data of a {@link Permits}.
 *
 * @param weight how many permits a task takes at once
 * @param name empty if none was given
 */
public record PermitRequest(PermitPool pool, int weight, String name) {

    /** Waits for the permits and takes them. Returns a child of {@code outer} for the code that holds them; closing it releases them. */
    public PermitContext acquire(ContextNode outer) throws InterruptedException {
        PermitContext holder = new PermitContext(outer, this); // first: if this failed after acquire, nothing would release the permits
        pool.acquire(weight, outer);
        holder.begin();
        return holder;
    }

    /** Takes the permits as {@link #acquire} does if they can be granted at once; otherwise returns null. */
    public @Nullable PermitContext tryAcquire(ContextNode outer) throws InterruptedException {
        TaskWorker.releaseHeldByCaller();
        PermitContext holder = new PermitContext(outer, this);
        if (!pool.tryAcquire(weight, outer)) {
            return null;
        }
        holder.begin();
        return holder;
    }

    /**
     * Checks that code in {@code context} can wait for permits without a deadlock. Called by the thread that is about to wait, or to start
     * a run that will.
     *
     * @throws IllegalStateException if that code, or code that waits for it, holds permits of the same pool
     */
    public void requireNoneHeld(ContextNode context) {
        TaskWorker.releaseHeldByCaller();
        for (HoldingContext around = context.holder(); around != null; around = around.enclosingHolder()) {
            if (around instanceof PermitContext holder && holder.holds(pool)) {
                throw new IllegalStateException(this + ": " + holder.weight() + " of " + pool.total()
                        + " held by a task around this call already; if all tasks held some and waited for more, none would ever end."
                        + " Take them either in that task or in this call, or give this call permits of its own");
            }
        }
    }

    @Override
    public String toString() {
        return name.isEmpty() ? "permits" : "permits \"" + name + "\"";
    }
}
