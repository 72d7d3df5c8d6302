/**
 * Calls observers so that none can harm a run: they may throw, return null or block.
 *
 * <p>A run without observers has no {@link dev.braid.internal.observe.RunObservation}, and its functions are not wrapped. Otherwise each
 * worker has the {@link dev.braid.internal.observe.TaskObservation} of its task. All calls go through {@code ObserverCaller}; {@code
 * ObserverWatchdog} finds those that do not return. The Flight Recorder is one more observer of runs ({@code FlightObserver}); {@code
 * TaskRecorder} records their tasks at less cost.
 *
 * <p>{@code GuardedObserver} is an observer of a policy, {@code FlatObserverAdapter} calls one that overrides the flat methods, {@code
 * ObserverSnapshot} takes its state to other threads, and {@code StuckReporter} reports stuck tasks.
 *
 * <p>An observer returns one object per run, which returns one per task, which returns one per attempt. This mirrors the spans of a trace;
 * with only a flat interface, an observer would need maps from tasks to spans. Observers do not wrap the function, because they could then
 * swallow a failure or never call it. They do run on the task's thread, so that they can make a span current around the function. A blocked
 * observer would thus stall a task, so it is interrupted and never called again. Exceptions are logged.
 */
@NullMarked
package dev.braid.internal.observe;

import org.jspecify.annotations.NullMarked;
