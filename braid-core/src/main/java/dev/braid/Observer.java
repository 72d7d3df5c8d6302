package dev.braid;

import dev.braid.internal.observe.FlatObserverAdapter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Receives events about runs and their tasks. Callbacks are invoked concurrently on the threads that run the tasks, so each callback must
 * be thread-safe and return quickly. A run without observers pays nothing for events.
 *
 * <p>A faulty observer cannot break a run. Exceptions from an observer are never rethrown. Each policy logs only the observer's first
 * exception. If {@link #observe}, {@link OfRun#taskStarted} or {@link OfTask#attemptStarted} throws or returns null, the observer receives
 * no further events for that run, task or attempt. An observer that blocks for several seconds is interrupted and permanently disabled for
 * that policy, and a warning is logged.
 *
 * <p>To keep per-run or per-task state, such as a span, override only {@link #observe}. It returns an {@link OfRun} for each run, whose
 * {@code taskStarted} method in turn returns an {@link OfTask} for each task.
 *
 * <p>The values that a policy {@linkplain FanOut#withPropagator propagates} to tasks are available when {@link OfTask#enter} is called
 * before the task function. The values are not available in other callbacks.
 */
public interface Observer {

    /**
     * Returns the observer for a new run. Called before any other event of the run, on the thread that starts the run: the caller, the
     * first reader of a stream, or a pipeline thread if the run is a pipeline stage. The default implementation forwards the run's events
     * to the other methods of this interface.
     */
    default OfRun observe(Run run) {
        return new FlatObserverAdapter(this, run);
    }

    /**
     * Returns the {@code error.type} that the policy's spans and metrics report for {@code failure} instead of the failure's class name.
     * Empty by default. May be called several times for one failure, and should return only a small number of distinct values.
     */
    default Optional<String> errorType(Throwable failure) {
        return Optional.empty();
    }

    /**
     * Captures the calling thread's state for {@link #observe}, which runs on a different thread when a pipeline stage starts. Called once
     * per stage on the thread that calls the pipeline. The snapshot is applied for the duration of {@link #observe}. The default
     * implementation returns an empty snapshot.
     */
    default Propagator.Snapshot capture() {
        return Propagator.Snapshot.NOTHING;
    }

    /** Called when a run starts, on the same thread as {@link #observe}. */
    default void runStarted(Run run) {}

    /** Called when a task starts, on the task's thread, just before the task function. */
    default void taskStarted(Task task) {}

    /**
     * Called when an attempt has failed or returned an unwanted result and will be {@linkplain FanOut#withRetry retried}. Runs on the
     * task's thread, before the backoff.
     *
     * @param attempt the attempt's outcome, which includes the attempt number
     * @param backOff the delay before the next attempt
     */
    default void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {}

    /**
     * Called when a {@linkplain FanOut#withHedge hedge} starts because the original attempt is slow. Runs on the hedge's thread.
     *
     * @param after how long the original attempt had been running
     */
    default void taskHedged(Task task, Duration after) {}

    /**
     * Called when a task has finished. Runs on the task's thread, once for each task that started, and before the run finishes.
     *
     * @param elapsed the task's duration, including all attempts and waits
     */
    default void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {}

    /**
     * Called when a cancelled task is still running after the {@linkplain FanOut#withGrace grace period}. The run continues to wait for the
     * task.
     *
     * <p>This method is called once per stuck task, or once per stuck attempt if tasks are retried. For a hedged task, the method is called
     * for both attempts and for the task that is waiting for them. The method runs on a separate thread, and never after the task has been
     * reported as finished.
     *
     * @param late how long ago the task was cancelled
     * @param stack the task's stack trace, innermost frame first
     */
    default void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {}

    /**
     * Called when a run has finished and none of its tasks is still running. Normally runs on the caller's thread, before the call returns.
     *
     * <p>Some runs have no waiting caller. A pipeline stage reports this event on a pipeline thread. A publisher's subscription reports the
     * event on its last remaining thread or on the cancelling thread. A stream that was never closed reports the event on a separate
     * thread.
     */
    default void runEnded(Run run, Summary summary) {}

    /** Receives the events of a single run. */
    interface OfRun {

        /**
         * Called once if the run is a parallel pipeline stage, after {@link Observer#observe} and on the same thread.
         *
         * @param waits the stage's wait times; may be retained and read from any thread until the run finishes
         */
        default void stageStarted(StageWaits waits) {}

        /**
         * Called once if the run is a whole pipeline, which is observed through {@link dev.braid.pipeline.Pipeline#under}. Such a run has a
         * single task, so its task counts do not reflect the number of elements. This method runs after {@link Observer#observe} and on the
         * same thread.
         *
         * @param progress the pipeline's counts; may be retained and read from any thread until the run finishes
         */
        default void pipelineStarted(PipelineProgress progress) {}

        /**
         * Called when an element fails in a pipeline stage but the stage continues. A stage continues if its policy tolerates the failure,
         * or if a stage such as {@code dropFailed} follows. This method is called only if the run is a whole pipeline. The method runs on
         * the stage's thread, so calls may be concurrent.
         *
         * <p>An observer that is also part of a parallel stage's policy sees that stage's failures as failed tasks, and is not notified
         * again through this method.
         *
         * <p>A failed element counts in the stage where it failed, and does not become a task in later stages.
         *
         * @param stage the stage's name, as in {@link StageCounts}
         */
        default void elementFailed(String stage, Throwable failure) {}

        /**
         * Like {@link #elementFailed}, but called when an element's {@linkplain OfTask#exhausted retries are exhausted} and its rejected
         * result is passed downstream because of {@link Retry#returningLastResult}. The default implementation delegates to
         * {@code elementFailed}.
         *
         * <p>The element is reported a second time if a later stage throws while processing that result.
         */
        default void elementExhausted(String stage, RetriesExhaustedException reason) {
            elementFailed(stage, reason);
        }

        /**
         * Called when a task has been forked and is waiting for a thread and a slot. Runs on the forking thread, so calls may be
         * concurrent. This method is always called before the task starts and before the run finishes.
         *
         * <p>Only forks produce this event. Tasks from a collection or map are known up front ({@link Run#tasks}), and all other tasks
         * become known when they start.
         */
        default void taskForked() {}

        /**
         * Returns the observer for a task that is starting. Called on the task's thread, just before the task function and the policies
         * that wrap its attempts.
         */
        default OfTask taskStarted(Task task) {
            return OfTask.NOBODY;
        }

        /**
         * Returns the observer for a task that is starting, with access to its input element and its human-readable name. Braid calls this
         * overload, and the default implementation delegates to {@link #taskStarted(Task)}.
         *
         * @param element the element passed to the task function. This is the entry if the input is a map, and the callable itself if the
         *     task takes no argument. It may be a secret or personal data, so log or export only the task's name
         * @param text supplies the name described in {@link FanOut#withTaskNames}, or an empty string if the task has none. Unlike in
         *     messages, the name is not shortened to 80 characters and control characters are not escaped
         */
        default OfTask taskStarted(Task task, Object element, Supplier<String> text) {
            return taskStarted(task);
        }

        /**
         * Called when the deadline has passed and the call returns a partial result instead of throwing
         * ({@link FanOut#withPartialOnDeadline}, {@link Parts}). Runs before {@link #ended}, on the same thread.
         */
        default void partial() {}

        /**
         * Called for each optional {@linkplain Parts part} that has no result, if the block has returned and all required parts have
         * succeeded. A part that {@link Parts#cancelOptional()} has cancelled counts only if its result was asked for. Runs before
         * {@link #ended}, on the same thread.
         *
         * @param part the part's name as in messages, or an empty string if the system property {@code braid.element-text} is {@code false}
         * @param outcome why the part is missing
         */
        default void partMissing(String part, Outcome<?> outcome) {}

        /** Called when the run has finished; see {@link Observer#runEnded}. */
        default void ended(Summary summary) {}
    }

    /** Receives the events of a single task. Callbacks are never concurrent unless the task is hedged. */
    interface OfTask {

        /** Ignores all events. */
        OfTask NOBODY = new OfTask() {};

        /**
         * Sets up thread state for the task function, such as the current span. Called just before each invocation of the function, after
         * all {@linkplain Propagator propagators} have been applied. If the policy retries or hedges, {@link OfAttempt#enter} is called
         * instead. In that case, this method is called before a {@linkplain Retry#onRetry retry listener}.
         *
         * @return an action that restores the previous state; it runs on the same thread after the function returns or throws
         */
        default Propagator.Restore enter() {
            return Propagator.Restore.NOTHING;
        }

        /**
         * Returns the observer for an attempt that is starting. Called on each attempt's thread, but only if the policy retries or hedges.
         */
        default OfAttempt attemptStarted(Attempt attempt) {
            return OfAttempt.NOBODY;
        }

        /**
         * Indicates that the call can succeed even if this task fails, because the task is an optional part or because the method, policy
         * or pipeline tolerates failures. Called at most once, on the task's thread, before the first attempt.
         */
        default void optional() {}

        /**
         * Reports the task's {@linkplain FanOut#withLimitPer key}. Called at most once, on the task's thread, before the task function.
         *
         * @param key the key as text. By default, only enum constants are reported. If the system property {@code braid.element-text} is
         *     {@code true}, so are strings, numbers, URIs and similar JDK value types
         */
        default void keyed(String key) {}

        /**
         * Called each time an attempt is about to wait for {@linkplain Permits permits} or {@link Rate} tokens. Runs on the attempt's
         * thread.
         *
         * @param reason a description such as {@code waiting for database permits (20 in use, 143 waiting)}
         */
        default void queued(String reason) {}

        /** Called when an attempt will be retried; see {@link Observer#taskRetried}. */
        default void retried(Outcome<?> attempt, Duration backOff) {}

        /**
         * Called just before {@link #ended} if {@link Retry#onResult} rejected a result but no retry was possible, so the task returns that
         * result because of {@link Retry#returningLastResult}. The task's outcome is a success, even though the policy considers the result
         * unacceptable. Without that option, the task fails instead and this method is not called.
         *
         * <p>This method is called if the retry budget or the deadline prevents a retry, or if a policy with
         * {@linkplain Permits#adaptive adaptive permits} has no retries left. Other policies return the result of the last permitted
         * attempt without testing it, so the task is reported as an ordinary success.
         */
        default void exhausted(RetriesExhaustedException reason) {}

        /** Called when a hedge starts; see {@link Observer#taskHedged}. */
        default void hedged(Duration after) {}

        /**
         * Reports the {@linkplain FanOut#on cluster} member that ran an attempt. Called on the attempt's thread, after the attempt has
         * finished and before its outcome is reported.
         *
         * @param member the member's name
         */
        default void ranAt(String member) {}

        /** Called when the task is still running after the grace period; see {@link Observer#taskStuck}. */
        default void stuck(Duration late, List<StackTraceElement> stack) {}

        /**
         * Called when the task has finished; see {@link Observer#taskEnded}. If there are several observers, the thread state that any of
         * them sets in {@link #enter} is in effect during these calls, and observers that set state are called first.
         */
        default void ended(Outcome<?> outcome, Duration elapsed) {}
    }

    /** Receives the events of a single attempt. */
    interface OfAttempt {

        /** Ignores all events. */
        OfAttempt NOBODY = new OfAttempt() {};

        /** Sets up thread state for this attempt's invocation of the task function; see {@link OfTask#enter}. */
        default Propagator.Restore enter() {
            return Propagator.Restore.NOTHING;
        }

        /**
         * Called on the attempt's thread when the attempt has finished.
         *
         * @param outcome the attempt's outcome; {@link Outcome.Cancelled} also covers a hedged attempt that was cancelled because the other
         *     attempt won
         */
        default void ended(Outcome<?> outcome) {}
    }

    /** The total time that a parallel pipeline stage has spent waiting, including any wait in progress. */
    interface StageWaits {

        /** Returns the pipeline's ID, which is shared by all of its stages and unique within this JVM. */
        long pipeline();

        /** Returns how long the stage has waited for the next element while it had capacity for another task. */
        Duration forInput();

        /** Returns how long the stage has waited for the next stage or the sink to request a result. */
        Duration forOutput();

        /**
         * Returns how long the stage was unable to start tasks because its {@linkplain FanOut#withWindow window} was full of results
         * waiting for an earlier, slow task (head-of-line blocking). Always zero for a stage that is unordered or has a per-key limit.
         */
        Duration forWindow();
    }

    /** Progress counters for a whole pipeline. The counts are approximate while the pipeline is running. */
    interface PipelineProgress {

        /** Returns the pipeline's ID, as in {@link StageWaits#pipeline}. */
        long pipeline();

        /** Returns how many elements the pipeline has read from its sources. */
        long read();

        /** Returns how many elements the pipeline's last stage has emitted. */
        long delivered();

        /** Returns the counts for each stage in which a task has started or an element has failed. */
        List<StageCounts> stages();
    }

    /**
     * The counts of one pipeline stage. A sequential stage has no tasks, so it counts only failures. If a pipeline repeats a stage in many
     * branches or concatenated pipelines, name the stage so that its copies share one count.
     *
     * @param name the name given with {@link dev.braid.pipeline.Stages#named named} or the name of the stage's policy; stages with the same
     *     name are counted together. Other stages are named after their method, as in {@code map}, {@code map #2} or {@code flatMap/map}
     * @param running the number of running tasks
     * @param succeeded the number of tasks that returned a result, except for those whose retries were exhausted
     * @param exhausted the number of tasks whose {@linkplain OfTask#exhausted retries were exhausted}
     * @param failed the number of tasks that failed or, for a sequential stage, the number of elements that failed without stopping the
     *     stage
     * @param cancelled the number of tasks that were cancelled while running
     */
    record StageCounts(String name, long running, long succeeded, long exhausted, long failed, long cancelled) {}

    /**
     * Describes a run.
     *
     * @param id the run ID, unique within this JVM
     * @param name the policy's name
     * @param limit the concurrency limit, or empty if unlimited
     * @param tasks the number of tasks, if known
     * @param errorTypes maps a failure to the first {@link Observer#errorType} that any of the policy's observers returns for that failure;
     *     never throws
     */
    record Run(long id, String name, OptionalInt limit, OptionalLong tasks, Function<Throwable, Optional<String>> errorTypes) {

        /** Describes a run that has no error types, for example to test an observer. */
        public Run(long id, String name, OptionalInt limit, OptionalLong tasks) {
            this(id, name, limit, tasks, _ -> Optional.empty());
        }

        /** Returns the run's description without {@link #errorTypes}, which has no readable form. */
        @Override
        public String toString() {
            return "Run[id=" + id + ", name=" + name + ", limit=" + limit + ", tasks=" + tasks + "]";
        }
    }

    /**
     * Describes a task within a run.
     *
     * @param index the task's zero-based position in the input. In a pipeline stage, an element that failed upstream takes a position but
     *     is not a task
     * @param waited how long the task waited to start, measured from the start of the run or from when the task was forked. This is zero
     *     for elements of an iterator, stream or pipeline, because they are fetched only when a thread is available
     */
    record Task(Run run, long index, Duration waited) {

        /** Returns the run name and task index, such as {@code crawl/17}. */
        public String name() {
            return run.name() + "/" + index;
        }
    }

    /**
     * Describes an attempt at a task.
     *
     * @param number the attempt number, starting at 1
     * @param hedge whether this is the second of two concurrent attempts
     */
    record Attempt(int number, boolean hedge) {}

    /**
     * The task counts and outcome of a finished run.
     *
     * @param succeeded the number of tasks that returned normally, even if their {@linkplain OfTask#exhausted retries were exhausted}
     * @param failed the number of tasks that failed
     * @param cancelled the number of tasks that were cancelled while running and produced no result
     * @param notStarted the number of tasks that never started, if known
     * @param elapsed the time from the start of the run until its last task finished
     * @param end the reason the run finished
     * @param cause the cancellation cause, if any: the first failure, a deadline, an interrupt, cancellation of the enclosing context, or
     *     having enough results. If the call fails in a collector's finisher or while closing the input, the cause is the exception that
     *     was thrown there
     */
    record Summary(
            long succeeded,
            long failed,
            long cancelled,
            OptionalLong notStarted,
            Duration elapsed,
            End end,
            Optional<Throwable> cause) {}

    /** The reason a run finished. */
    enum End {

        /** All tasks ran to completion. Some may have failed if the policy or method tolerates failures. */
        COMPLETED,

        /** The run had enough results and cancelled its remaining tasks. */
        SATISFIED,

        /** The run was cancelled by a failure, or its call failed in a collector's finisher or while closing the input. */
        FAILED,

        /** The run's deadline passed. */
        DEADLINE_EXCEEDED,

        /** The calling thread was interrupted. */
        INTERRUPTED,

        /** The run was cancelled externally. */
        CANCELLED
    }
}
