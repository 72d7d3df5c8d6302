package dev.braid.internal.run;

import dev.braid.RunInfo;
import dev.braid.internal.text.Durations;
import dev.braid.internal.text.SafeText;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;

/** Formats live runs as text. */
public final class RunFormatter {

    private static final String INDENT = "    ";

    private RunFormatter() {}

    public static String of(RunInfo run) {
        StringJoiner lines = new StringJoiner("\n");
        lines.add(head(run));
        run.tasks().forEach(task -> lines.add(INDENT + task.toString().replace("\n", "\n" + INDENT)));
        run.pull().ifPresent(pull -> lines.add(INDENT + pull.toString().replace("\n", "\n" + INDENT)));
        return lines.toString();
    }

    private static String head(RunInfo run) {
        StringJoiner parts = new StringJoiner(", ");
        parts.add(run.name() + ": " + run.form());
        parts.add(run.limit().isPresent() ? "limit " + run.limit().getAsInt() : "unlimited");
        parts.add(age(run.age()));
        parts.add("run " + run.id() + (run.around().isPresent() ? " in run " + run.around().getAsLong() : ""));
        StringJoiner counts = new StringJoiner(", ");
        add(counts, run.succeeded(), "succeeded");
        add(counts, run.failed(), "failed");
        add(counts, run.cancelled(), "cancelled");
        counts.add(run.tasks().size() + " running");
        run.waiting().ifPresent(waiting -> add(counts, waiting, "waiting"));
        return parts + "; " + counts + run.cause().map(cause -> "; cancelled: " + SafeText.of(cause)).orElse("");
    }

    private static void add(StringJoiner counts, long tasks, String how) {
        if (tasks > 0) {
            counts.add(tasks + " " + how);
        }
    }

    public static String age(Duration age) {
        return Durations.text(Durations.nanos(age));
    }

    /** Formats a thread, followed by its stack trace with one frame per line. */
    public static String thread(Thread thread, List<StackTraceElement> stack) {
        StringBuilder text = new StringBuilder(", thread #").append(thread.threadId());
        for (StackTraceElement frame : ownFrames(stack)) {
            text.append('\n').append(INDENT).append("at ").append(frame);
        }
        return text.toString();
    }

    /**
     * Returns the task's own frames. The frames below them belong to Braid or the JDK, and depend only on the policy. A task that is
     * waiting before its function is called, for example for permits, has no frames of its own. In that case Braid's frames are returned,
     * because they show what the task is waiting for.
     */
    private static List<StackTraceElement> ownFrames(List<StackTraceElement> stack) {
        int end = 0;
        while (end < stack.size() && !isTaskRunner(stack.get(end))) {
            end++;
        }
        for (int last = end; last > 0; last--) {
            if (StackFrames.isUserFrame(stack.get(last - 1))) {
                return stack.subList(0, last);
            }
        }
        return stack.subList(0, end);
    }

    private static boolean isTaskRunner(StackTraceElement frame) {
        String method = frame.getMethodName();
        return frame.getClassName().equals(TaskRunner.class.getName()) && (method.equals("perform") || method.equals("claim"));
    }
}
