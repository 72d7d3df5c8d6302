package dev.braid.test;

import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.test.internal.CallerThreadHost;
import dev.braid.test.internal.Exceptions;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs a block of code so that all tasks execute sequentially on the calling thread. Use it with thread-bound mocks, transactions and
 * thread-locals, or to step through tasks in a debugger.
 *
 * <pre>{@code
 * CallerThread.run(() -> {
 *     List<Order> orders = LOOKUPS.map(ids, repository::find);   // sees the transaction of this test
 * });
 * }</pre>
 *
 * <p>All {@code FanOut} methods and policies are supported, as are nested runs. The behavior differs from a concurrent run as follows:
 *
 * <ul>
 * <li>Each task starts after the previous one finishes, regardless of the concurrency limit. A stream's tasks run as the stream is read, up
 *     to one window ahead. A scope's forks and parts run when the scope's block exits or waits for one of them. An
 *     {@linkplain dev.braid.FanOut#executor() executor} created inside the block runs each task during submission. A base context that was
 *     created outside the block is ignored.
 * <li>Tasks cannot wait for each other, for example on a latch or a channel. If a task blocks for ten seconds while others have yet to
 *     start, the task is interrupted, and the block fails with an {@link AssertionError} that shows where the task was waiting. If a
 *     timeout or deadline is set, the task instead waits until the time is up. A pipeline whose stages need their own threads fails in the
 *     same way, unless all elements fit in its buffers. Use {@link VirtualTime} to test such code.
 * <li>A hedged attempt starts only after the original attempt has failed, if at all.
 * <li>Locks and thread-locals cannot distinguish tasks from each other or from the caller.
 * <li>Interrupting the caller interrupts the running task, which then fails.
 * </ul>
 *
 * <p>Deadlines, timeouts and cancellation interrupt the running task as usual. They use real time unless the block runs in
 * {@link VirtualTime}. The thread takes the name of the running task. The thread's original name and interrupt status are restored
 * afterward.
 */
public final class CallerThread {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private CallerThread() {}

    /**
     * Runs {@code block} and all its tasks on the calling thread.
     *
     * @throws AssertionError if a task blocked while waiting for tasks that could not start
     * @throws IllegalStateException if called inside a task or {@link Context#call}, where runs always use their own threads
     * @throws X if the block throws it; the exception is not wrapped
     */
    public static <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        CallerThread.<@Nullable Object, X>call(() -> {
            block.run();
            return null;
        });
    }

    /** Like {@link #run}, but returns the block's result. */
    public static <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        try (var host = new CallerThreadHost(Host.CURRENT.orElse(SystemHost.INSTANCE), PATIENCE)) {
            return CallerThread.<R, X>callOn(host, block);
        }
    }

    static <R extends @Nullable Object, X extends Exception> R callOn(CallerThreadHost host, TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        R result;
        try {
            result = ScopedValue.where(Host.CURRENT, host).<R, Exception>call(() -> {
                if (Host.ofCaller() != host) {
                    throw new IllegalStateException(
                            "CallerThread.run cannot be called inside a task or Context.call; wrap the whole run");
                }
                return block.call();
            });
        } catch (Throwable thrown) {
            host.deadlock().ifPresent(deadlock -> {
                deadlock.addSuppressed(thrown);
                throw deadlock;
            });
            throw Exceptions.<X>sneakyThrow(thrown);
        }
        host.deadlock().ifPresent(deadlock -> {
            throw deadlock;
        });
        return result;
    }
}
