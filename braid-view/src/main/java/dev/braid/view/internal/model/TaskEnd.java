package dev.braid.view.internal.model;

import dev.braid.Outcome;
import org.jspecify.annotations.Nullable;

/** The outcome of a task or an attempt. */
public enum TaskEnd {
    SUCCEEDED,

    /** The task returned a result that its retry rule had rejected. */
    EXHAUSTED,

    FAILED,
    CANCELLED;

    static TaskEnd of(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> SUCCEEDED;
            case Outcome.Failure<?> _ -> FAILED;
            case Outcome.Cancelled<?> _ -> CANCELLED;
        };
    }

    /** Returns a snapshot of what a failed or cancelled task threw, or null. Runs user code, so the caller must hold no lock. */
    static @Nullable Throwable thrown(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> null;
            case Outcome.Failure<?>(Throwable thrown, _) -> ExceptionSnapshot.of(thrown);
            case Outcome.Cancelled<?> cancelled -> cancelled.thrown().map(ExceptionSnapshot::of).orElse(null);
        };
    }
}
