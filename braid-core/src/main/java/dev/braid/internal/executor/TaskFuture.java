package dev.braid.internal.executor;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.DeferredMessage;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.InterruptWatchdog;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.LateCheck;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.text.SafeText;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The future of a submitted task. The superclass stores the result and manages waiting threads.
 *
 * <p>This future behaves as a plain {@link FutureTask} until an executor accepts it. That behavior is required by
 * {@link java.util.concurrent.ExecutorCompletionService}, which creates a future and runs it inside a command of its own.
 */
class TaskFuture<V extends @Nullable Object> extends FutureTask<V> {

    // Cleared on completion, because the caller may retain the future for much longer.
    private @Nullable Object submitted;
    private @Nullable Callable<V> function;

    /** The executor's task for this future. Null before an executor has accepted the future, and again once the future is done. */
    private volatile @Nullable CallableTask task;

    /** The thread that is running this future as a plain {@code FutureTask}, or null; written by that thread. */
    private volatile @Nullable Thread runner;

    /** The policy of the executor that created this future. */
    private final TaskPolicy creator;

    TaskFuture(Object submitted, Callable<V> function, TaskPolicy creator) {
        super(function);
        this.creator = creator;
        this.submitted = submitted;
        this.function = function;
    }

    /** Creates the executor task that completes this future. Returns null if the future already has a task or is done. */
    @SuppressWarnings("unchecked") // the task completes the future only with the function's result, which is a V
    final @Nullable CallableTask newTask(TaskPolicy policy, ContextNode parent) {
        Object known = submitted;
        Callable<V> wanted = function;
        if (known == null || wanted == null || task != null) {
            return null;
        }
        var created = new CallableTask((TaskFuture<@Nullable Object>) this, known, wanted, policy, parent);
        task = created;
        return created;
    }

    /** Turns this back into a plain future, because the executor will not run the future's task. */
    void forgetTask() {
        task = null;
    }

    /** Completes the future with {@code value}; returns false if the future was cancelled. */
    final boolean succeed(V value) {
        super.set(value);
        return !isCancelled();
    }

    /** Returns the handler for the task's undelivered results, given the policy's handler. */
    DiscardHandler discardHandler(DiscardHandler ofPolicy) {
        return ofPolicy;
    }

    final void fail(Throwable thrown) {
        setException(thrown);
    }

    @Override
    public void run() {
        runner = Thread.currentThread();
        super.run();
        runner = null;
    }

    /** Applies the policy's rules for results when this runs as a plain future, because the command around it cannot see the result. */
    @Override
    protected void set(V value) {
        TaskWorker worker = CurrentTask.worker();
        if (worker != null && LateCheck.isRejected(creator.lateResults(), worker)) {
            creator.discardHandler().discard(value);
            LateCheck.explainInCause(worker);
            setException(failureOf(worker.context()));
        } else if (!succeed(value)) {
            creator.discardHandler().discard(value);
        }
    }

    /** Returns the exception that {@code submit} would report for a late result in this cancelled context. */
    private static Throwable failureOf(ContextNode cancelled) {
        Throwable cause = cancelled.cause().orElseThrow();
        DeferredMessage message = Exceptions.deferredMessageOf(cause);
        if (message == null) {
            return Exceptions.cancelledBy("cancelled: " + SafeText.of(cause), cause);
        }
        message.resolveNames();
        return cause;
    }

    @Override
    protected void done() {
        submitted = null;
        function = null;
        task = null;
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
        return Interrupts.<V, ExecutionException>await(Long.MAX_VALUE, _ -> super.get());
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return Interrupts.<V, Exception>await(unit.toNanos(timeout), nanos -> super.get(nanos, TimeUnit.NANOSECONDS));
        } catch (InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new AssertionError(e); // get declares no other checked exceptions
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        CallableTask running = task;
        if (running == null) {
            try (var _ = InterruptWatchdog.watch(runner)) {
                return super.cancel(mayInterruptIfRunning);
            }
        }
        if (!super.cancel(false)) {
            return false;
        }
        running.onFutureCancelled(mayInterruptIfRunning);
        return true;
    }
}
