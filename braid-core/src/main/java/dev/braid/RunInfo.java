package dev.braid;

import dev.braid.internal.run.RunFormatter;
import dev.braid.internal.run.WaitingStack;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * A snapshot of a run in progress, from {@link FanOut#running()}. Its text reads like a part of a thread dump.
 *
 * @param id unique in this JVM; the same as in {@link Observer.Run}
 * @param name the policy's name
 * @param form the method that began it: {@code map}, {@code stream}, {@code scope}, {@code Pipeline.toList}; {@code stage} for a stage of a
 *     pipeline; {@code hedge} for the concurrent attempts of a task, in a run that has the task's name
 * @param limit empty if unlimited
 * @param age the time since it began
 * @param succeeded how many tasks returned
 * @param failed how many tasks failed
 * @param cancelled how many tasks were cancelled while they ran, and ended without a result
 * @param waiting how many tasks have not begun, if known
 * @param cause why the run was cancelled, if it was; its tasks are still running
 * @param around the id of the enclosing run, if this one began in a task of another run that is still in progress
 * @param tasks the running tasks, oldest first
 * @param pull the thread that is taking the next task from an iterator or a stream, if that blocks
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
     * A running task.
     *
     * @param index its position in the order of tasks, from 0
     * @param name the run's name and the index: {@code crawl/17}
     * @param age the time since it began
     * @param cancelled whether it has been cancelled
     * @param thread the thread that runs it
     * @param stack the innermost call first; empty if the task has just ended
     */
    public record TaskInfo(
            long index, String name, Duration age, boolean cancelled, Thread thread, List<StackTraceElement> stack) {

        /**
         * Returns what the task was waiting for, if that was permits, a rate limit or a retry: for example, {@code waiting for permits of
         * database (20 in use, 143 waiting)}.
         */
        public Optional<String> waitingFor() {
            return stack instanceof WaitingStack waiting ? Optional.of(waiting.reason()) : Optional.empty();
        }

        /** Returns several lines: the name, the age and the thread; then the stack, without the frames that all tasks have in common. */
        @Override
        public String toString() {
            String state = (cancelled ? ", cancelled" : "") + waitingFor().map(wait -> ", " + wait).orElse("");
            return name + ", " + RunFormatter.age(age) + state + RunFormatter.thread(thread, stack);
        }
    }

    /**
     * A thread that is taking the next task from an iterator or a stream.
     *
     * @param thread the thread
     * @param stack the innermost call first
     */
    public record PullInfo(Thread thread, List<StackTraceElement> stack) {

        /** Returns several lines: the thread, then its stack. */
        @Override
        public String toString() {
            return "fetching the next task" + RunFormatter.thread(thread, stack);
        }
    }

    /** Returns several lines: the run and its progress; then its tasks, and the thread that is taking the next one. */
    @Override
    public String toString() {
        return RunFormatter.of(this);
    }
}
