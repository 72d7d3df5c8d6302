package dev.braid.internal.observe;

import dev.braid.Observer;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.List;

/**
 * Forwards the events of one run to an observer that overrides the flat methods of {@link Observer}, such as {@code runStarted}. The start
 * is reported by a separate call, {@link #begin}. That way, an observer that throws during that call still receives the other events.
 */
public record FlatObserverAdapter(Observer observer, Run run) implements Observer.OfRun {

    void begin() {
        observer.runStarted(run);
    }

    @Override
    public Observer.OfTask taskStarted(Task task) {
        return new FlatTask(observer, task);
    }

    @Override
    public void ended(Summary summary) {
        observer.runEnded(run, summary);
    }

    /** Forwards the events of one task. */
    record FlatTask(Observer observer, Task task) implements Observer.OfTask {

        void begin() {
            observer.taskStarted(task);
        }

        @Override
        public void retried(Outcome<?> attempt, Duration backOff) {
            observer.taskRetried(task, attempt, backOff);
        }

        @Override
        public void hedged(Duration after) {
            observer.taskHedged(task, after);
        }

        @Override
        public void stuck(Duration late, List<StackTraceElement> stack) {
            observer.taskStuck(task, late, stack);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            observer.taskEnded(task, outcome, elapsed);
        }
    }
}
