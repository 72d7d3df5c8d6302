package dev.braid.internal.run;

import dev.braid.Outcome;
import dev.braid.internal.host.Host;
import dev.braid.internal.observe.RunObservation;
import dev.braid.internal.observe.TaskObservation;
import dev.braid.internal.observe.TaskRecorder;
import dev.braid.internal.plan.TaskNames;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The listeners of observed runs: one for observers, and one for the Flight Recorder. */
final class TaskListeners {

    private TaskListeners() {}

    /** Returns the listener that a run with this observation needs. */
    static TaskListener of(@Nullable RunObservation observation, RunProgress run, RunTermination termination, Host host) {
        if (observation == null) {
            return TaskListener.NONE;
        }
        var clock = new QueueClock(run, run.size().isPresent(), host);
        TaskListener observers =
                observation.observesTasks() ? new ForObservers(observation, run.plan().taskNames(), termination, clock) : TaskListener.NONE;
        TaskRecorder recorder = observation.taskRecorder();
        return recorder == null ? observers : new ForFlightRecorder(recorder, clock, observers);
    }

    /** Measures how long a task waited for a thread. The wait is zero for an iterator's elements, which are taken on demand. */
    private record QueueClock(RunProgress run, boolean isSized, Host host) {

        long waitedNanos(Object task, long now) {
            return task instanceof ForkedTask fork ? now - fork.forkedAt() : isSized ? now - run.startedAt() : 0;
        }
    }

    private record ForObservers(RunObservation observation, TaskNames names, RunTermination termination, QueueClock clock)
            implements TaskListener {

        @Override
        public void taskStarted(TaskWorker worker, Object task, long index) {
            if (task instanceof SkippedElement) {
                worker.record().setObservation(null);
                return;
            }
            long now = clock.host.nanoTime();
            worker.record().start(index, now);
            TaskObservation ofTask = observation.observeTask(index, clock.waitedNanos(task, now));
            worker.record().setObservation(ofTask); // before any observer is called, so that the watchdog can detect one that blocks
            Object element = Objects.requireNonNull(Wrapper.unwrap(task));
            observation.begin(ofTask, element, () -> names.text(element));
            if (termination.isOptional(task)) {
                ofTask.optional();
            }
        }

        @Override
        public void functionReturned(TaskWorker worker, long index) {
            worker.record().stop(clock.host.nanoTime());
        }

        @Override
        public void functionThrew(TaskWorker worker) {
            worker.record().stop(clock.host.nanoTime());
        }

        @Override
        public void taskSucceeded(TaskWorker worker, @Nullable Object value) {
            reportEnd(worker, new Outcome.Success<@Nullable Object>(Wrapper.unwrap(value), worker.attempts()));
        }

        @Override
        public void taskAborted(TaskWorker worker, long index, Outcome<?> outcome) {
            reportEnd(worker, outcome);
        }

        private static void reportEnd(TaskWorker worker, Outcome<?> outcome) {
            TaskObservation task = worker.observation();
            if (task != null) {
                task.endStuckReports();
                task.ended(outcome, worker.record().elapsed());
            }
        }
    }

    /** Records an event for each task, and passes all calls on to {@code next}. */
    private record ForFlightRecorder(TaskRecorder recorder, QueueClock clock, TaskListener next) implements TaskListener {

        @Override
        public void taskStarted(TaskWorker worker, Object task, long index) {
            next.taskStarted(worker, task, index);
            if (!(task instanceof SkippedElement)) {
                worker.record().setFlightEvent(recorder.begin(clock.waitedNanos(task, clock.host.nanoTime())));
            }
        }

        @Override
        public void functionReturned(TaskWorker worker, long index) {
            next.functionReturned(worker, index);
            record(worker, index, new Outcome.Success<@Nullable Object>(null, worker.attempts()));
        }

        @Override
        public void functionThrew(TaskWorker worker) {
            next.functionThrew(worker);
        }

        @Override
        public void taskSucceeded(TaskWorker worker, @Nullable Object value) {
            next.taskSucceeded(worker, value);
        }

        @Override
        public void taskAborted(TaskWorker worker, long index, Outcome<?> outcome) {
            record(worker, index, outcome);
            next.taskAborted(worker, index, outcome);
        }

        private void record(TaskWorker worker, long index, Outcome<?> outcome) {
            Object event = worker.record().takeFlightEvent();
            if (event != null) {
                recorder.end(event, index, outcome);
            }
        }
    }
}
