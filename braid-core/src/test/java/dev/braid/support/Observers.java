package dev.braid.support;

import dev.braid.Observer;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Task;
import java.util.function.Function;

/** Factory methods that build an observer from a function. The function supplies a separate observer for each run, task or attempt. */
public final class Observers {

    private Observers() {}

    public static Observer ofRuns(Function<? super Observer.Run, ? extends OfRun> runs) {
        return new Observer() {
            @Override
            public OfRun observe(Run run) {
                return runs.apply(run);
            }
        };
    }

    public static Observer ofTasks(Function<? super Task, ? extends OfTask> tasks) {
        return ofRuns(run -> new OfRun() {
            @Override
            public OfTask taskStarted(Task task) {
                return tasks.apply(task);
            }
        });
    }

    public static Observer ofAttempts(Function<? super Attempt, ? extends OfAttempt> attempts) {
        return ofTasks(task -> new OfTask() {
            @Override
            public OfAttempt attemptStarted(Attempt attempt) {
                return attempts.apply(attempt);
            }
        });
    }
}
