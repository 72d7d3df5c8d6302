package dev.braid.pipeline.internal.source;

import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.LateReader;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Emits the elements of a resource. Each run opens the resource and always closes it. */
public final class ResourcePull extends Pull {

    private final TaskCallable<?, ?> open;
    private final TaskFunction<Object, Stage, Exception> elementsOf;
    private final TaskConsumer<Object, Exception> closeAction;
    private final OpeningContext opening;
    private final LateReader reader;
    private @Nullable Object resource;
    private @Nullable Pull elements;

    private ResourcePull(
            OpeningContext opening,
            TaskCallable<?, ?> open,
            TaskFunction<Object, Stage, Exception> elementsOf,
            TaskConsumer<Object, Exception> closeAction) {
        this.open = open;
        this.elementsOf = elementsOf;
        this.closeAction = closeAction;
        this.opening = opening;
        this.reader = opening.newLateReader();
    }

    /** Describes this source. Whether its elements can be read again depends on the inner source. */
    public static Stage of(
            String label,
            TaskCallable<?, ?> open,
            TaskFunction<Object, Stage, Exception> elementsOf,
            TaskConsumer<Object, Exception> closeAction) {
        return StageDescription.source(
                label, (opening, _) -> new ResourcePull(opening, open, elementsOf, closeAction), Trait.READS_LATER, Trait.WRAPS_SOURCES);
    }

    @Override
    public Object next() throws Exception {
        Pull from = elements;
        if (from == null) {
            Object opened = open.call();
            if (opened == null) {
                throw new NullPointerException("Pipeline.using: the function that opens the resource returned null");
            }
            resource = opened;
            elements = from = opening.openInner(elementsOf.apply(opened));
            reader.end();
        }
        return forward(from.next());
    }

    @Override
    public void close(PipelineCloser closing) {
        reader.close();
        if (elements != null) {
            closing.closeAndRelease(elements); // a discard handler may need the resource
        }
        Object opened = resource;
        if (opened != null) {
            Callable<?> closeResource = opening.run().closeFailures().recording(() -> {
                closeAction.accept(opened);
                return true;
            });
            // Clear the field only after the allocations above, so that a retry after an OutOfMemoryError still finds the resource.
            resource = null;
            closing.run(closeResource);
        }
    }
}
