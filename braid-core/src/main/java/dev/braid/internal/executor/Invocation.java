package dev.braid.internal.executor;

import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code invokeAll} or {@code invokeAny}. It does what the JDK's executors do, and discards the results that the caller does not
 * get. Its tasks do not wait for room in the executor's queue: they are in memory already, and the caller waits for their end.
 */
final class Invocation<V extends @Nullable Object> {

    /** For a caller that waits without a limit. */
    static final long NO_LIMIT = Long.MAX_VALUE;

    private final FanOutExecutor executor;
    private final TaskPolicy policy;
    private final List<Future<V>> futures;
    private final BlockingQueue<Future<V>> ended = new LinkedBlockingQueue<>();

    /** When the caller's time is up, if it is limited. */
    private final long due;

    private final boolean timed;

    /** How many tasks the executor has got. */
    private int begun;

    /** The result that {@code invokeAny} returns; written by the caller before it cancels the other tasks, and read by those. */
    private volatile @Nullable V returned;

    Invocation(FanOutExecutor executor, TaskPolicy policy, Collection<? extends Callable<V>> tasks, long nanos) {
        this.executor = executor;
        this.policy = policy;
        this.timed = nanos != NO_LIMIT;
        this.due = System.nanoTime() + Math.max(0, nanos); // with a negative timeout, the time left could overflow
        this.futures = new ArrayList<>(tasks.size());
        for (Callable<V> task : tasks) {
            futures.add(new InvokedFuture(Objects.requireNonNull(task, "task")));
        }
    }

    private final class InvokedFuture extends TaskFuture<V> {

        InvokedFuture(Callable<V> task) {
            super(task, task);
        }

        /** Also cancels the future: the caller waits for it, and whoever gets the task from {@code shutdownNow} need not run it. */
        @Override
        void forgetTask() {
            super.forgetTask();
            cancel(false);
        }

        @Override
        DiscardHandler discardHandler(DiscardHandler ofPolicy) {
            // Any other object may have gone back to a pool by the time that this task returns it.
            return ofPolicy.except(result -> ResultIds.isComparedByValue(result) && result.equals(returned));
        }

        @Override
        protected void done() {
            super.done();
            ended.add(this);
        }
    }

    private void beginNext() {
        executor.execute((Runnable) futures.get(begun), false);
        begun++;
    }

    /** Returns the next future that is done; null if the caller's time is up. */
    private @Nullable Future<V> awaitNext() throws InterruptedException {
        return Interrupts.<@Nullable Future<V>, RuntimeException>await(
                timed ? due - System.nanoTime() : NO_LIMIT, nanos -> timed ? ended.poll(nanos, TimeUnit.NANOSECONDS) : ended.take());
    }

    /** Returns the futures when all are done, if need be by a cancel when the time is up. */
    List<Future<V>> all() throws InterruptedException {
        boolean complete = false;
        try {
            while (begun < futures.size()) {
                beginNext();
            }
            for (int count = 0; count < futures.size(); count++) {
                if (awaitNext() == null) {
                    futures.forEach(future -> future.cancel(true));
                    break;
                }
            }
            complete = true;
            return futures;
        } finally {
            if (!complete) {
                giveUp(null);
            }
        }
    }

    /** Returns the first result, and cancels the other tasks. */
    V any() throws InterruptedException, ExecutionException, TimeoutException {
        if (futures.isEmpty()) {
            throw new IllegalArgumentException("invokeAny: at least one task is required");
        }
        Future<V> winner = null;
        try {
            ExecutionException failure = null;
            for (int count = 0; count < futures.size(); count++) {
                Future<V> next = ended.poll();
                while (next == null && begun < futures.size()) {
                    beginNext();
                    next = ended.poll();
                }
                next = next == null ? awaitNext() : next;
                if (next == null) {
                    throw new TimeoutException();
                }
                try {
                    V result = next.get();
                    winner = next;
                    returned = result;
                    return result;
                } catch (ExecutionException e) {
                    failure = e;
                } catch (CancellationException e) { // by shutdownNow
                    failure = new ExecutionException(e);
                }
            }
            throw Objects.requireNonNull(failure);
        } finally {
            giveUp(winner);
        }
    }

    /** Cancels all tasks but one, and discards their results. */
    private void giveUp(@Nullable Future<V> except) {
        for (Future<V> future : futures) {
            if (future != except && !future.cancel(true) && future.state() == Future.State.SUCCESS) {
                policy.discardHandler().except(result -> ResultIds.areSame(result, returned)).discard(future.resultNow());
            }
        }
    }
}
