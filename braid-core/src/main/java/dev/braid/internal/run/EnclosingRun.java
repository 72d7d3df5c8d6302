package dev.braid.internal.run;

import dev.braid.RetriesExhaustedException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.Source;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.host.PartialResult;
import dev.braid.internal.plan.RunPlan;
import org.jspecify.annotations.Nullable;

/** The operations of a run that are available to its own tasks. */
public interface EnclosingRun {

    RunPlan plan();

    ContextNode context();

    Source source();

    DrainState drain();

    /** Returns the worker of the hedged task whose attempts this run executes, or null. */
    @Nullable Worker hedgedTask();

    /** Returns whether the run's tasks are a pipeline's own loops, rather than calls of a user's function. */
    boolean runsStages();

    /** Returns whether no more tasks may start, because the run or an enclosing context was cancelled. */
    boolean mustStop();

    /** Returns whether one task's success may cancel the others. */
    boolean isRace();

    /** Returns whether results are handed over one at a time, as in a stream, a collector or a parallel stage. */
    boolean streamsResults();

    /** Returns whether the run may continue if {@code task} fails. */
    boolean isOptional(Object task);

    /** Returns whether this claimed task must start even if the run is over, because the task's element would otherwise be lost. */
    boolean mustStart(Object task);

    /** Cancels a worker's task, provided that the worker is still in the given epoch. */
    void cancelTask(Worker worker, long epoch);

    /** Fails the run, even if it tolerates failed tasks. */
    void fail(Throwable thrown);

    /** Records a failure from a cancelled task's cleanup, so that the run's caller receives it. */
    void addThrownByCancelled(Throwable thrown);

    /** Starts threads for the tasks that can be claimed. Does not block. */
    void ensureWorkers();

    /** Delegates to {@link dev.braid.internal.crew.Crew#holdBackThreads}. */
    void holdBackThreads(Runnable wait);

    /** Returns the label of the task that {@code worker} runs in the given epoch. */
    TaskLabel labelOf(Worker worker, long epoch, long index);

    /** Enforces the timeout of an attempt. The attempt must already be the calling task's innermost context. */
    void watch(ExpiringAttempt attempt, long timeoutNanos);

    /** Called when the current task backs off between attempts. */
    void onBackoff();

    /** Returns whether observers of this run or its pipeline must be notified when a task returns a result that the retry rule rejected. */
    boolean reportsExhaustion();

    /** Reports that the calling task is about to return a result that its retry rule has rejected. */
    void reportExhaustion(RetriesExhaustedException reason);

    /** Registers the partial result that the run's only task is building, so that the result can be dropped if the heap fills up. */
    void setPartialResult(PartialResult<?> result);
}
