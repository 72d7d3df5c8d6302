/**
 * Exposes active runs to monitoring tools. {@code Observer} and its events are in {@code dev.braid} instead, because {@code FanOut} refers
 * to them. Placing them here would create a package cycle.
 *
 * <h2>Flight Recorder events</h2>
 *
 * <p>Braid's JFR events need no observer and are enabled by default. A recording covers only runs that start during the recording.
 *
 * <table class="striped">
 * <caption>Events</caption>
 * <tr><th>Event</th><th>Recorded for</th><th>Fields</th></tr>
 * <tr><td>{@code dev.braid.Run}</td><td>Every run</td><td>ID, name, limit (-1 if unlimited), task counts by outcome, tasks not started
 *     (-1 if unknown), cancellation cause</td></tr>
 * <tr><td>{@code dev.braid.Task}</td><td>Tasks lasting at least 10 ms across all attempts</td><td>Name, run, index, outcome, attempts,
 *     wait time, failure, message</td></tr>
 * <tr><td>{@code dev.braid.Stuck}</td><td>Cancelled tasks that outlast the grace period</td><td>Task, run, time since cancellation,
 *     thread, stack trace</td></tr>
 * </table>
 *
 * <p>To include short tasks, add {@code +dev.braid.Task#threshold=0ms}, with the plus sign, to the options of
 * {@code -XX:StartFlightRecording}. To see all fields, run {@code jfr print --events dev.braid.Task FILE}. Identify tasks by the event's
 * name field, because JFR keeps only the first name it sees for each thread.
 *
 * <p>Events cost nothing unless they are being recorded. {@code dev.braid.Task} adds three clock reads per task, while
 * {@code dev.braid.Run} has no per-task cost.
 *
 * <h2>Logged warnings</h2>
 *
 * <p>Braid logs to the {@link java.lang.System.Logger} named {@code dev.braid} and to children such as {@code dev.braid.view}. Causes of
 * warnings include:
 *
 * <ul>
 * <li>A cancelled task is still running after the grace period. The warning includes the task's name and stack trace.
 * <li>An executor's window has blocked submissions for the grace period while no task finished.
 * <li>A static initializer has deadlocked with tasks.
 * <li>An observer threw or blocked (logged once per policy).
 * <li>An unfinished, unclosed stream was garbage-collected, and its tasks were cancelled. Further leaks with the same run name are
 *     summarized once a minute.
 * <li>A task threw an {@code Error} that the call did not propagate.
 * <li>An optional {@linkplain dev.braid.Parts part} failed, and nothing checked its outcome (logged at most once a minute).
 * <li>An {@code onCancel} action, a retry listener or a handler for discarded results threw.
 * <li>A pipeline failed after its terminal signal, or its subscriber threw.
 * <li>A JDBC statement could not be cancelled.
 * <li>A cluster lost a busy member, a member was excluded from a call, or a member lost its caller.
 * <li>A member has no cluster secret or rejected a request.
 * <li>A report or trace file could not be written completely.
 * </ul>
 *
 * <h2>Deadlocks in static initializers</h2>
 *
 * <p>Braid logs one warning shortly after the {@linkplain dev.braid.FanOut#withGrace grace period} if a static initializer waits for a
 * Braid call whose tasks need the class that is being initialized. The same applies if the initializer waits for a socket while such tasks
 * pin all carrier threads. The caller may be a platform thread or a virtual thread. Nothing is logged:
 *
 * <ul>
 * <li>while the JVM uses more than 5% of a core or 75% of its maximum heap, or another static initializer is still running;
 * <li>if the initializer waits for something else, such as a {@code Future} from {@code executor()}, a channel or a lock;
 * <li>if the initializer runs on a virtual thread that neither calls Braid nor runs a Braid task.
 * </ul>
 */
@NullMarked
package dev.braid.observe;

import org.jspecify.annotations.NullMarked;
