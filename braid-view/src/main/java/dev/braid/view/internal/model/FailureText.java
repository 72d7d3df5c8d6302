package dev.braid.view.internal.model;

import java.util.stream.Stream;

/** Summarizes a recorded exception, which is an {@link ExceptionSnapshot} or has {@link FailureDetails}. */
public final class FailureText {

    /** Separates an exception's message from the description of its root cause. */
    public static final String CAUSED_BY = "\nCaused by: ";

    private static final int MAX_LENGTH = 2_000;

    /** Limits the search for the root cause, because a cause chain can be circular. */
    private static final int MAX_CAUSES = 100;

    private FailureText() {}

    /** Returns the exception's class name, or its {@linkplain FailureDetails#kind kind} if it provides one. */
    public static String kind(Throwable thrown) {
        Throwable original = thrown instanceof ExceptionSnapshot snapshot ? snapshot.original() : thrown;
        return original instanceof FailureDetails details ? details.kind() : original.getClass().getName();
    }

    /** Returns the exception's message, or an empty string if it has none. */
    public static String message(Throwable thrown) {
        String message = thrown.getMessage();
        return message == null ? "" : ShortText.of(message, MAX_LENGTH);
    }

    /** Returns the exception's message, or its {@link #kind} if it has no message. */
    public static String describe(Throwable thrown) {
        String message = message(thrown);
        return message.isEmpty() ? kind(thrown) : message;
    }

    /** Returns the exception's message, followed by its root cause unless the message already includes it. */
    public static String withRootCause(Throwable thrown) {
        String message = message(thrown);
        Throwable root = rootCause(thrown);
        if (root == thrown || message.contains(describe(root))) {
            return message;
        }
        return message + CAUSED_BY + kind(root) + (message(root).isEmpty() ? "" : ": " + message(root));
    }

    /** Returns Braid's latest note on the exception, such as {@code map: element 129 (a.csv) failed}, or an empty string. */
    public static String note(Throwable thrown) {
        return Stream.of(thrown.getSuppressed())
                .filter(suppressed -> kind(suppressed).endsWith(".FailureNote"))
                .map(FailureText::message)
                .filter(note -> !note.matches("[^;]* (dropped|took) [^;]*;.* use handlingUnstarted.*")) // it does not say what failed
                .reduce((_, later) -> later)
                .map(note -> note.replaceFirst("; use withTaskNames [^;]*$", "")) // a list of samples would repeat the hint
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
