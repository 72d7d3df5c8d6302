package dev.braid.pipeline.internal.graph;

import dev.braid.internal.run.SkippedElement;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A marker that takes the place of an element in the stream. It represents either the end of the stream or a failed element on its way to
 * the stage that handles it.
 */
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
     * @param element the input of the stage that failed, which may be tracked; null if the stage failed after its last input
     */
    public static Signal failed(Throwable failure, @Nullable Object element) {
        return new Signal(Objects.requireNonNull(failure), element);
    }

    /** Whether {@code next} is a failed element. */
    public static boolean isFailed(Object next) {
        return next instanceof Signal signal && signal != END;
    }

    /** Returns the exception that caused the element to fail. Must not be called on {@link #END}. */
    public Throwable failure() {
        return Objects.requireNonNull(failure);
    }

    /** Returns the input of the stage that failed. Returns null for {@link #END}, or if the stage failed after its last input. */
    public @Nullable Object element() {
        return element;
    }
}
