/**
 * One run, from its start to its result. The classes form no dependency cycle, and are listed from the top layer down:
 *
 * <ul>
 * <li>{@link dev.braid.internal.run.LocalRun} assembles the parts, and is the one place that starts, finishes and aborts a run. Its
 *     {@link dev.braid.internal.run.RunRole} says what the run is for.
 * <li>{@code TaskRunner} performs the tasks and notifies a {@code TaskListener}. {@code UnstartedTasks} keeps the tasks that never start,
 *     and {@code TimeoutWatchdog} cancels attempts that take too long.
 * <li>{@link dev.braid.internal.run.LateCheck} decides whether a cancelled attempt's result counts, from its {@code AttemptHistory}.
 * <li>{@code InitializerWatchdog} watches all live runs for an {@code InitializerDeadlock}.
 * <li>{@link dev.braid.internal.run.RunTermination} decides how the run ends and what the caller receives.
 * <li>{@code RunContext} is the context of the tasks. A {@link dev.braid.internal.run.CancellableTask} has its own context.
 * <li>{@link dev.braid.internal.run.RunProgress} is a read-only view of the run, from which {@code DeadlineReport}, {@code StuckTaskReport}
 *     and {@link dev.braid.internal.run.LiveRun} make their reports.
 * <li>{@link dev.braid.internal.run.CurrentTask} acts on the task that the calling code belongs to.
 * <li>{@link dev.braid.internal.run.TaskWorker} is the state of one thread, with an {@link dev.braid.internal.run.AttemptState} and a
 *     {@code TaskRecord} if its tasks need them. It knows its run only as an {@link dev.braid.internal.run.EnclosingRun}.
 * </ul>
 *
 * <p>Forms also use {@link dev.braid.internal.run.TaskInput} to create a source from a call's tasks,
 * {@link dev.braid.internal.run.ContextSnapshot} to propagate the caller's state, and {@link dev.braid.internal.run.UndeliveredResults} to
 * find the results that the caller does not get.
 *
 * <p>Independent calls should not contend. Apart from the JDK's own state and any permits, rate limits or observers that they share, they
 * write only to these locations:
 *
 * <ul>
 * <li>one of 64 padded lists of live runs, twice per call;
 * <li>the listeners of a cancellable ancestor context, twice per call, which is why Spring spreads requests over 64 such contexts;
 * <li>the lock-free timer queue, if the call has its own deadline;
 * <li>the run ID counter, if the call has observers or is a pipeline;
 * <li>the outermost cancellable context's counter of cancellations in progress, when a context is cancelled;
 * <li>the count of executors that keep the JVM alive, when one is shut down with unfinished tasks;
 * <li>the slots and counters of CPU-bound threads, whenever such a thread starts or resumes.
 * </ul>
 */
@NullMarked
package dev.braid.internal.run;

import org.jspecify.annotations.NullMarked;
