package dev.braid.internal.stream;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.DrainSignal;
import dev.braid.internal.context.Failures;
import dev.braid.internal.form.ScopeBlock;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.text.Durations;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the reads of a pipeline's source in a context of their own, which is cancelled if the pipeline has failed and only waits for a read.
 * The source then throws as any drained source does, so the stages downstream still pass on the elements that they hold.
 *
 * <p>A read may ignore that, and need a repeated interrupt or an {@code onCancel} action that an earlier stage has registered. After the
 * cleanup time, the whole run that makes the read is therefore cancelled.
 */
public final class AbortableReads {

    private final DrainSignal drain;
    private final BooleanSupplier mustStop;
    private final Interruption interruption;
    private final ContextNode parent = CurrentContext.node();
    private final ContextNode context;
    private final Context.Registration link;
    private final Context.Registration registration;

    /** The latest read; written by the reading thread. */
    private volatile @Nullable ScopeBlock latest;

    /** Whether the reads are aborted; written by the timer thread before it cancels the context. */
    private volatile boolean isAborted;

    /** When the reads were aborted; used by the timer thread. */
    private long abortedAt;

    /** Prepares for reads in the current context. {@code mustStop} returns whether the drain applies to the source. */
    public AbortableReads(PipelineMonitor pipeline, BooleanSupplier mustStop) {
        this.drain = pipeline.drain().signal();
        this.mustStop = mustStop;
        this.interruption = pipeline.plan().threads().interruption().ofTasksForBlock();
        this.context = new ContextNode(parent, parent.fixedDeadlineNanos(), parent.isShielding());
        this.link = context.onCancelled(() -> {}); // otherwise, each read would link the context to its parent again
        this.registration = pipeline.drain().onStalled(this::abort);
    }

    public boolean isForCurrentContext() {
        return parent == CurrentContext.node();
    }

    /** Returns the context of the reads, whose {@code onCancel} actions run when they are aborted. */
    public Context context() {
        return context;
    }

    public Object call(TaskCallable<Object, Exception> read) throws Exception {
        var block = new ScopeBlock(() -> isAborted, context, interruption);
        latest = block;
        try {
            Object next = block.call(read);
            block.leave(null);
            return next;
        } catch (Throwable thrown) {
            block.leave(thrown);
            if (!isAborted) {
                throw thrown;
            }
            CancelledException drained = drain.exception();
            Failures.suppress(drained, CancellationReports.failuresIn(thrown, drain.ownCause()));
            throw drained;
        }
    }

    public boolean isAborted() {
        return isAborted;
    }

    public void close() {
        registration.remove();
        link.remove();
    }

    private void abort() {
        long now = context.host().nanoTime();
        ScopeBlock block = latest;
        if (!isAborted && mustStop.getAsBoolean()) {
            isAborted = true;
            abortedAt = now;
            context.cancelWithoutWaiting(Objects.requireNonNull(drain.ownCause()));
        } else if (isAborted && block != null && !block.hasLeft() && now - abortedAt >= Durations.nanos(interruption.firstCleanupTime())) {
            parent.cancelWithoutWaiting(Objects.requireNonNull(drain.ownCause()));
        }
    }
}
