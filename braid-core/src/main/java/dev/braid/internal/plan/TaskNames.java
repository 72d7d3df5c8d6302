package dev.braid.internal.plan;

import dev.braid.internal.text.ElementText;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a run describes its tasks in exceptions, logs and reports.
 *
 * @param function the user's naming function, or null if there is none. It maps an element to an object whose text is the name, or to null
 *     if the element has no name
 * @param ofValues whether the elements are map entries, in which case the function receives their values
 * @param addsNotes whether exceptions get a note that identifies their task; false if the run's tasks are parts of another task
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

    /** Returns whether the element is a small immutable value whose text needs no user code, and so may be computed at any time. */
    public boolean isPlain(Object element) {
        return (function == null || function == VERBATIM.function) && ElementText.isPlain(element);
    }

    /** Returns the abbreviated description of an element that messages show, or an empty string if there is none. */
    public String brief(Object element) {
        return ElementText.brief(text(element, ElementText.BRIEF));
    }

    /** Returns the full description of an element, or an empty string if there is none. */
    public String text(Object element) {
        return text(element, ElementText.MAX_LENGTH);
    }

    private String text(Object element, int length) {
        if (function == null || !ElementText.isEnabled()) {
            return ElementText.of(element, length);
        }
        try {
            Object name = function.apply(ofValues ? ((Map.Entry<?, ?>) element).getValue() : element);
            return name == null ? "" : ElementText.ofName(name);
        } catch (ClassCastException _) {
            return ElementText.of(element, length); // the policy is also used for element types that the function does not accept
        } catch (Throwable _) {
            return ""; // building a message must not fail
        }
    }
}
