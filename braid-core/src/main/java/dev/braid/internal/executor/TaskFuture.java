package dev.braid.internal.executor;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.DiscardHandler;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The future of a submitted task. The JDK's class keeps the result and serves those who wait for it.
 *
 * <p>Until an executor accepts it, it is a plain {@link FutureTask}: an {@link java.util.concurrent.ExecutorCompletionService} creates one
 * and runs it in a command of its own.
 */
class TaskFuture<V extends @Nullable Object> extends FutureTask<V> {

    // Cleared when the future is done, because it may be kept much longer.
    private @Nullable Object submitted;
    private @Nullable Callable<V> function;

    /** The task of the executor that has accepted this. */
    private volatile @Nullable CallableTask task;

    TaskFuture(Object submitted, Callable<V> function) {
        super(function);
        this.submitted = submitted;
        this.function = function;
    }

    /** Returns a task with this future, for an executor; null if there is one already, or the future is done. */
    @SuppressWarnings("unchecked") // the task passes on what the function has returned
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

    /** The executor will not run the task: makes this a plain future again. */
    void forgetTask() {
        task = null;
    }

    /** Returns whether the future has taken the result. */
    final boolean succeed(V value) {
        set(value);
        return !isCancelled();
    }

    /** Returns the handler for the results of this future's task that nobody receives, given the policy's handler. */
    DiscardHandler discardHandler(DiscardHandler ofPolicy) {
        return ofPolicy;
    }

    final void fail(Throwable thrown) {
        setException(thrown);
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
            throw new AssertionError(e); // no other is declared
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        CallableTask running = task;
        if (running == null) {
            return super.cancel(mayInterruptIfRunning);
        }
        if (!super.cancel(false)) {
            return false;
        }
        running.onFutureCancelled(mayInterruptIfRunning);
        return true;
    }
}
