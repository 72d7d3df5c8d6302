package dev.braid.internal.stream;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.run.LocalRun;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The run of a parallel stage: tasks pulled from upstream, and results for one reader. */
public final class ParallelRun extends NestedRun {

    private final ParallelFanIn results;
    private final IteratorSource tasks;

    /** Null if the stage has no observers. */
    private final @Nullable StageTimer timer;

    ParallelRun(
            String name,
            Function<ContextNode, LocalRun<?>> factory,
            ParallelFanIn results,
            IteratorSource tasks,
            @Nullable StageTimer timer) {
        super(name, factory);
        this.timer = timer;
        this.results = results;
        this.tasks = tasks;
    }

    /**
     * Waits for the next result and returns it, or {@link ResultSource#END} if the run has ended.
     *
     * @param beforeWaiting called before each wait
     * @param afterWaiting called after each wait
     */
    public Object take(Runnable beforeWaiting, Runnable afterWaiting) throws InterruptedException {
        if (timer == null) {
            return results.take(beforeWaiting, afterWaiting);
        }
        timer.onReaderArrived();
        Object result = results.take(beforeWaiting, afterWaiting);
        timer.onReaderLeft();
        return result;
    }

    /** Returns whether a result can be taken, or none will come. */
    public boolean isReady() {
        return results.isReady();
    }

    /** Returns about how many results were not taken yet. */
    public int waiting() {
        return results.waiting();
    }

    /** Returns whether a task runs, apart from pulling from upstream. */
    public boolean isWorking() {
        // In this order: a deferred task starts before it stops counting as deferred.
        return holdsTasks() || runningCount() > (tasks.isInside() ? 1 : 0);
    }

    /** Returns whether no task runs, and none can before a result is taken. */
    public boolean isAtRest() {
        // In this order: a full window stays full while the reader waits, and then no task begins that does not run yet.
        return !tasks.hasRoom() && !holdsTasks() && runningCount() == 0 && !run().progress().isExhausted();
    }

    /** Returns whether tasks are deferred until others end, or were pulled and are about to start. */
    private boolean holdsTasks() {
        return tasks.hasUnclaimedTasks() || hasDeferredTasks();
    }
}
