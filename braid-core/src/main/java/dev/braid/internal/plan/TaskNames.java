package dev.braid.internal.plan;

import dev.braid.internal.text.ElementText;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a run describes its tasks in exceptions, logs and reports.
 *
 * @param function the user's naming function, or null if there is none. Given an element, the function returns an object whose string form
 *     is the name, or null if the element has no name
 * @param ofValues whether the elements are map entries, in which case the function receives the entries' values
 * @param addsNotes whether exceptions get a note that identifies the task; false if the run's tasks are parts of another task
 */
public record TaskNames(@Nullable Function<Object, ? extends @Nullable Object> function, boolean ofValues, boolean addsNotes) {

    static final TaskNames DEFAULT = new TaskNames(null, false, true);

    /** Uses each element as its own name. */
    public static final TaskNames VERBATIM = of(name -> name);

    static TaskNames of(Function<Object, ? extends @Nullable Object> function) {
        return new TaskNames(function, false, true);
    }

    /** Returns a copy that names map entries by applying the function to their values. */
    public TaskNames forEntries() {
        return function == null ? this : new TaskNames(function, true, addsNotes);
    }

    TaskNames withoutNotes() {
        return new TaskNames(function, ofValues, false);
    }

    /**
     * Returns whether the element is a small immutable value that can be described without calling user code. If so, the description may be
     * computed at any time.
     */
    public boolean isPlain(Object element) {
        return (function == null || function == VERBATIM.function) && ElementText.isPlain(element);
    }

    /** Returns whether the element has no description only because neither the policy nor the application has asked for one. */
    public boolean lacksOptIn(Object element) {
        return function == null && !ElementText.isConfigured() && ElementText.of(element).isEmpty();
    }

    /** Returns an element's abbreviated description for use in messages, or an empty string if there is no description. */
    public String brief(Object element) {
        return ElementText.brief(text(element));
    }

    /** Returns the full description of an element, or an empty string if there is none. */
    public String text(Object element) {
        if (function == null || ElementText.isForbidden()) {
            return ElementText.of(element);
        }
        try {
            Object name = function.apply(ofValues ? ((Map.Entry<?, ?>) element).getValue() : element);
            return name == null ? "" : ElementText.ofName(name);
        } catch (ClassCastException _) {
            return ElementText.of(element); // the function does not accept this type, so the policy has not opted in for it
        } catch (Throwable _) {
            return ""; // building a message must not fail
        }
    }
}
