package dev.braid.view.internal.model;

import java.util.stream.Stream;

/** Summarizes a recorded exception, which is an {@link ExceptionSnapshot} or has {@link FailureDetails}. */
public final class FailureText {

    /** Stands between a message and that of its root cause. */
    public static final String CAUSED_BY = "\nCaused by: ";

    private static final int MAX_LENGTH = 2_000;

    /** Causes may form a circle. */
    private static final int MAX_CAUSES = 100;

    private FailureText() {}

    /** Returns the exception's class, or what stands in its place. */
    public static String kind(Throwable thrown) {
        Throwable original = thrown instanceof ExceptionSnapshot snapshot ? snapshot.original() : thrown;
        return original instanceof FailureDetails details ? details.kind() : original.getClass().getName();
    }

    /** Returns the message; empty if there is none. */
    public static String message(Throwable thrown) {
        String message = thrown.getMessage();
        return message == null ? "" : ShortText.of(message, MAX_LENGTH);
    }

    /** Returns the message, or the kind if there is none. */
    public static String describe(Throwable thrown) {
        String message = message(thrown);
        return message.isEmpty() ? kind(thrown) : message;
    }

    /** Returns the message, and the root cause unless the message quotes that. */
    public static String withRootCause(Throwable thrown) {
        String message = message(thrown);
        Throwable root = rootCause(thrown);
        if (root == thrown || message.contains(describe(root))) {
            return message;
        }
        return message + CAUSED_BY + kind(root) + (message(root).isEmpty() ? "" : ": " + message(root));
    }

    /** Returns Braid's latest note on the exception, such as {@code map: element 129 (a.csv) failed}; empty if it has none. */
    public static String note(Throwable thrown) {
        return Stream.of(thrown.getSuppressed())
                .filter(suppressed -> kind(suppressed).endsWith(".FailureNote"))
                .reduce((_, later) -> later)
                .map(FailureText::message)
                .orElse("");
    }

    private static Throwable rootCause(Throwable thrown) {
        Throwable root = thrown;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }
}
