package dev.braid.internal.flight;

import java.util.List;
import jdk.jfr.FlightRecorder;

/** Reports which of Braid's events Flight Recorder is currently recording. Safe to use even without the {@code jdk.jfr} module. */
public final class Flight {

    // Whether the jdk.jfr module is available. A runtime image may omit the module, or a class loader may hide it.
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

    /** Returns whether run events or task events are currently enabled. */
    public static boolean recordsRuns() {
        return isOn() && (Events.RUN.isEnabled() || Events.TASK.isEnabled());
    }

    /** Returns whether task events are currently enabled. A task is recorded only if it also exceeds the duration threshold. */
    public static boolean recordsTasks() {
        return isOn() && Events.TASK.isEnabled();
    }

    public static void recordStuckTask(String task, String run, long runId, long lateNanos, Thread thread, List<StackTraceElement> stack) {
        if (isOn()) {
            StuckEvent.record(task, run, runId, lateNanos, thread, stack);
        }
    }

    // Checked before any event is created. Creating the first event in a JVM takes about 80 ms, because the recorder then registers all of
    // the JDK's events. None of Braid's events can be enabled until a recording has initialized the recorder.
    private static boolean isOn() {
        return PRESENT && FlightRecorder.isInitialized();
    }

    /** One event of each type, used only to check whether the type is enabled. */
    private static final class Events {

        static final RunEvent RUN = new RunEvent();
        static final TaskEvent TASK = new TaskEvent();
    }
}
