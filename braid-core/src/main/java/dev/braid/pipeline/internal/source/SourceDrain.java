package dev.braid.pipeline.internal.source;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.DrainSignal;
import dev.braid.pipeline.internal.graph.OpeningContext;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stops a source that can wait for its next element when the pipeline drains. Used by the thread that pulls from the source. */
final class SourceDrain {

    private final OpeningContext opening;
    private final DrainSignal signal;

    /** The context of the waits, which is reused while the source is pulled in the same context. */
    private @Nullable CancellableContextNode waits;

    private Context.@Nullable Registration registration;

    SourceDrain(OpeningContext opening) {
        this.opening = opening;
        this.signal = opening.run().drain().signal();
    }

    /** Returns the result of {@code wait}, which blocks in Braid. A drain aborts the wait without an interrupt. */
    <R> R await(TaskCallable<R, RuntimeException> wait) throws InterruptedException {
        ContextNode current = CurrentContext.node();
        CancellableContextNode context = waits;
        if (context == null || context.enclosingContext() != current) {
            var created = new CancellableContextNode(current);
            onDrain(() -> created.cancel(cause()));
            waits = context = created;
        }
        try {
            return context.call(wait);
        } catch (CancelledException e) {
            opening.throwIfDraining();
            throw e;
        }
    }

    /** Runs {@code action} when the source must stop, or at once if it already must. Replaces the previous action. */
    void onDrain(Runnable action) {
        close();
        registration = signal.onCancelled(() -> {
            if (opening.isDraining()) {
                action.run();
            }
        });
    }

    Throwable cause() {
        return Objects.requireNonNull(signal.ownCause());
    }

    void close() {
        if (registration != null) {
            registration.remove();
        }
    }
}
