package dev.braid.pipeline.internal.source;

import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.stream.CallerRun;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.LateReader;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Emits the elements of a resource. Each run opens the resource and always closes it. */
public final class ResourcePull extends Pull {

    /** What the elements of a resource are. */
    public enum Kind {
        /** The elements of a stream that is itself the resource. */
        STREAM(Trait.READS_LATER, Trait.WRAPS_SOURCES, Trait.READS_ITERATOR),

        /** The elements of a user's pipeline. */
        PIPELINE(Trait.READS_LATER, Trait.WRAPS_SOURCES, Trait.MAY_READ_ITERATOR),

        /** Lines of text. No later stage can need the resource, so it is closed as soon as it is exhausted. */
        LINES(Trait.READS_LATER, Trait.WRAPS_SOURCES);

        @SuppressWarnings("ImmutableEnumChecker") // never modified
        private final Trait[] traits;

        Kind(Trait... traits) {
            this.traits = traits;
        }
    }

    private record Resource(
            Kind kind,
            TaskCallable<?, ?> open,
            TaskFunction<Object, Stage, Exception> elementsOf,
            TaskConsumer<Object, Exception> closeAction) {}

    private final Resource description;
    private final OpeningContext opening;
    private final LateReader reader;
    private @Nullable Object resource;
    private @Nullable Pull elements;

    /** The exception from {@link #openResource}, if any. */
    private @Nullable Throwable failure;

    private ResourcePull(OpeningContext opening, Resource description) {
        this.description = description;
        this.opening = opening;
        this.reader = opening.newLateReader();
    }

    /** Describes this source. Whether its elements can be read again depends on the inner source. */
    public static Stage of(
            String label,
            Kind kind,
            TaskCallable<?, ?> open,
            TaskFunction<Object, Stage, Exception> elementsOf,
            TaskConsumer<Object, Exception> closeAction) {
        var description = new Resource(kind, open, elementsOf, closeAction);
        return StageDescription.source(label, (opening, _) -> new ResourcePull(opening, description), kind.traits);
    }

    @Override
    public Object next() throws Exception {
        return forward(elements().next());
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        elements().pushTo(next -> to.push(forward(next)));
    }

    private Pull elements() throws Exception {
        if (failure != null) {
            throw StageFailures.sneakyThrow(failure);
        }
        Pull from = elements;
        return from == null ? open() : from;
    }

    private Pull open() throws Exception {
        Object opened = description.open.call();
        if (opened == null) {
            throw new NullPointerException("Pipeline.using: the function that opens the resource returned null");
        }
        resource = opened;
        Pull from = opening.openInner(description.elementsOf.apply(opened));
        elements = from;
        reader.end();
        return from;
    }

    @Override
    public void openResource(ContextNode context) {
        if (description.kind != Kind.PIPELINE) {
            return;
        }
        opening.segment().sources().onResourceOpened();
        Pull opened;
        try {
            opened = context.<Pull, Exception>call(this::open);
        } catch (Throwable thrown) {
            failure = thrown;
            if (!context.isCancelled() && CallerRun.isCancelledAfter(thrown)) {
                throw Exceptions.<RuntimeException>sneakyThrow(thrown); // the caller was interrupted, and stops with this exception
            }
            return;
        }
        opened.openResource(context);
    }

    @Override
    public void close(PipelineCloser closing) {
        reader.close();
        opening.segment().onStateMayChange();
        if (elements != null) {
            closing.closeAndRelease(elements); // a discard handler may need the resource
        }
        Object opened = resource;
        if (opened != null && (description.kind == Kind.LINES || !closing.keepsOpen(opening))) {
            Callable<?> closeResource = opening.run().closeFailures().recording(() -> {
                description.closeAction.accept(opened);
                return true;
            });
            // Clear the field only after the allocations above, so that a retry after an OutOfMemoryError still finds the resource.
            resource = null;
            closing.run(closeResource);
        }
    }
}
