package dev.braid.internal.executor;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.internal.context.ContextPropagators;
import dev.braid.internal.plan.RunPlan;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The executor of a policy. All methods that submit a task delegate to {@code execute}, which applies the policy. */
public final class FanOutExecutor extends AbstractExecutorService {

    private final TaskPolicy policy;
    private final SubmissionGate gate;

    /** The first refusal that came too late to fail its invocation; written by a task's thread, and thrown by {@link #close}. */
    private final AtomicReference<@Nullable IllegalStateException> refusal = new AtomicReference<>();

    public FanOutExecutor(RunPlan policy) {
        this.policy = new TaskPolicy(policy);
        this.gate = new SubmissionGate(this.policy);
    }

    // Submitting

    // Tracing agents instrument the inherited submit methods: they capture the submitter's state and restore it inside the task, overriding
    // the state that Braid has set. The inherited methods must therefore be called with the detached state. Otherwise, under
    // OpenTelemetry's agent, a task would be cancelled together with the gRPC call that submitted it.

    @Override
    public <V extends @Nullable Object> Future<V> submit(Callable<V> task) {
        ContextPropagators inherited = ContextPropagators.current();
        return inherited == ContextPropagators.NONE ? super.submit(task) : inherited.callDetached(() -> super.submit(task));
    }

    @Override
    public <V extends @Nullable Object> Future<V> submit(Runnable task, V result) {
        ContextPropagators inherited = ContextPropagators.current();
        return inherited == ContextPropagators.NONE ? super.submit(task, result) : inherited.callDetached(() -> super.submit(task, result));
    }

    @Override
    public Future<?> submit(Runnable task) {
        ContextPropagators inherited = ContextPropagators.current();
        return inherited == ContextPropagators.NONE ? super.submit(task) : inherited.callDetached(() -> super.submit(task));
    }

    @Override
    protected <V extends @Nullable Object> RunnableFuture<V> newTaskFor(Callable<V> callable) {
        return new TaskFuture<>(callable, callable, policy);
    }

    @Override
    protected <V extends @Nullable Object> RunnableFuture<V> newTaskFor(Runnable runnable, V value) {
        return new TaskFuture<>(runnable, () -> {
            runnable.run();
            return value;
        }, policy);
    }

    @Override
    public void execute(Runnable command) {
        execute(command, true);
    }

    /** Submits a task. If {@code waits} is true, blocks until the queue has room for the task. */
    void execute(Runnable command, boolean waits) {
        Objects.requireNonNull(command, "command");
        gate.renewContextIfCancelled();
        SubmittedTask task = newTask(command);
        try {
            gate.add(task, waits);
        } catch (InterruptedException e) {
            task.withdraw();
            Thread.currentThread().interrupt();
            throw rejected("interrupted", e);
        } catch (CancelledException | DeadlineExceededException e) { // the submitter's context was cancelled
            task.withdraw();
            throw rejected("cancelled", e);
        } catch (Throwable thrown) {
            task.withdraw();
            throw thrown;
        }
        gate.context().host().onTaskSubmitted();
    }

    private RejectedExecutionException rejected(String reason, Exception cause) {
        return new RejectedExecutionException(
                policy.label() + ": " + reason + " while waiting for room in the executor's queue; the task was not submitted", cause);
    }

    private SubmittedTask newTask(Runnable command) {
        SubmittedTask own = command instanceof TaskFuture<?> future ? future.newTask(policy, gate.context()) : null;
        return own == null ? new CommandTask(command, policy, gate.context()) : own;
    }

    @Override
    public <V extends @Nullable Object> List<Future<V>> invokeAll(Collection<? extends Callable<V>> tasks) throws InterruptedException {
        return new Invocation<V>(this, policy, tasks, Invocation.NO_LIMIT).all();
    }

    @Override
    public <V extends @Nullable Object> List<Future<V>> invokeAll(Collection<? extends Callable<V>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        return new Invocation<V>(this, policy, tasks, unit.toNanos(timeout)).all();
    }

    @Override
    public <V extends @Nullable Object> V invokeAny(Collection<? extends Callable<V>> tasks)
            throws InterruptedException, ExecutionException {
        try {
            return new Invocation<V>(this, policy, tasks, Invocation.NO_LIMIT).any();
        } catch (TimeoutException e) {
            throw new AssertionError(e); // there is no timeout
        }
    }

    @Override
    public <V extends @Nullable Object> V invokeAny(Collection<? extends Callable<V>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return new Invocation<V>(this, policy, tasks, unit.toNanos(timeout)).any();
    }

    // Shutdown

    @Override
    public void shutdown() {
        gate.shutdown();
        gate.keepJvmAlive();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return gate.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return gate.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return gate.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return gate.awaitTermination(timeout, unit);
    }

    /** Like the default method, but after an interrupt it also cancels the futures of tasks that will never start. */
    @Override
    public void close() {
        gate.shutdown();
        if (Thread.currentThread().isDaemon()) { // any other thread keeps the JVM alive by waiting
            gate.keepJvmAlive();
        }
        boolean interrupted = false;
        while (!isTerminated()) {
            try {
                awaitTermination(1, TimeUnit.DAYS);
            } catch (InterruptedException e) {
                interrupted = true;
                shutdownNow().forEach(task -> {
                    if (task instanceof Future<?> future) {
                        future.cancel(false);
                    }
                });
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        IllegalStateException unreported = refusal.getAndSet(null);
        if (unreported != null) {
            throw unreported;
        }
    }

    /** Called if an invocation leaves a write in place after it has returned. */
    void onRefused(IllegalStateException exception) {
        refusal.compareAndSet(null, exception);
    }

    @Override
    public String toString() {
        return policy.label() + "'s executor: " + gate;
    }
}
