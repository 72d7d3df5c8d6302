package dev.braid.internal.run;

import dev.braid.internal.plan.TaskNames;
import dev.braid.internal.text.ElementText;
import org.jspecify.annotations.Nullable;

/** The name of a task and the text of its element, for a {@link dev.braid.internal.context.DeferredMessage}. Thread-safe. */
public final class TaskLabel {

    private final String name;

    private record UnnamedElement(Object value, TaskNames names) {}

    /**
     * The task's element. Null if the task has no element or {@link #text} is already known. Cleared by the thread that resolves the label.
     */
    private volatile @Nullable UnnamedElement element;

    /** Written before {@link #element} is cleared. */
    private String text = "";

    TaskLabel(String name, TaskNames names, @Nullable Object element) {
        this.name = name;
        this.element = element == null ? null : new UnnamedElement(element, names);
    }

    String name() {
        return name;
    }

    /**
     * Returns the element's text, or an empty string if there is no text. If computing the text requires user code, this method returns an
     * empty string until {@link #resolve} is called.
     */
    String text() {
        UnnamedElement known = element;
        return known != null && known.names.isPlain(known.value) ? known.names.brief(known.value) : text;
    }

    /** Computes the element's text if doing so requires user code. Never throws. */
    public void resolve() {
        UnnamedElement known = element;
        if (known != null && !known.names.isPlain(known.value)) {
            try {
                text = known.names.brief(known.value);
            } catch (Throwable _) {
                // The task is shown without a description of its element.
            }
            element = null;
        }
    }

    @Override
    public String toString() {
        return name + ElementText.inParentheses(text());
    }
}
