package dev.braid.internal.run;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.ContextSupplier;
import dev.braid.internal.crew.Roster;
import dev.braid.internal.crew.Worker;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a run's tasks from some index on, while the earlier tasks finish undisturbed. Each task therefore gets a context of its own.
 *
 * <p>A task is published in its worker, and then compares its index with the cutoff. The cutting thread lowers the cutoff, and then scans
 * the workers. A fence separates the two steps on both sides, so at least one of the threads cancels a task that must not continue.
 */
public final class TaskCutoff {

    /** The index of the first task that is not needed, and the cancellation cause for such tasks. */
    private record Cut(long index, Throwable cause) {}

    /** Null until the first cut. Written by the cutting threads under this object's lock; the index only decreases. */
    private volatile @Nullable Cut cut;

    /** Set before the run starts. */
    private @Nullable Roster workers;

    private static final class StoppableCall extends CancellableTask {

        private final ContextNode run;
        private final long index;

        StoppableCall(TaskWorker worker) {
            this.run = worker.run().context();
            this.index = worker.index();
        }

        @Override
        protected ContextNode parent() {
            return run;
        }
    }

    /** Not a lambda, which could fail to link if the heap is full. */
    private static final class HeldActions implements Executor {

        private final List<Runnable> all = new ArrayList<>();

        @Override
        public void execute(Runnable action) {
            all.add(action);
        }
    }

    public void attach(Roster ofRun) {
        workers = ofRun;
    }

    /** Wraps the run's function. If a task throws, its context stays open until {@link #onOutcomeRecorded}. */
    public WorkerFunction wrap(WorkerFunction function) {
        return new WorkerFunction() {
            @Override
            public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
                ContextSupplier outer = worker.innermostContext();
                StoppableCall call = start(worker);
                try {
                    Object result = function.apply(worker, task);
                    endTaskOf(worker);
                    return result;
                } catch (Throwable thrown) {
                    if (call.hasOwnCause()) {
                        worker.cancelTask(); // makes the exception count as a cancellation, even if the interrupt has not arrived yet
                    }
                    throw thrown;
                } finally {
                    call.detach(worker, outer);
                }
            }
        };
    }

    private StoppableCall start(TaskWorker worker) {
        var call = new StoppableCall(worker);
        worker.attempt().stoppableCall = call;
        call.enter(worker);
        Cut known = cut;
        if (known != null && call.index >= known.index) {
            call.cancel(known.cause);
        }
        return call;
    }

    /** Called on the thread of a task that threw. Until now, a cut at the task's own index runs the task's {@code onCancel} actions. */
    public void onOutcomeRecorded() {
        endTaskOf(CurrentTask.requireWorker());
    }

    private static void endTaskOf(TaskWorker worker) {
        if (worker.attempt().stoppableCall instanceof StoppableCall call) {
            worker.attempt().stoppableCall = null;
            call.end();
        }
    }

    /** Returns whether the task with this index must not start. */
    public boolean excludes(long index) {
        Cut known = cut;
        return known != null && index >= known.index;
    }

    /** Cancels the tasks from {@code index} on. Called by a task's thread, after it has closed the run's source. */
    public void cutAt(long index, Throwable cause) {
        synchronized (this) {
            if (!excludes(index)) {
                cut = new Cut(index, cause);
            }
        }
        VarHandle.fullFence();
        var actions = new HeldActions();
        for (Worker worker = Objects.requireNonNull(workers).newest(); worker != null; worker = worker.next()) {
            AttemptState attempt = ((TaskWorker) worker).attemptIfCreated();
            if (attempt != null && attempt.stoppableCall instanceof StoppableCall call && call.index >= index) {
                call.cancel(cause, actions);
            }
        }
        // The onCancel actions may need this task's permits. Releasing them any earlier would let a later task start.
        CurrentTask.releaseHeld();
        for (Runnable action : actions.all) {
            action.run();
        }
    }
}
