package dev.braid.pipeline;

import dev.braid.Outcome;

/** Test helpers that unwrap and format outcomes. */
final class Outcomes {

    private Outcomes() {}

    /** Returns the value of a success, or throws the exception of a failure. */
    static <T> T value(Outcome<T> outcome) throws Exception {
        return switch (outcome) {
            case Outcome.Success<T>(T value, _) -> value;
            case Outcome.Failure<T>(Exception exception, _) -> throw exception;
            case Outcome.Failure<T>(Throwable thrown, _) -> throw new AssertionError(thrown);
            case Outcome.Cancelled<T>(Throwable cause, _, _) -> throw new AssertionError("the task was unexpectedly cancelled", cause);
        };
    }

    /** Formats an outcome as its value or failure message, followed by the number of attempts. */
    static String text(Outcome<?> outcome) {
        return switch (outcome) {
            case Outcome.Success<?>(Object value, int attempts) -> value + " at " + attempts;
            case Outcome.Failure<?>(Throwable thrown, int attempts) -> thrown.getMessage() + " at " + attempts;
            case Outcome.Cancelled<?>(Throwable cause, _, _) -> "cancelled: " + cause;
        };
    }
}
