package dev.braid.internal.run;

import dev.braid.Observer;
import dev.braid.internal.flight.Flight;
import dev.braid.internal.observe.RunObservation;
import dev.braid.internal.observe.TaskObservation;
import dev.braid.internal.text.Durations;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Notifies the log, Flight Recorder and observers that a cancelled task is still running. */
final class StuckTaskReport {

    private static final String REPEATED = "; its interrupt was repeated, which can abort a cleanup (see withCleanUpTime)";

    private StuckTaskReport() {}

    static void report(
            RunProgress progress, @Nullable RunObservation observation, TaskWorker worker, long epoch, Thread thread, long lateNanos) {
        TaskObservation task = worker.observation();
        List<StackTraceElement> stack = List.of(thread.getStackTrace());
        TaskLabel label = progress.labelOf(worker, epoch, worker.index());
        label.resolve();
        if (!worker.isRunningCancelled(epoch)) {
            return; // the task has finished, and the stack may belong to the next task
        }
        Observer.Run run = observation == null ? null : observation.run();
        String runName = run == null ? progress.plan().label() : run.name();
        Flight.recordStuckTask(label.name(), runName, run == null ? 0 : run.id(), lateNanos, thread, stack);
        boolean awaitsAttempts = worker.currentWait() instanceof NestedRunWait;
        System.getLogger("dev.braid")
                .log(
                        Level.WARNING,
                        "task {0} was cancelled {1} ago and is still running{2}{3}",
                        label.toString(),
                        Durations.text(lateNanos),
                        awaitsAttempts
                                ? ", waiting for its attempts" // each attempt gets its own warning
                                : progress.placeOf(thread, stack.toArray(new StackTraceElement[0])).get(),
                        !awaitsAttempts && worker.isInterruptRepeated(epoch) ? REPEATED : "");
        if (task != null) {
            task.stuck(() -> worker.isRunningCancelled(epoch), Duration.ofNanos(lateNanos), stack);
        }
    }
}
