package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.SingleUseGuard;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Emits the elements of an iterator or a stream. The stream, if any, is closed at the end. This source can be run only once. */
public final class IteratorPull extends BlockingSourcePull {

    private final Supplier<? extends Iterator<?>> opener;
    private @Nullable Callable<?> closeAction;
    private @Nullable Iterator<?> iterator;
    private long count;

    private IteratorPull(OpeningContext opening, Supplier<? extends Iterator<?>> opener, @Nullable Callable<?> closeAction) {
        super(opening);
        this.opener = opener;
        this.closeAction = closeAction;
    }

    /**
     * Describes a source that can be run only once.
     *
     * @param closeAction closes the stream; null for an iterator
     */
    public static Stage of(String label, Supplier<? extends Iterator<?>> iterator, @Nullable Callable<?> closeAction) {
        var once = new SingleUseGuard();
        StageDescription.Opener opener = (opening, _) -> {
            once.use("from", label);
            return new IteratorPull(opening, iterator, closeAction == null ? null : opening.run().closeFailures().recording(closeAction));
        };
        return StageDescription.source(label, opener, Trait.UNREPEATABLE, Trait.READS_ITERATOR).withDiscard(closing -> {
            if (closeAction != null && once.isFirstUse()) {
                closing.run(closeAction);
            }
        });
    }

    @Override
    Object read() throws Exception {
        Iterator<?> from = iterator;
        if (from == null) {
            iterator = from = opener.get();
        }
        if (!from.hasNext()) {
            return Signal.END;
        }
        Object next = from.next();
        if (next == null) {
            throw new NullPointerException("element " + count + " is null; null elements are not allowed");
        }
        count++;
        return next;
    }

    @Override
    public void close(PipelineCloser closing) {
        if (opening().isInner() && closing.keepsOpen(opening())) {
            return; // the stream may be the resource of the enclosing using
        }
        Callable<?> action = closeAction;
        closeAction = null;
        if (action != null) {
            closing.run(action);
        }
    }
}
