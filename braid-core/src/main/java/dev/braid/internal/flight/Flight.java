package dev.braid.internal.flight;

import java.util.List;
import jdk.jfr.FlightRecorder;

/** Shows which of Braid's events the Flight Recorder currently records. Works without the module {@code jdk.jfr} too. */
public final class Flight {

    // A runtime image may lack the module, and a class loader may hide it.
    private static final boolean PRESENT = isPresent();

    private Flight() {}

    private static boolean isPresent() {
        try {
            Class.forName("jdk.jfr.FlightRecorder", false, Flight.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }

    /** Returns whether a run that begins now, or its tasks, are to be recorded. */
    public static boolean recordsRuns() {
        return isOn() && (Events.RUN.isEnabled() || Events.TASK.isEnabled());
    }

    /** Returns whether a task that begins now is to be recorded if it exceeds the threshold. */
    public static boolean recordsTasks() {
        return isOn() && Events.TASK.isEnabled();
    }

    public static void recordStuckTask(String task, String run, long runId, long lateNanos, Thread thread, List<StackTraceElement> stack) {
        if (isOn()) {
            StuckEvent.record(task, run, runId, lateNanos, thread, stack);
        }
    }

    // Checked before any event is created: the first event of a JVM takes some 80 ms, because the recorder then registers all events of the
    // JDK. Until some recording has initialized the recorder, none of Braid's events can be enabled.
    private static boolean isOn() {
        return PRESENT && FlightRecorder.isInitialized();
    }

    /** One event of each type, only to check whether the type is enabled. */
    private static final class Events {

        static final RunEvent RUN = new RunEvent();
        static final TaskEvent TASK = new TaskEvent();
    }
}
