package dev.braid.internal.flight;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import jdk.jfr.Timespan;
import org.jspecify.annotations.Nullable;

/** A Flight Recorder event that spans a task from start to finish. */
@Name("dev.braid.Task")
@Label("Task")
@Category("Braid")
@Description("A task from start to finish, including all attempts and their waits")
@Threshold("10 ms")
@StackTrace(false)
public final class TaskEvent extends Event {

    @Label("Name")
    @Description("Run name and task index")
    @Nullable String name;

    @Label("Run")
    @Nullable String run;

    @RunId
    @Label("Run Id")
    long runId;

    @Label("Index")
    @Description("Zero-based position in the input")
    long index;

    @Label("Outcome")
    @Description("succeeded, failed or cancelled")
    @Nullable String outcome;

    @Label("Attempts")
    @Description("Number of attempts")
    int attempts;

    @Label("Waited")
    @Description("Time the task waited to start, measured from the start of the run or from when it was forked")
    @Timespan
    long waited;

    @Label("Failure")
    @Description("Exception class, if the task failed")
    @Nullable Class<?> failure;

    @Label("Message")
    @Description("Exception message")
    @Nullable String message;

    TaskEvent() {}

    /** Creates an event and starts timing a task that waited {@code waitedNanos} to start. */
    public static TaskEvent start(long waitedNanos) {
        TaskEvent event = new TaskEvent();
        event.waited = waitedNanos;
        event.begin();
        return event;
    }

    /** Stops timing the task, and returns whether the caller should {@link #record} the event. */
    public boolean finish() {
        end();
        return shouldCommit();
    }

    public void record(
            String name, String run, long runId, long index, String outcome, int attempts) {
        this.name = name;
        this.run = run;
        this.runId = runId;
        this.index = index;
        this.outcome = outcome;
        this.attempts = attempts;
        commit();
    }

    /** Sets the task's failure. Must be called before {@link #record}. */
    public void setFailure(Class<?> exception, @Nullable String text) {
        this.failure = exception;
        this.message = text;
    }
}
