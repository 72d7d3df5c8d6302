package dev.braid.internal.run;

import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.crew.WorkerSnapshot;
import dev.braid.internal.host.Host;
import dev.braid.internal.text.Durations;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A task that a {@link DeadlineReport} shows in detail.
 *
 * <p>Capturing another thread's stack costs more than everything else in a call that times out. So when many deadlines pass at once, the
 * stack of a parked task is not captured. The interrupt makes nearly every such task throw an exception that shows the same location.
 */
final class LateTask {

    private final long index;
    private final TaskLabel label;
    private final long age;

    /** Describes the task's location; null while the location is unknown. Written at the deadline, or later by the task's thread. */
    private volatile @Nullable Supplier<String> place;

    LateTask(RunProgress run, TaskWorker worker, WorkerSnapshot task, long age, Host host) {
        this.index = task.index();
        this.label = run.labelOf(worker, task.epoch(), task.index());
        this.age = age;
        Thread thread = task.thread();
        String wait = worker.waitingFor();
        if (wait != null) {
            this.place = () -> ", " + wait;
        } else if (worker.currentWait() instanceof NestedRunWait attempts) {
            this.place = attempts.placeAtDeadline();
        } else if (!run.plan().interruptsTasks() || !isParkedLocally(thread) || host.mayCaptureStack()) {
            this.place = run.placeOf(thread, thread.getStackTrace());
        }
    }

    private static boolean isParkedLocally(Thread thread) {
        Thread.State state = thread.getState();
        return (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING) && Waiter.placeOf(thread) == null;
    }

    long index() {
        return index;
    }

    /** Returns the location with a leading comma, or an empty string if the location is unknown. */
    String place() {
        Supplier<String> known = place;
        return known == null ? "" : known.get();
    }

    void onThrew(Throwable thrown) {
        Throwable interrupt = place == null ? CancellationReports.interruptIn(thrown) : null;
        if (interrupt != null) {
            place = () -> StackFrames.place(interrupt.getStackTrace(), Stream.empty());
        }
    }

    void resolveName() {
        label.resolve();
    }

    @Override
    public String toString() {
        String text = label.text();
        return label.name() + " (" + (text.isEmpty() ? "" : text + ", ") + Durations.text(age) + place() + ")";
    }
}
