package dev.braid.internal.executor;

import dev.braid.QueueFullException;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import java.lang.Thread.UncaughtExceptionHandler;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A task submitted with {@code execute}. A {@link java.util.concurrent.CompletableFuture} may rely on the command for completion, and the
 * executor has no way to fail that future. The command therefore runs even if the task is cancelled, or its policy fails, before the
 * command starts. In that case, the command runs in a cancelled context, with {@link LatePermits}.
 */
final class CommandTask extends SubmittedTask implements Callable<@Nullable Object> {

    private final Runnable command;

    /** The context in which the submitter held permits, if any; recorded only if the command needs permits too. */
    private final @Nullable HoldingContext submitter;

    // Different attempts may access these fields from different threads, but never concurrently.
    private boolean begun;
    private @Nullable UncaughtExceptionHandler handler; // the handler of the thread on which the last attempt failed

    CommandTask(Runnable command, TaskPolicy policy, ContextNode parent) {
        super(policy, parent);
        this.command = command;
        this.submitter = policy.policy.attempts().hasSharedLimits() ? CurrentContext.node().holder() : null;
    }

    @Override
    public Object argument() {
        return command;
    }

    /** Reports the exception, and cancels the command before it starts. */
    @Override
    public boolean runsWithoutKey(Throwable thrown) {
        reportAndCancel(thrown);
        return true;
    }

    @Override
    Runnable submitted() {
        return command;
    }

    @Override
    @Nullable Object call(TaskWorker runner) throws Exception {
        try {
            return policy.call(runner, this, this);
        } catch (Throwable thrown) {
            return recover(thrown); // recover here, while the propagated state is still visible to the command
        }
    }

    @Override
    @Nullable Object recover(Throwable thrown) throws Exception {
        if (begun) {
            return super.recover(thrown);
        }
        if (!isCancelled()) {
            reportAndCancel(thrown);
        }
        TaskWorker worker = CurrentTask.requireWorker();
        worker.loop().stopAfterTask(); // the command may leave a thread-local on this thread, which otherwise only waits for nested runs
        if (thrown instanceof QueueFullException) {
            return call(); // waiting for the permits would exceed the queue's bound
        }
        try (var _ = LatePermits.acquire(policy.permits(), this, submitter, worker)) {
            return call();
        }
    }

    private void reportAndCancel(Throwable thrown) {
        fail(thrown);
        cancel(thrown);
    }

    /** Runs the command, for one attempt. */
    @Override
    public @Nullable Object call() {
        begun = true;
        handler = null;
        try {
            command.run();
            return null;
        } catch (Throwable thrown) {
            handler = Thread.currentThread().getUncaughtExceptionHandler();
            throw thrown;
        }
    }

    @Override
    void onCancelledWhileWaiting(Throwable cause) {
        // The command must still run, so it stays in the queue.
    }

    @Override
    void succeed(@Nullable Object value) {
        // A command has no result to deliver.
    }

    @Override
    void fail(Throwable thrown) {
        Thread thread = Thread.currentThread();
        UncaughtExceptionHandler known = begun ? handler : thread.getUncaughtExceptionHandler();
        try {
            if (known != null) {
                known.uncaughtException(thread, thrown);
            }
        } catch (Throwable _) {
            // The JVM also ignores exceptions from an uncaught exception handler.
        }
    }
}
