package dev.braid.internal.flight;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import org.jspecify.annotations.Nullable;

/** A Flight Recorder event that spans a run, from its start until its last task finishes. */
@Name("dev.braid.Run")
@Label("Run")
@Category("Braid")
@Description("A run, from its start until its last task finishes")
@StackTrace(false)
public final class RunEvent extends Event {

    @RunId
    @Label("Run Id")
    long runId;

    @Label("Name")
    @Nullable String name;

    @Label("Limit")
    @Description("Concurrency limit, or -1 if unlimited")
    int limit;

    @Label("Succeeded")
    @Description("Number of tasks that succeeded")
    long succeeded;

    @Label("Failed")
    @Description("Number of tasks that failed")
    long failed;

    @Label("Cancelled")
    @Description("Number of tasks that were cancelled and produced no result")
    long cancelled;

    @Label("Not Started")
    @Description("Number of tasks that never started, or -1 if unknown")
    long notStarted;

    @Label("Cause")
    @Description("Cause of cancellation, if any: the first failure, a deadline, an interrupt, or having enough results")
    @Nullable String cause;

    RunEvent() {}

    /** Creates an event and starts timing the run. */
    public static RunEvent start() {
        RunEvent event = new RunEvent();
        event.begin();
        return event;
    }

    /** Stops timing the run, and returns whether the caller should {@link #record} the event. */
    public boolean finish() {
        end();
        return shouldCommit();
    }

    public void record(
            long runId, String name, int limit, long succeeded, long failed, long cancelled, long notStarted, @Nullable String cause) {
        this.runId = runId;
        this.name = name;
        this.limit = limit;
        this.succeeded = succeeded;
        this.failed = failed;
        this.cancelled = cancelled;
        this.notStarted = notStarted;
        this.cause = cause;
        commit();
    }
}
