package dev.braid.pipeline.internal.graph;

import dev.braid.pipeline.internal.result.PendingResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records what stages and sinks do with each element, so that each result of a parallel stage is either received by user code or discarded
 * once.
 *
 * <p>A result that has a discard handler travels inside a {@link TrackedElement}, which user code must never see. Looking results up by
 * identity instead would not work, because the same ID may be a source element and a result of several stages. Other elements travel
 * unwrapped, and for them each method here performs only a type check. A stage that pulls an element must do one of the following:
 *
 * <ul>
 * <li>return it, either as it is or as the input of a {@linkplain Signal#failed failed element},
 * <li>{@linkplain #lend lend} it to a function, and then {@linkplain #passOn pass on} what the function returns,
 * <li>{@linkplain #lendForInspection lend it for inspection} to a predicate or a consumer, and then {@linkplain #takeBack take it back} or
 *     release it,
 * <li>let user code {@linkplain #receive receive} it,
 * <li>{@linkplain #skip skip} it, if dropping it is the stage's purpose,
 * <li>{@linkplain #release release} it. When a stage is {@linkplain PipelineCloser#release closed}, it releases the elements that it still
 *     holds.
 * </ul>
 */
public final class Ownership {

    private Ownership() {}

    /** Returns the user's object for a function that only inspects it, such as a key function. */
    public static Object valueOf(Object element) {
        return element instanceof TrackedElement tracked ? tracked.wrapped() : element;
    }

    /** Returns the argument to pass to a mapping function. The caller must then call {@link #passOn}, unless the function throws. */
    public static Object lend(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.lend();
            return tracked.argument();
        }
        return element;
    }

    /**
     * Returns the element to emit after a function has been called with {@code element}. If the function returned its own argument, the
     * element remains tracked. Otherwise, the element is released and the function's result is returned.
     */
    public static Object passOn(Object element, Object returned) {
        if (element instanceof TrackedElement tracked) {
            if (tracked.isPassedOnAs(returned)) {
                tracked.takeBack();
                return tracked;
            }
            tracked.release();
        }
        return returned;
    }

    /**
     * Returns the argument to pass to a predicate or consumer. The element then counts as received by user code, unless the stage calls
     * {@link #takeBack}.
     */
    public static Object lendForInspection(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.lend();
            return tracked.wrapped();
        }
        return element;
    }

    /** Undoes {@link #lend} or {@link #lendForInspection} for an element that continues downstream unchanged, and returns the element. */
    public static Object takeBack(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.takeBack();
        }
        return element;
    }

    /** Transfers ownership of the element to user code, and returns the user's object. */
    public static Object receive(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.onHandedOver();
            return tracked.wrapped();
        }
        return element;
    }

    /**
     * Like {@link #receive}, but for a reader outside the run. Returns null if another thread has closed the run and discarded the element.
     */
    public static @Nullable Object tryReceive(Object element) {
        return element instanceof TrackedElement tracked && !tracked.lend() ? null : receive(element);
    }

    /** Returns the user's object for inclusion in the sink's result. The object is still discarded if the sink throws. */
    public static Object keepForCaller(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.tracker().markReturned(tracked.results());
            return tracked.wrapped();
        }
        return element;
    }

    /** Releases an element that a stage drops on purpose. The element's results may be closed, but are never undone. */
    public static void skip(@Nullable Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.tracker().markSkipped(tracked.results());
            tracked.release();
        }
    }

    /** Like {@link #skip}, for an element that {@code count()} has counted. */
    public static void count(Object element) {
        if (element instanceof TrackedElement tracked) {
            tracked.tracker().markCounted(tracked.results());
            tracked.release();
        }
    }

    /** Releases a regular or failed element. Its results are discarded, unless user code has received them or may still receive them. */
    public static void release(@Nullable Object element) {
        TrackedElement tracked = trackedIn(element);
        if (tracked != null) {
            tracked.release();
        }
    }

    /** Returns a copy of a regular or failed element. The copy is passed on or released independently of the original. */
    public static Object share(Object element) {
        TrackedElement tracked = trackedIn(element);
        if (tracked == null) {
            return element;
        }
        return element instanceof Signal failed ? Signal.failed(failed.failure(), tracked.share()) : tracked.share();
    }

    /**
     * Transfers tracking from {@code element} to {@code container}, and returns the new element. The container holds the
     * {@linkplain #valueOf value} of {@code element}.
     */
    public static Object moveInto(Object container, Object element) {
        if (!(element instanceof TrackedElement tracked)) {
            return container;
        }
        TrackedElement moved = TrackedElement.containing(container, tracked.results());
        HeldElements holder = tracked.holder();
        if (holder != null) {
            holder.add(moved);
        }
        tracked.release();
        return moved;
    }

    /**
     * Returns an unmodifiable list of the values of {@code elements}, as a new element. The caller must still release the original
     * elements.
     */
    public static Object shareInList(Collection<Object> elements) {
        List<Object> values = new ArrayList<>(elements.size());
        List<PendingResult> results = new ArrayList<>();
        for (Object element : elements) {
            values.add(valueOf(element));
            if (element instanceof TrackedElement tracked) {
                results.addAll(tracked.results());
            }
        }
        List<Object> list = Collections.unmodifiableList(values);
        return results.isEmpty() ? list : TrackedElement.containing(list, results);
    }

    /**
     * Returns {@code element} if it is a tracked element. If {@code element} is a failed element with a tracked input, returns that input.
     * Otherwise returns null.
     */
    static @Nullable TrackedElement trackedIn(@Nullable Object element) {
        return (element instanceof Signal failed ? failed.element() : element) instanceof TrackedElement tracked ? tracked : null;
    }
}
