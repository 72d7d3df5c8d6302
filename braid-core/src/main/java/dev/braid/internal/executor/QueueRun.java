package dev.braid.internal.executor;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.Source;
import dev.braid.internal.crew.TaskEndListener;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.JoinMode;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunRole;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A run that executes an executor's tasks, and also serves as their source. The run starts with the first task and terminates when all
 * tasks have finished. An idle executor therefore has neither threads nor a run, and does not retain the state that a run accumulates.
 */
final class QueueRun implements Source, TaskEndListener {

    private static final int CHECK_INTERVAL_NANOS = 250;

    private final SubmissionGate gate;
    private final ContextNode context;
    private final SubmissionQueue<SubmittedTask> queue;
    private final LocalRun<@Nullable Object> run;

    /** Set by the one thread that gets to start the run. */
    private final AtomicBoolean starting = new AtomicBoolean();

    /** Whether the run has started; written by the thread that started it. */
    private volatile boolean started;

    QueueRun(SubmissionGate gate, RunPlan plan) {
        this.gate = gate;
        this.context = gate.context();
        this.queue = new SubmissionQueue<>(plan.elements().limitPerKey() != null);
        var function = new WorkerFunction() { // looking up the worker would allocate a scoped value cache for each thread
            @Override
            public @Nullable Object apply(TaskWorker worker, Object task) throws Exception {
                var submitted = (SubmittedTask) task;
                return removeDeferred(submitted) ? submitted.perform(worker) : TaskFanIn.REMOVED;
            }
        };
        var role = RunRole.ofCall("executor", JoinMode.inBackground(() -> gate.onRunClosed(this)), plan, this);
        this.run = LocalRun.<SubmittedTask, @Nullable Object, @Nullable Object>create(plan, role, context, this, function, new TaskFanIn());
    }

    // Methods called by SubmissionGate

    /** Adds a task; returns false if the run has finished. After adding a task, the caller must call {@link #update()}. */
    boolean add(SubmittedTask task) {
        task.enter(this);
        return queue.add(task);
    }

    /** Returns the parent of the tasks' contexts. */
    ContextNode parentContext() {
        return context;
    }

    LiveRun live() {
        return run.live();
    }

    /** Starts threads for new tasks, or closes the run if it is over. Called after each change to the queue. Does not block. */
    void update() {
        if (!started && starting.compareAndSet(false, true)) {
            run.start();
            started = true; // continue below, because another thread may have changed the queue in the meantime
        }
        if (started) {
            run.ensureWorkers();
            if (queue.isExhausted()) {
                run.closeIfDone();
            }
        }
    }

    /** Removes a task that will not run; returns false if it is already starting. */
    boolean remove(SubmittedTask task) {
        if (!queue.remove(task)) {
            return false;
        }
        task.closeAdmission();
        onRemoved();
        return true;
    }

    /** Removes and returns all tasks that have not started. */
    List<SubmittedTask> removeAll() {
        List<SubmittedTask> all = queue.removeAll();
        onRemoved();
        return all;
    }

    private void onRemoved() {
        queue.closeIfIdle();
        gate.onCapacityFreed();
        update();
    }

    /** Closes the run as soon as all its tasks have finished. */
    void end() {
        queue.close();
        update();
    }

    /** Returns how many tasks have not started. */
    int waiting() {
        return queue.unstarted();
    }

    /** Returns whether the run accepts no more tasks, and all have finished. */
    boolean isDrained() {
        return queue.isDrained();
    }

    // Methods called by the crew

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        VarHandle.fullFence(); // required by Source: a thread that closes the source later must see this worker's phase
        if (queue.size() == 0 && context.host().carriers() > 1) { // spin briefly: short tasks often arrive in bursts
            long deadline = Spinner.deadline(8 * CHECK_INTERVAL_NANOS);
            while (queue.size() == 0 && !queue.isExhausted() && Spinner.pause(deadline, CHECK_INTERVAL_NANOS)) {}
        }
        synchronized (queue) {
            SubmittedTask task = queue.take();
            if (task != null) {
                worker.assign(queue.taken() - 1, task);
                return Claim.TASK;
            }
        }
        return queue.isExhausted() ? Claim.NONE : Claim.NOT_NOW;
    }

    /** Records that a claimed task is starting or will never start; returns false if it was removed in the meantime. */
    private boolean removeDeferred(SubmittedTask task) {
        boolean begins = queue.removeDeferred(task);
        gate.onCapacityFreed();
        return begins;
    }

    /** Returns true, because a claimed command must run even if the run has been cancelled in the meantime. */
    @Override
    public boolean consumes() {
        return true;
    }

    @Override
    public boolean onEnded(Object task) {
        removeDeferred((SubmittedTask) task); // the task is still deferred if its key function failed
        Throwable failure = run.termination().failure();
        if (failure != null && task instanceof CallableTask callable) {
            callable.failUnlessDone(failure); // there may have been no memory to report the task's outcome
        }
        queue.countEnded();
        return false;
    }

    @Override
    public void onDropped(Object task) {
        if (removeDeferred((SubmittedTask) task)) {
            abort((SubmittedTask) task);
        }
        queue.countEnded();
    }

    @Override
    public void onIdle() {
        queue.closeIfIdle();
    }

    @Override
    public long available() {
        return queue.size();
    }

    @Override
    public boolean exhausted() {
        return queue.isExhausted();
    }

    /**
     * Fails the waiting tasks if the run has failed for lack of memory. If the enclosing context was cancelled, the run continues, and
     * processes the tasks in its cancelled context: commands still run, and tasks with a future fail.
     */
    @Override
    public void close() {
        queue.close();
        if (!context.isCancelled()) {
            for (SubmittedTask task : queue.removeAll()) {
                SystemHost.runOffTimer(() -> abort(task)); // may call an uncaught exception handler
            }
        }
    }

    private void abort(SubmittedTask task) {
        task.closeAdmission();
        task.fail(Objects.requireNonNull(run.termination().cause()));
    }

    @Override
    public long claimed() {
        return queue.taken();
    }

    @Override
    public OptionalLong sizeSoFar() {
        return OptionalLong.of(queue.taken() + available());
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
    }
}
