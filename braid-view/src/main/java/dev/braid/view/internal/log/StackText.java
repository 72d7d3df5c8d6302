package dev.braid.view.internal.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.regex.Pattern;

/** Prints the stack of an exception and its causes, without the frames that say nothing about the task. */
final class StackText {

    /** Of each exception, so that a recursion leaves room for the causes. */
    private static final int MAX_FRAMES = 100;

    private static final Pattern FRAME = Pattern.compile("\\s+(at|\\.\\.\\.) ");
    private static final Pattern JDK_FRAME = Pattern.compile("\\s+at java\\.base/");

    /** Braid adds suppressed exceptions that name the task, which the page does itself. */
    private static final Pattern OF_BRAID = Pattern.compile("\\s+(at (\\S*/)?|Suppressed: )dev\\.braid\\.(pipeline\\.)?internal\\.");

    private final StringBuilder text = new StringBuilder();

    // Of the current exception.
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
            isBelowTask |= hasOwnFrame; // from Braid's call of the task on, all stacks are the same; above it, the task has called Braid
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
