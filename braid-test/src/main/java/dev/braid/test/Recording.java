package dev.braid.test;

import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * An immutable snapshot of the events recorded by a {@link RecordingObserver}.
 *
 * @param events the events in the order received; a task's start precedes its completion, and both fall between the start and completion of
 *     its run
 */
public record Recording(List<Event> events) {

    /** An event in a run. */
    public sealed interface Event {

        /** Returns the time since the first event of the recording. */
        Duration at();

        /** Returns the run in which the event happened. */
        Run run();
    }

    /** An event that concerns a single task. */
    public sealed interface TaskEvent extends Event {

        /** Returns the task that this event concerns. */
        Task task();

        @Override
        default Run run() {
            return task().run();
        }
    }

    /** A run started. */
    public record RunStarted(Duration at, Run run) implements Event {}

    /** A task started. */
    public record TaskStarted(Duration at, Task task) implements TaskEvent {}

    /** An attempt finished, and the task will be retried after {@code backOff}. */
    public record TaskRetried(Duration at, Task task, Outcome<?> attempt, Duration backOff) implements TaskEvent {}

    /** A hedged attempt started; {@code after} is the time since the original attempt started. */
    public record TaskHedged(Duration at, Task task, Duration after) implements TaskEvent {}

    /** A task finished; {@code elapsed} is the time since it started. */
    public record TaskEnded(Duration at, Task task, Outcome<?> outcome, Duration elapsed) implements TaskEvent {}

    /** A cancelled task was still running, with the given {@code stack}; {@code late} is the time since its cancellation. */
    public record TaskStuck(Duration at, Task task, Duration late, List<StackTraceElement> stack) implements TaskEvent {}

    /** A run finished. */
    public record RunEnded(Duration at, Run run, Summary summary) implements Event {}

    /** Creates a recording of {@code events}. */
    public Recording {
        events = List.copyOf(events);
    }

    /** Returns the events of the runs with this name. */
    public Recording of(String name) {
        return filter(event -> event.run().name().equals(name));
    }

    /** Returns the events of one run. */
    public Recording of(Run run) {
        return filter(event -> event.run().id() == run.id());
    }

    private Recording filter(Predicate<Event> wanted) {
        return new Recording(events.stream().filter(wanted).toList());
    }

    /** Returns the runs in start order. */
    public List<Run> runs() {
        return eventsOf(RunStarted.class).stream().map(RunStarted::run).toList();
    }

    /** Returns the tasks that have started, in start order. */
    public List<Task> started() {
        return eventsOf(TaskStarted.class).stream().map(TaskStarted::task).toList();
    }

    /** Returns the task completion events in completion order. */
    public List<TaskEnded> ended() {
        return eventsOf(TaskEnded.class);
    }

    /** Returns the outcomes of the finished tasks in completion order. */
    public List<Outcome<?>> outcomes() {
        return ended().stream().<Outcome<?>>map(TaskEnded::outcome).toList();
    }

    /** Returns the retries in the order they were scheduled. */
    public List<TaskRetried> retried() {
        return eventsOf(TaskRetried.class);
    }

    /** Returns the hedged attempts, which were started because the original attempt was slow. */
    public List<TaskHedged> hedged() {
        return eventsOf(TaskHedged.class);
    }

    /** Returns the reports of cancelled tasks that were still running when their grace period expired. */
    public List<TaskStuck> stuck() {
        return eventsOf(TaskStuck.class);
    }

    /** Returns the peak number of concurrently running tasks. */
    public int mostAtOnce() {
        int now = 0;
        int maxRunning = 0;
        for (Event event : events) {
            switch (event) {
                case TaskStarted started -> maxRunning = Math.max(maxRunning, ++now);
                case TaskEnded ended -> now--;
                case RunStarted _, RunEnded _, TaskRetried _, TaskHedged _, TaskStuck _ -> {}
            }
        }
        return maxRunning;
    }

    private <E extends Event> List<E> eventsOf(Class<E> type) {
        return events.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns a line for each event, such as {@code 1.5 s  crawl/17 succeeded: Page[…], after 300 ms}. */
    @Override
    public String toString() {
        return events.isEmpty() ? "(nothing was recorded)" : events.stream().map(Recording::line).collect(Collectors.joining("\n"));
    }

    private static String line(Event event) {
        return Texts.time(event.at()) + "  "
                + switch (event) {
                    case RunStarted(var at, var run) -> run.name() + " started"
                            + (run.limit().isPresent() ? ", limit " + run.limit().getAsInt() : "")
                            + (run.tasks().isPresent() ? ", " + Texts.count(run.tasks().getAsLong(), "task") : "");
                    case TaskStarted(var at, var task) -> task.name() + " started";
                    case TaskEnded(var at, var task, var outcome, var elapsed) -> task.name() + " " + Texts.outcome(outcome)
                            + ", after " + Texts.time(elapsed);
                    case TaskRetried(var at, var task, var attempt, var backOff) -> task.name() + " " + Texts.outcome(attempt)
                            + "; retrying in " + Texts.time(backOff);
                    case TaskHedged(var at, var task, var after) -> task.name() + " hedged after " + Texts.time(after);
                    case TaskStuck(var at, var task, var late, var stack) -> task.name() + " was cancelled " + Texts.time(late)
                            + " ago and is still running";
                    case RunEnded(var at, var run, var summary) -> run.name() + " finished: " + summary.succeeded() + " succeeded, "
                            + summary.failed() + " failed, " + summary.cancelled() + " cancelled"
                            + (summary.notStarted().orElse(0) == 0 ? "" : ", " + summary.notStarted().getAsLong() + " not started");
                };
    }
}
