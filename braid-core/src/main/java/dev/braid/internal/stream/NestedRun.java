package dev.braid.internal.stream;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.UnstartedElements;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.PipelineDrain;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A run nested in a pipeline task. That task starts the run, reads from it and closes it. The underlying run is not created until
 * {@link #start()}, because the run needs the task's context as its parent, and that context is not known earlier. Used by one thread at a
 * time, except for the query methods.
 */
public abstract sealed class NestedRun permits GroupRun, ParallelRun {

    private final PipelineMonitor pipeline;
    private final String name;

    /** Written by the thread that starts the run, before the run is visible to other threads. */
    private volatile @Nullable LocalRun<?> run;

    NestedRun(PipelineMonitor pipeline, String name) {
        this.pipeline = pipeline;
        this.name = name;
    }

    /** Creates the underlying run. Called once, by the task that starts it. */
    abstract LocalRun<?> newRun(ContextNode parent);

    /** Starts the run under the caller's context. Does not block. */
    public final void start() {
        pipeline.onStarting(this);
        LocalRun<?> created = newRun(CurrentContext.node());
        run = created;
        if (!created.start()) {
            try {
                finish();
            } catch (Exception e) {
                throw Exceptions.<RuntimeException>sneakyThrow(e);
            }
        }
    }

    /**
     * Waits for the run's tasks to finish, whether normally or through cancellation.
     *
     * @throws Exception the exception that terminated the run, if any; not thrown again by later calls
     */
    public final void finish() throws Exception {
        if (run().finish()) {
            pipeline.onFinished(this);
            run().result();
        }
    }

    /**
     * Cancels and joins the run, unless it has finished or never started. Idempotent.
     *
     * @return the failures that have not yet been thrown or reported
     */
    public final List<Throwable> close() {
        LocalRun<?> started = run;
        if (started == null || started.isConcluded()) {
            pipeline.onFinished(this);
            return List.of();
        }
        Throwable cause = Exceptions.cancelled(name, ": no more results are needed");
        if (pipeline.hasFailed()) {
            started.context().applyOverdueCancellation();
            started.context().cancel(cause); // not an early stop, because the pipeline's exception can carry unstarted elements
        }
        started.abort(cause);
        pipeline.onFinished(this);
        started.termination().producers().forwardToCaller();
        return started.termination().failures();
    }

    /** Returns whether the run has been finished or closed. */
    public final boolean isConcluded() {
        LocalRun<?> started = run;
        return started != null && started.isConcluded();
    }

    /** Returns the approximate number of running tasks. */
    public final int runningCount() {
        LocalRun<?> started = run;
        return started == null ? 0 : started.progress().threadsAtWork();
    }

    /** Returns whether any task is waiting for a slot under its per-key limit. */
    final boolean hasDeferredTasks() {
        LocalRun<?> started = run;
        return started != null && started.progress().hasDeferredTasks();
    }

    /** Returns the elements that the calls in this finished run's tasks never started. */
    final List<UnstartedElements> unstartedOfNestedCalls() {
        LocalRun<?> started = run;
        return started == null ? List.of() : started.termination().unstartedOfCalls();
    }

    final PipelineDrain drain() {
        return pipeline.drain();
    }

    /** Returns the underlying run; null until it is about to start. */
    final @Nullable LocalRun<?> runIfStarted() {
        return run;
    }

    final LocalRun<?> run() {
        return Objects.requireNonNull(run);
    }
}
