package dev.braid.internal.stream;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.run.LocalRun;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A run inside of a pipeline's task, which starts it below its own context, reads from it and ends it. That context is not known until
 * then, so the run is created when it starts. Used by one thread at a time, except for the queries.
 */
public abstract sealed class NestedRun permits GroupRun, ParallelRun {

    private final String name;
    private final Function<ContextNode, LocalRun<?>> factory;

    /** Written by the thread that starts the run, before other threads know of it. */
    private volatile @Nullable LocalRun<?> run;

    /**
     * Creates a run that has not started.
     *
     * @param factory creates the run below a context
     */
    NestedRun(String name, Function<ContextNode, LocalRun<?>> factory) {
        this.name = name;
        this.factory = factory;
    }

    /** Starts the run below the context of the calling code. Does not block. */
    public final void start() {
        LocalRun<?> created = factory.apply(CurrentContext.node());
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
     * Joins the run, whose tasks end by themselves or because it was cancelled.
     *
     * @throws Exception what ended the run, unless all tasks succeeded or an earlier call has thrown it
     */
    public final void finish() throws Exception {
        if (run().finish()) {
            run().answer();
        }
    }

    /**
     * Cancels and joins the run, unless it has finished or never started. Idempotent.
     *
     * @return failures that were not thrown or reported yet
     */
    public final List<Throwable> close() {
        LocalRun<?> started = run;
        if (started == null || started.isConcluded()) {
            return List.of();
        }
        started.abort(Exceptions.cancelled(name, ": no more results are needed"));
        return started.termination().failures();
    }

    /** Returns about how many tasks are running. */
    public final int runningCount() {
        LocalRun<?> started = run;
        return started == null ? 0 : started.progress().threadsAtWork();
    }

    /** Returns whether tasks wait for a slot of their key. */
    final boolean hasDeferredTasks() {
        LocalRun<?> started = run;
        return started != null && started.progress().hasDeferredTasks();
    }

    final LocalRun<?> run() {
        return Objects.requireNonNull(run);
    }
}
