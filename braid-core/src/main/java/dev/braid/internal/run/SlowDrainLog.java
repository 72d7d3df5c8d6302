package dev.braid.internal.run;

import dev.braid.internal.crew.WorkerSnapshot;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import dev.braid.internal.text.Durations;
import java.lang.System.Logger.Level;

/** Logs what a drain is still waiting for after the grace period. For a cancellation, {@link StuckTaskReport} does that. */
final class SlowDrainLog {

    private final RunProgress progress;
    private final RunRole role;
    private final long graceNanos;

    private SlowDrainLog(RunProgress progress, RunRole role, long graceNanos) {
        this.progress = progress;
        this.role = role;
        this.graceNanos = graceNanos;
    }

    /** Returns the timer, which the run cancels when it finishes or is cancelled. */
    static Timer schedule(Host host, RunProgress progress, RunRole role) {
        long grace = Durations.nanos(progress.plan().threads().interruption().grace());
        var log = new SlowDrainLog(progress, role, grace);
        return host.schedule(grace, () -> host.execute(log::logAll)); // naming a task runs user code
    }

    private void logAll() {
        if (progress.callerTask != null) {
            logLoop(progress.callerTask.thread());
            return;
        }
        for (TaskWorker worker : progress.workers()) {
            WorkerSnapshot task = worker.snapshot();
            if (task != null && (task.claims() || role.runsStages())) {
                logLoop(task.thread());
            } else if (task != null) {
                ContextClassLoader.run(task.thread().getContextClassLoader(), () -> logTask(worker, task));
            }
        }
    }

    /** Logs a thread that reads the input or runs sequential stages, unless it is only waiting for another stage. */
    private void logLoop(Thread thread) {
        String place = progress.placeOutsideBraid(thread).get();
        if (!place.isEmpty()) {
            log("a source, sequential stage or sink of " + progress.plan().label() + place);
        }
    }

    private void logTask(TaskWorker worker, WorkerSnapshot task) {
        String wait = worker.waitingFor();
        String place = wait == null ? progress.placeOf(task.thread(), task.thread().getStackTrace()).get() : ", " + wait;
        TaskLabel label = progress.labelOf(worker, task.epoch(), task.index());
        label.resolve();
        if (worker.epoch() == task.epoch()) { // otherwise the attempt has finished
            log("task " + label + place);
        }
    }

    private void log(String awaited) {
        BraidLog.log(Level.WARNING, "the drain has waited " + Durations.text(graceNanos) + " for " + awaited, null);
    }
}
