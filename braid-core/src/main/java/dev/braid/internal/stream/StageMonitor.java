package dev.braid.internal.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.StageCounts;
import dev.braid.RetriesExhaustedException;
import dev.braid.internal.observe.GuardedObserver;
import dev.braid.internal.run.StageListener;
import dev.braid.internal.run.TaskCounts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Counts the tasks and failures of one stage of an observed pipeline, and reports the failures to the pipeline's observers. */
public final class StageMonitor {

    private final PipelineMonitor pipeline;
    private final String name;

    /** Incremented by the stage's threads, read by observers. */
    private final AtomicLong exhausted = new AtomicLong();

    /** The number of failures in a sequential stage, which has no task counts. Incremented by the stage's threads, read by observers. */
    private final AtomicLong failed = new AtomicLong();

    /** The total counts of the stage's finished runs. A stage in an inner pipeline can have many runs. */
    @GuardedBy("this")
    private final TaskCounts finished = new TaskCounts();

    StageMonitor(PipelineMonitor pipeline, String name) {
        this.pipeline = pipeline;
        this.name = name;
    }

    /** Reports an element that has failed in a sequential stage. */
    public void onFailed(Throwable failure) {
        failed.incrementAndGet();
        report(List.of(), listener -> listener.elementFailed(name, failure));
    }

    /**
     * Returns the listener for a run of this stage. The listener skips the stage's {@code own} observers, which already see each failure as
     * a failed task.
     */
    StageListener listenerExcluding(List<GuardedObserver> own) {
        return new StageListener() {
            @Override
            public void onFailed(Throwable failure) {
                report(own, listener -> listener.elementFailed(name, failure));
            }

            @Override
            public void onExhausted(RetriesExhaustedException reason) {
                exhausted.incrementAndGet();
                report(own, listener -> listener.elementExhausted(name, reason));
            }
        };
    }

    private void report(List<GuardedObserver> except, Consumer<OfRun> event) {
        Objects.requireNonNull(pipeline.observation()).reportConcurrently(except, event);
    }

    synchronized void addFinished(ParallelRun run) {
        finished.add(run.counts());
    }

    /** Returns the stage's counts, or empty if all counts are zero. {@code unfinished} lists the pipeline's unfinished runs. */
    synchronized Optional<StageCounts> counts(List<ParallelRun> unfinished) {
        List<ParallelRun> runs = unfinished.stream().filter(run -> run.monitor() == this).toList();
        var tasks = new TaskCounts();
        tasks.add(finished);
        runs.forEach(run -> tasks.add(run.counts()));
        long running = runs.stream().mapToLong(ParallelRun::runningTasks).sum();
        long rejected = exhausted.get();
        var counts = new StageCounts(
                name, running, Math.max(0, tasks.succeeded() - rejected), rejected, failed.get() + tasks.failed(), tasks.cancelled());
        return counts.equals(new StageCounts(name, 0, 0, 0, 0, 0)) ? Optional.empty() : Optional.of(counts);
    }
}
