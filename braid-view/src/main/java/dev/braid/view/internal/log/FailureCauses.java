package dev.braid.view.internal.log;

import dev.braid.view.internal.model.FailureText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Groups a run's failures by cause. Failures share a cause if their kind and {@linkplain MessagePattern message pattern} match. */
final class FailureCauses {

    private static final int MAX_CAUSES = 1_000;

    /** The catch-all cause for new kinds of failure once {@link #MAX_CAUSES} is reached. */
    private static final String OTHERS = "other failures";

    /** The cause of failures that were dropped because the recorder had stalled. */
    private static final String UNKNOWN = "unknown cause";

    /**
     * A cause of failures. The message and detail come from its first occurrence.
     *
     * @param number the ID of the cause, starting at 1
     */
    record Cause(int number, String kind, String pattern, String message, String detail) {}

    /**
     * A failure of a task or an attempt.
     *
     * @param isFirst whether this is the first failure with this cause
     */
    record Failure(Cause cause, boolean isFirst, String message) {}

    private final DetailBudget details;
    private final Map<String, Cause> causes = new HashMap<>();
    private final List<Cause> newCauses = new ArrayList<>();

    FailureCauses(DetailBudget details) {
        this.details = details;
    }

    /** Records a failure of the task named {@code task} and assigns it to a cause. */
    Failure add(Throwable thrown, String task) {
        String message = FailureText.withRootCause(thrown);
        String kind = FailureText.kind(thrown);
        String pattern = MessagePattern.of(message, task);
        if (causes.size() >= MAX_CAUSES && !causes.containsKey(kind + ": " + pattern)) {
            kind = OTHERS;
            pattern = "";
        }
        Cause cause = causes.get(kind + ": " + pattern);
        if (cause != null) {
            return new Failure(cause, false, message);
        }
        cause = new Cause(causes.size() + 1, kind, pattern, message, details.take(thrown));
        causes.put(kind + ": " + pattern, cause);
        newCauses.add(cause);
        return new Failure(cause, true, message);
    }

    /** Returns the placeholder cause for failures that were counted but not recorded. */
    Cause unknown() {
        Cause cause = causes.get(UNKNOWN);
        if (cause == null) {
            cause = new Cause(causes.size() + 1, UNKNOWN, "", "", "");
            causes.put(UNKNOWN, cause);
            newCauses.add(cause);
        }
        return cause;
    }

    /** Returns the causes that were added since the last call. */
    List<Cause> takeNew() {
        List<Cause> taken = List.copyOf(newCauses);
        newCauses.clear();
        return taken;
    }
}
