package dev.braid.internal.executor;

import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.Source;
import dev.braid.internal.crew.TaskEndListener;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.TaskWorker;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * One run of an executor's tasks, and their source. It starts with the first task and terminates when all tasks have finished. So an idle
 * executor has neither threads nor a run, and nothing that a run accumulates outlives it for long.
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
        TaskFunction<SubmittedTask, @Nullable Object, Exception> function =
                task -> removeDeferred(task) ? task.perform(TaskWorker.requireCurrent()) : TaskFanIn.REMOVED;
        this.run = LocalRun.<SubmittedTask, @Nullable Object, @Nullable Object>of(plan, "executor", context, this, function, new TaskFanIn())
                .finishWhenTasksEnd(() -> gate.onRunClosed(this));
    }

    // For the gate

    /** Adds a task; returns false if the run is over. The caller must then call {@link #update()}. */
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
            started = true; // another thread may have changed the queue meanwhile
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
        gate.onRoom();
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

    // For the crew

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        VarHandle.fullFence(); // required by Source: a thread that closes the source after this sees this worker's phase
        if (queue.size() == 0 && context.host().carriers() > 1) { // short tasks often arrive in quick succession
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
        gate.onRoom();
        return begins;
    }

    /** A command must run, even if it was claimed too late. */
    @Override
    public boolean consumes() {
        return true;
    }

    @Override
    public boolean onEnded(Object task) {
        removeDeferred((SubmittedTask) task); // its key function may have failed
        Throwable failure = run.termination().failure();
        if (failure != null && task instanceof CallableTask callable) {
            callable.failUnlessDone(failure); // there may have been no memory to report its outcome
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
     * performs the tasks in its cancelled context: commands run, the others fail.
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
