package dev.braid.view.internal.model;

import dev.braid.Outcome;
import org.jspecify.annotations.Nullable;

/** How a task or an attempt ended. */
public enum TaskEnd {
    SUCCEEDED,
    FAILED,
    CANCELLED;

    static TaskEnd of(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> SUCCEEDED;
            case Outcome.Failure<?> _ -> FAILED;
            case Outcome.Cancelled<?> _ -> CANCELLED;
        };
    }

    /** Returns the exception with which a failed or cancelled task ended; null if there is none. */
    static @Nullable Throwable thrown(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> null;
            case Outcome.Failure<?>(Throwable thrown, _) -> thrown;
            case Outcome.Cancelled<?> cancelled -> cancelled.thrown().orElse(null);
        };
    }
}
