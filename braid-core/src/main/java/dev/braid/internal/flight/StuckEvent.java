package dev.braid.internal.flight;

import java.util.List;
import java.util.stream.Collectors;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;
import org.jspecify.annotations.Nullable;

/** A Flight Recorder event for a task that keeps running after it has been cancelled. */
@Name("dev.braid.Stuck")
@Label("Stuck Task")
@Category("Braid")
@Description("A cancelled task that is still running after the grace period")
@StackTrace(false)
public final class StuckEvent extends Event {

    @Label("Task")
    @Description("Run name and task index")
    @Nullable String task;

    @Label("Run")
    @Nullable String run;

    @RunId
    @Label("Run Id")
    @Description("0 if the run itself was not recorded")
    long runId;

    @Label("Time Since Cancellation")
    @Description("How long ago the task was cancelled")
    @Timespan
    long late;

    @Label("Thread")
    @Description("Thread running the task")
    @Nullable Thread thread;

    @Label("Stack")
    @Description("Stack trace of the task, innermost frame first")
    @Nullable String stack;

    StuckEvent() {}

    static void record(String task, String run, long runId, long lateNanos, Thread thread, List<StackTraceElement> stack) {
        StuckEvent event = new StuckEvent();
        if (!event.shouldCommit()) {
            return;
        }
        event.task = task;
        event.run = run;
        event.runId = runId;
        event.late = lateNanos;
        event.thread = thread;
        event.stack = stack.stream().map(StackTraceElement::toString).collect(Collectors.joining("\n"));
        event.commit();
    }
}
