package dev.braid.view.internal.model;

/** Says in a few words what an exception is. Does not throw, though the methods of a user's exception may. */
public final class FailureText {

    /** Stands between a message and that of its root cause. */
    public static final String CAUSED_BY = "\nCaused by: ";

    private static final int MAX_LENGTH = 2_000;

    /** Causes may form a circle. */
    private static final int MAX_CAUSES = 100;

    private FailureText() {}

    /** Returns the exception's class, or what stands in its place. */
    public static String kind(Throwable thrown) {
        return thrown instanceof FailureDetails details ? details.kind() : thrown.getClass().getName();
    }

    /** Returns the message; empty if there is none. */
    public static String message(Throwable thrown) {
        try {
            String message = thrown.getMessage();
            return message == null ? "" : ShortText.of(message, MAX_LENGTH);
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            return "";
        }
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

    private static Throwable rootCause(Throwable thrown) {
        Throwable root = thrown;
        try {
            for (int depth = 0; depth < MAX_CAUSES; depth++) {
                Throwable cause = root.getCause();
                if (cause == null) {
                    break;
                }
                root = cause;
            }
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            // the last one that could be found
        }
        return root;
    }
}
