package dev.braid.internal.run;

import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.DeadlineProgress;
import dev.braid.internal.context.Durations;
import dev.braid.internal.crew.WorkerSnapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** Describes the progress of a run, for its {@link DeadlineExceededException}. */
final class DeadlineReport {

    /** The maximum number of running tasks to list. The message shows the age and location of {@link #MAX_DETAILED} of them. */
    static final int MAX_NAMES = 16;

    private static final int MAX_DETAILED = 2;

    private DeadlineReport() {}

    private record LateTask(long index, long startedAt, Thread thread, String text) {}

    /** Describes a run at the time {@code now}; {@code deadline} describes the deadline that has passed. */
    static DeadlineProgress of(RunProgress run, String deadline, long now) {
        TaskCounts counts = run.counts();
        long done = counts.done();
        List<LateTask> running = new ArrayList<>();
        for (TaskWorker worker : run.workers()) {
            WorkerSnapshot task = worker.snapshot();
            if (task != null && !task.claims()) {
                String text = run.taskText(worker, task.epoch(), task.index());
                running.add(new LateTask(task.index(), worker.startOf(task), task.thread(), text));
            }
        }
        running.sort(Comparator.comparingLong((LateTask task) -> task.startedAt() - now));
        OptionalLong size = run.size();
        OptionalLong waiting = run.waiting(counts.ended() + running.size());

        var message = new StringBuilder(run.plan().label() + ": " + deadline)
                .append(" passed with ")
                .append(done)
                .append(size.isPresent() ? " of " + size.getAsLong() + " tasks done" : " tasks done");
        if (!running.isEmpty()) {
            message.append("; still running: ").append(describe(run, running, now));
        }
        if (waiting.isEmpty()) {
            message.append("; the rest not started");
        } else if (waiting.getAsLong() > 0) {
            message.append("; ").append(waiting.getAsLong()).append(" not started");
        }
        List<String> names = running.stream()
                .limit(MAX_NAMES)
                .map(task -> run.plan().taskName(task.index()))
                .toList();
        return new DeadlineProgress(message.toString(), done, names, waiting);
    }

    private static String describe(RunProgress run, List<LateTask> running, long now) {
        String named = running.stream()
                .limit(MAX_DETAILED)
                .map(task -> run.plan().taskName(task.index()) + " (" + (task.text().isEmpty() ? "" : task.text() + ", ")
                        + Durations.text(now - task.startedAt())
                        + run.placeOf(task.thread(), task.thread().getStackTrace()) + ")")
                .collect(Collectors.joining(", "));
        int more = running.size() - MAX_DETAILED;
        return more > 0 ? named + " and " + more + " more" : named;
    }
}
