package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.SkippedElement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stands in the stream in place of an element: the end, or a failed element on its way to the stage that handles it. */
public final class Signal implements SkippedElement {

    /** No more elements follow. */
    public static final Signal END = new Signal(null, null);

    private final @Nullable Throwable failure;
    private final @Nullable Object element;

    private Signal(@Nullable Throwable failure, @Nullable Object element) {
        this.failure = failure;
        this.element = element;
    }

    /**
     * Returns a failed element.
     *
     * @param element the input of the stage that failed, which may be tracked; null for a failure at the end of the elements
     */
    public static Signal failed(Throwable failure, @Nullable Object element) {
        return new Signal(Objects.requireNonNull(failure), element);
    }

    /** Whether {@code next} is a failed element. */
    public static boolean isFailed(Object next) {
        return next instanceof Signal signal && signal != END;
    }

    /** Returns why the element has failed. Must not be called on {@link #END}. */
    public Throwable failure() {
        return Objects.requireNonNull(failure);
    }

    /** Returns what the stage that failed had received; null for a failure at the end of the elements, and for {@link #END}. */
    public @Nullable Object element() {
        return element;
    }
}
