package dev.braid;

import dev.braid.internal.run.RunFormatter;
import dev.braid.internal.run.WaitingStack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A snapshot of an active run, as returned by {@link FanOut#running()}. Its string form resembles a thread dump. The snapshot is not
 * atomic: each task is sampled at a slightly different time.
 *
 * @param id the run ID, unique within this JVM and equal to the ID in {@link Observer.Run}
 * @param name the policy's name
 * @param form the method that started the run, such as {@code map}, {@code stream}, {@code scope} or {@code Pipeline.toList}. A pipeline
 *     stage reports {@code stage}. The concurrent attempts of a hedged task appear as a {@code hedge} run named after the task
 * @param limit the concurrency limit, or empty if unlimited
 * @param age the time since the run started
 * @param succeeded the number of tasks that returned normally
 * @param failed the number of tasks that failed
 * @param cancelled the number of tasks that were cancelled while running and produced no result
 * @param waiting the number of tasks that have not started, if known
 * @param cause the cancellation cause, if the run has been cancelled and is waiting for its tasks to finish
 * @param around the ID of the enclosing run, if this run was started by a task of another run that is still active
 * @param tasks the running tasks, oldest first
 * @param pull the thread that is blocked fetching the next task from an iterator or stream, if any
 */
public record RunInfo(
        long id,
        String name,
        String form,
        OptionalInt limit,
        Duration age,
        long succeeded,
        long failed,
        long cancelled,
        OptionalLong waiting,
        Optional<Throwable> cause,
        OptionalLong around,
        List<TaskInfo> tasks,
        Optional<PullInfo> pull) {

    /**
     * A snapshot of a running task.
     *
     * <p>The age is exact if the policy has an observer. Otherwise, a thread that runs short tasks may read the clock only once every 64
     * tasks, and the age includes the tasks that ran since that reading. The error is under 0.1 ms as long as tasks stay short, but can be
     * much larger if they suddenly slow down. The age may also include time spent waiting for an iterator.
     *
     * @param index the task's zero-based position in the input
     * @param name the run name and task index, such as {@code crawl/17}
     * @param age the time since the task started
     * @param cancelled whether the task has been cancelled
     * @param thread the thread running the task
     * @param stack the stack trace, innermost frame first; empty if the task has just finished
     */
    public record TaskInfo(
            long index, String name, Duration age, boolean cancelled, Thread thread, List<StackTraceElement> stack) {

        /**
         * Describes the permits, rate limit or retry that the task was waiting for, if any. An example is {@code waiting for database
         * permits (20 in use, 143 waiting)}.
         */
        public Optional<String> waitingFor() {
            return stack instanceof WaitingStack waiting ? Optional.of(waiting.reason()) : Optional.empty();
        }

        /** Returns the task's name, age and thread, followed by its stack trace without the frames common to all tasks. */
        @Override
        public String toString() {
            String state = (cancelled ? ", cancelled" : "") + waitingFor().map(wait -> ", " + wait).orElse("");
            return name + ", " + RunFormatter.age(age) + state + RunFormatter.thread(thread, stack);
        }
    }

    /**
     * A snapshot of a thread that is fetching the next task from an iterator or stream.
     *
     * @param thread the fetching thread
     * @param stack the stack trace, innermost frame first
     */
    public record PullInfo(Thread thread, List<StackTraceElement> stack) {

        /** Returns a description of the thread, followed by its stack trace. */
        @Override
        public String toString() {
            return "fetching the next task" + RunFormatter.thread(thread, stack);
        }
    }

    /** Returns a multiline description of the run, its progress, its running tasks, and any thread that is fetching the next task. */
    @Override
    public String toString() {
        return RunFormatter.of(this);
    }
}
