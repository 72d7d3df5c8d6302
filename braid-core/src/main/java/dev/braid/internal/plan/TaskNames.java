package dev.braid.internal.plan;

import dev.braid.internal.text.ElementText;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a run describes its tasks in exceptions, logs and reports.
 *
 * @param function returns an object whose text names an element, or null for no name; null if the user gave no such function
 * @param ofValues whether the elements are the entries of a map, whose values the function receives
 * @param addsNotes whether an exception gets a note about its task. It does not if the run's tasks are parts of another task
 */
public record TaskNames(@Nullable Function<Object, ? extends @Nullable Object> function, boolean ofValues, boolean addsNotes) {

    static final TaskNames DEFAULT = new TaskNames(null, false, true);

    /** For elements that are names already. */
    public static final TaskNames VERBATIM = of(name -> name);

    static TaskNames of(Function<Object, ? extends @Nullable Object> function) {
        return new TaskNames(function, false, true);
    }

    /** Returns the same names for the entries of a map. */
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

    /** Returns the text of a task with this element as messages show it; empty if it has none. */
    public String brief(Object element) {
        return ElementText.brief(text(element, ElementText.BRIEF));
    }

    /** Returns the whole text of a task with this element; empty if it has none. */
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
            return ElementText.of(element, length); // the policy also runs tasks of other types than the function takes
        } catch (Throwable _) {
            return ""; // building a message must not fail
        }
    }
}
