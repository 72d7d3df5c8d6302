/**
 * Calls observers safely, so that an observer that throws, returns null or blocks cannot harm a run.
 *
 * <p>A run without observers has no {@link dev.braid.internal.observe.RunObservation}, and its functions are not wrapped. Otherwise each
 * worker holds the {@link dev.braid.internal.observe.TaskObservation} of its task. All calls go through {@code ObserverCaller}; {@code
 * ObserverWatchdog} detects calls that do not return. The Flight Recorder is one more observer of runs ({@code FlightObserver}); {@code
 * TaskRecorder} records tasks with less overhead.
 *
 * <p>{@code GuardedObserver} wraps a policy's observer, {@code FlatObserverAdapter} adapts an observer that overrides the flat methods,
 * {@code ObserverSnapshot} propagates observer state to other threads, and {@code StuckReporter} reports stuck tasks.
 *
 * <p>An observer returns a listener for each run. The run listener returns a listener for each task, and the task listener returns a
 * listener for each attempt. This mirrors the spans of a trace; with only a flat interface, an observer would need maps from tasks to
 * spans. Observers do not wrap the function, because they could then swallow a failure or never call the function. Observers do run on the
 * task's thread, so that they can make a span current around the function. A blocked observer would thus stall a task, so such an observer
 * is interrupted and never called again. Exceptions are logged.
 */
@NullMarked
package dev.braid.internal.observe;

import org.jspecify.annotations.NullMarked;
