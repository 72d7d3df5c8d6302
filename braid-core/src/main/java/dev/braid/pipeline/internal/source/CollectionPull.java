package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.Collection;

/** Emits the elements that a collection contains when the pipeline is opened. */
public final class CollectionPull extends SourcePull {

    private final Object[] elements;
    private int index;

    private CollectionPull(OpeningContext opening, Object[] elements) {
        super(opening);
        this.elements = elements;
    }

    public static Stage of(Collection<?> collection) {
        return StageDescription.source("elements", (opening, _) -> new CollectionPull(opening, copyOf(collection)));
    }

    private static Object[] copyOf(Collection<?> collection) {
        Object[] elements = collection.toArray();
        for (int i = 0; i < elements.length; i++) {
            if (elements[i] == null) {
                throw new NullPointerException("elements[" + i + "] is null; null elements are not allowed");
            }
        }
        return elements;
    }

    @Override
    public Object next() throws Exception {
        if (index == elements.length) {
            return Signal.END;
        }
        checkpoint();
        return emit(elements[index++]);
    }

    /** Emits all the parts of an outer element that has already been read, as {@code flatMapAll} does. */
    @Override
    void onDrain() {
        if (!opening().origin().isInner()) {
            super.onDrain();
        }
    }

    @Override
    public boolean isExhausted() {
        return index == elements.length;
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        boolean wanted = true;
        while (wanted && index < elements.length) {
            checkpoint();
            wanted = to.push(emit(elements[index++]));
        }
    }

    @Override
    public void close(PipelineCloser closing) {}
}
