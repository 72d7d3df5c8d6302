package dev.braid.view.internal.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;

/** Formats the stack trace of an exception and its causes, omitting frames that are irrelevant to the task. */
final class StackText {

    /** The frame limit applies per exception, so that a deep recursion does not crowd out the causes. */
    private static final int MAX_FRAMES = 100;

    private static final Pattern FRAME = Pattern.compile("\\s+(at|\\.\\.\\.) ");
    private static final Pattern JDK_FRAME = Pattern.compile("\\s+at java\\.base/");

    /** Matches Braid's internal frames and its suppressed notes. The notes only identify the task, which the report already shows. */
    private static final Pattern OF_BRAID = Pattern.compile("\\s+(at (\\S*/)?|Suppressed: )dev\\.braid\\.(pipeline\\.)?internal\\.");

    private final StringBuilder text = new StringBuilder();

    // These fields describe the exception that is currently being formatted.
    private int frames;
    private boolean hasOwnFrame;
    private boolean isBelowTask;

    private StackText() {}

    static String of(Throwable thrown) {
        var printed = new StringWriter();
        try {
            thrown.printStackTrace(new PrintWriter(printed));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            printed.append("(stack trace unavailable: ").append(e.getClass().getName()).append(')');
        }
        var stack = new StackText();
        printed.toString().lines().forEach(stack::add);
        stack.endFrames();
        return stack.text.toString();
    }

    private void add(String line) {
        boolean isOfBraid = OF_BRAID.matcher(line).lookingAt();
        if (!FRAME.matcher(line).lookingAt()) {
            endFrames();
            isBelowTask = isOfBraid;
        } else if (isOfBraid) {
            // A Braid frame below user code is where Braid called the task, and the remaining frames are the same for all tasks. A Braid
            // frame above user code only means that the task called Braid.
            isBelowTask |= hasOwnFrame;
        } else if (!isBelowTask) {
            frames++;
            hasOwnFrame |= !JDK_FRAME.matcher(line).lookingAt();
        }
        if (!isOfBraid && !isBelowTask && frames <= MAX_FRAMES) {
            text.append(line).append('\n');
        }
    }

    private void endFrames() {
        if (frames > MAX_FRAMES) {
            text.append("\t... ").append(frames - MAX_FRAMES).append(" more\n");
        }
        frames = 0;
        hasOwnFrame = false;
    }
}
