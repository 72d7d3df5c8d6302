package dev.braid.spring.actuate;

import dev.braid.RunInfo;
import dev.braid.RunInfo.TaskInfo;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The JSON representation of a {@link RunInfo}. Null components are omitted.
 *
 * @param limit the concurrency limit, or null if unlimited
 * @param waiting the number of tasks that have not started, or null if unknown
 * @param cause the cause of the cancellation, or null if the run is not cancelled
 * @param around the ID of the enclosing run, if any
 * @param pull the stack of the thread that is blocked reading the next input element, if any
 */
record RunView(
        long id,
        String name,
        String form,
        @Nullable Integer limit,
        long ageMillis,
        long succeeded,
        long failed,
        long cancelled,
        @Nullable Long waiting,
        @Nullable String cause,
        @Nullable Long around,
        List<TaskView> tasks,
        @Nullable List<String> pull) {

    /** The JSON representation of a {@link TaskInfo}. */
    record TaskView(String name, long ageMillis, boolean cancelled, @Nullable String waitingFor, long thread, List<String> stack) {

        private static TaskView of(TaskInfo task) {
            return new TaskView(
                    task.name(),
                    task.age().toMillis(),
                    task.cancelled(),
                    task.waitingFor().orElse(null),
                    task.thread().threadId(),
                    frames(task.toString()));
        }
    }

    static RunView of(RunInfo run) {
        return new RunView(
                run.id(),
                run.name(),
                run.form(),
                orNull(run.limit()),
                run.age().toMillis(),
                run.succeeded(),
                run.failed(),
                run.cancelled(),
                orNull(run.waiting()),
                run.cause().map(Throwable::toString).orElse(null),
                orNull(run.around()),
                run.tasks().stream().map(TaskView::of).toList(),
                run.pull().map(pull -> frames(pull.toString())).orElse(null));
    }

    /** Extracts the stack frames from a task's {@code toString()}, which already omits the frames common to all tasks. */
    private static List<String> frames(String text) {
        return text.lines().skip(1).map(String::strip).toList();
    }

    private static @Nullable Integer orNull(OptionalInt value) {
        return value.isPresent() ? value.getAsInt() : null;
    }

    private static @Nullable Long orNull(OptionalLong value) {
        return value.isPresent() ? value.getAsLong() : null;
    }
}
