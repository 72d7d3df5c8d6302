package dev.braid.internal.executor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.LimitOptions;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.text.SafeText;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Admits tasks to an executor: waits for queue capacity, opens a run if there is none, and rejects tasks after shutdown. */
final class SubmissionGate {

    private static final int UNBOUNDED = LimitOptions.DEFAULT_WINDOW;

    private final TaskPolicy policy;
    private final RunPlan plan;
    private final int window;
    private final @Nullable ClassLoader loader = ContextClassLoader.current();
    private final CountDownLatch terminated = new CountDownLatch(1);

    /** The current run, which accepts tasks until its queue is closed. Written under the lock. */
    private volatile @Nullable QueueRun run;

    /** Whether new tasks are rejected. Written under the lock. */
    private volatile boolean shutdown;

    /** The number of unfinished runs. It can exceed 1, because a cancelled run may still have tasks. */
    @GuardedBy("this")
    private int runs;

    /** Whether {@link #shutdownNow} was called. */
    @GuardedBy("this")
    private boolean abandoned;

    /** Lets the JVM exit again; null unless this executor keeps it alive. */
    @GuardedBy("this")
    private @Nullable Runnable releaseJvm;

    /** The threads that are waiting for queue capacity. */
    @GuardedBy("this")
    private final BlockedSubmitters submitters;

    /**
     * The parent of all tasks' contexts. From outside the executor, only the policy's base context can cancel this context. Replaced only
     * while no task is running.
     */
    private volatile CancellableContextNode context;

    SubmissionGate(TaskPolicy policy) {
        this.policy = policy;
        this.plan = policy.sharedPlan();
        this.window = policy.queueCapacity();
        this.context = new CancellableContextNode(policy.baseContext());
        this.submitters = new BlockedSubmitters(policy, context.host(), this::checkForStall);
    }

    /** Returns the parent of all tasks' contexts. */
    CancellableContextNode context() {
        return context;
    }

    /**
     * Gets a new base context from the policy if the current context was cancelled, because a stopped application may have been restarted.
     */
    void renewContextIfCancelled() {
        if (context.isCancelled()) {
            ContextNode base = policy.baseContext();
            synchronized (this) {
                QueueRun current = run;
                if ((current == null || current.isDrained()) && !shutdown && base.host() == context.host()) {
                    context = new CancellableContextNode(base);
                }
            }
        }
    }

    // Adding

    /**
     * Adds a task. If {@code waits} is true, blocks until the policy's window has room for the task.
     *
     * @throws RejectedExecutionException if the executor was shut down, its base context was cancelled, or a permit queue is full
     */
    void add(SubmittedTask task, boolean waits) throws InterruptedException {
        if (shutdown) {
            throw shutdownException(); // checked first, because a QueueFullException would invite the submitter to retry
        }
        task.admit();
        task.watchDeadline();
        QueueRun current = run;
        if (window != UNBOUNDED || current == null || !current.add(task)) {
            try {
                current = waits ? addWhenRoom(task) : addIgnoringCapacity(task);
            } catch (BaseCancelledException e) {
                Throwable cause = e.context.cause().orElseThrow();
                throw new RejectedExecutionException(
                        policy.label() + ": the executor's base context was cancelled: " + SafeText.of(cause), cause);
            }
        }
        current.update();
    }

    private QueueRun addWhenRoom(SubmittedTask task) throws InterruptedException {
        QueueRun current = addIfRoom(task);
        if (current == null && CurrentContext.node().isWithin(context)) {
            // The submitter is one of this executor's own tasks. It must not block, because the queue may not drain until that task
            // finishes.
            return addIgnoringCapacity(task);
        }
        while (current == null) {
            awaitRoom();
            current = addIfRoom(task);
        }
        return current;
    }

    private synchronized @Nullable QueueRun addIfRoom(SubmittedTask task) {
        return hasRoom() ? addIgnoringCapacity(task) : null;
    }

    private boolean hasRoom() {
        QueueRun current = run;
        return window == UNBOUNDED || current == null || current.waiting() < window || shutdown;
    }

    private synchronized QueueRun addIgnoringCapacity(SubmittedTask task) {
        rejectIfEnded();
        QueueRun current = run;
        if (current == null || !current.add(task)) {
            // Check again, because cancellation may have just closed the run. That run's tasks may still be running, so a new run could
            // exceed the concurrency limit.
            rejectIfEnded();
            current = open();
            current.add(task); // add the task before publishing the run, because an empty run would neither start nor finish
            run = current;
            runs++;
        }
        return current;
    }

    @GuardedBy("this")
    private void rejectIfEnded() {
        if (shutdown) {
            throw shutdownException();
        }
        if (context.isCancelledHereOrAbove()) {
            submitters.wakeFirst(); // pass the wakeup on, because this submitter will not use the free capacity
            throw new BaseCancelledException(context);
        }
    }

    private RejectedExecutionException shutdownException() {
        return new RejectedExecutionException(policy.label() + ": the executor was shut down; submit the task to another one");
    }

    private QueueRun open() {
        return ContextClassLoader.call(loader, () -> new QueueRun(this, plan));
    }

    private void awaitRoom() throws InterruptedException {
        var waiter = new Waiter();
        synchronized (this) {
            if (hasRoom()) {
                return;
            }
            submitters.add(waiter);
        }
        try {
            waiter.await();
        } catch (Throwable thrown) {
            synchronized (this) {
                if (!submitters.remove(waiter)) {
                    submitters.wakeFirst(); // pass the wakeup on, because this submitter will not use the free capacity
                }
            }
            throw thrown;
        }
    }

    private synchronized void checkForStall() {
        submitters.checkForStall();
    }

    /** Called when a task has started, has finished or was removed from the queue. */
    void onCapacityFreed() {
        if (window != UNBOUNDED) {
            synchronized (this) {
                if (hasRoom()) {
                    submitters.wakeFirst();
                }
                submitters.onProgress(); // called after the wakeup, which saves a clock read if no other submitter is waiting
            }
        }
    }

    // Shutdown

    /** Stops accepting tasks. */
    void shutdown() {
        QueueRun current;
        synchronized (this) {
            shutdown = true;
            current = run;
            submitters.wakeAll();
            endIfShutDown();
        }
        if (current != null) {
            current.end();
        }
    }

    /** Keeps the JVM alive until the executor has terminated or {@link #shutdownNow} is called. Called after {@link #shutdown}. */
    synchronized void keepJvmAlive() {
        if (releaseJvm == null && !abandoned && !isTerminated()) {
            releaseJvm = context.host().keepJvmAlive();
        }
    }

    @GuardedBy("this")
    private void letJvmExit() {
        if (releaseJvm != null) {
            releaseJvm.run();
            releaseJvm = null;
        }
    }

    /** Stops accepting tasks, cancels the running tasks, and returns the submissions that have not started. */
    List<Runnable> shutdownNow() {
        shutdown();
        synchronized (this) {
            abandoned = true;
            letJvmExit();
        }
        QueueRun current = run;
        List<SubmittedTask> waiting = current == null ? List.of() : current.removeAll();
        // Withdraw the waiting tasks before cancelling the context, because cancellation would fail their futures.
        List<Runnable> submitted = waiting.stream().map(SubmittedTask::withdraw).toList();
        CurrentTask.cancelOnPurpose(() -> context.cancel(Exceptions.cancelled(policy.label(), ": its executor was shut down")));
        return submitted;
    }

    /** Called when a run has finished and all its threads have exited. */
    synchronized void onRunClosed(QueueRun closed) {
        runs--;
        if (run == closed) {
            run = null;
            submitters.onIdle();
        }
        endIfShutDown();
    }

    @GuardedBy("this")
    private void endIfShutDown() {
        if (shutdown && runs == 0) {
            terminated.countDown();
            letJvmExit();
        }
    }

    boolean isShutdown() {
        return shutdown;
    }

    boolean isTerminated() {
        return terminated.getCount() == 0;
    }

    boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return Interrupts.<Boolean, RuntimeException>await(
                unit.toNanos(timeout), nanos -> terminated.await(nanos, TimeUnit.NANOSECONDS));
    }

    @Override
    public String toString() {
        QueueRun current = run;
        return (current == null ? 0 : current.waiting()) + " tasks waiting" + (isTerminated() ? ", terminated" : shutdown ? ", shut down" : "");
    }

    /**
     * Signals a rejection, so that the real exception can be built after the lock is released. Building that exception can run user code:
     * reading the cancellation cause may run {@code onCancel} actions, and the message calls the cause's {@code toString}.
     */
    @SuppressWarnings("serial") // never leaves this class
    private static final class BaseCancelledException extends RuntimeException {

        private final ContextNode context;

        BaseCancelledException(ContextNode context) {
            super(null, null, false, false);
            this.context = context;
        }
    }
}
