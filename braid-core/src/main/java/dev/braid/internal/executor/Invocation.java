package dev.braid.internal.executor;

import dev.braid.internal.host.Interrupts;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.UndeliveredResults;
import dev.braid.internal.run.Writes;
import dev.braid.internal.run.Writes.WriteClaim;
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
 * One call of {@code invokeAll} or {@code invokeAny}. It behaves as in the JDK's executors, but also discards the results that the caller
 * does not receive. The call's tasks bypass the executor's queue bound, because they are already in memory and the caller waits for them to
 * finish.
 */
final class Invocation<V extends @Nullable Object> {

    /** The timeout value that means no timeout. */
    static final long NO_LIMIT = Long.MAX_VALUE;

    private final FanOutExecutor executor;
    private final TaskPolicy policy;
    private final List<Future<V>> futures;
    private final BlockingQueue<Future<V>> ended = new LinkedBlockingQueue<>();

    /** Shared by all tasks, because one may return late what another returns in time. */
    private final UndeliveredResults results;

    /** The time at which the call times out, if it has a timeout. */
    private final long due;

    private final boolean timed;

    /** The number of tasks submitted to the executor so far. */
    private int begun;

    /**
     * The result that {@code invokeAny} returns. The caller writes this field before cancelling the other tasks, and the threads of those
     * tasks read it.
     */
    private volatile @Nullable V returned;

    /** The future whose result {@code invokeAny} returns, or null; written by the caller before it cancels the other tasks. */
    private volatile @Nullable Future<V> winner;

    Invocation(FanOutExecutor executor, TaskPolicy policy, Collection<? extends Callable<V>> tasks, long nanos) {
        this.executor = executor;
        this.policy = policy;
        DiscardHandler handler = policy.discardHandler();
        this.results =
                handler == DiscardHandler.NONE ? UndeliveredResults.NONE : UndeliveredResults.of(handler, new Writes(Long.MAX_VALUE));
        this.timed = nanos != NO_LIMIT;
        this.due = System.nanoTime() + Math.max(0, nanos); // with a negative timeout, the time left could overflow
        this.futures = new ArrayList<>(tasks.size());
        for (Callable<V> task : tasks) {
            futures.add(new InvokedFuture(Objects.requireNonNull(task, "task")));
        }
    }

    final class InvokedFuture extends TaskFuture<V> {

        /** Null unless the result has an undo action. The task's thread writes this field before it completes the future. */
        @Nullable WriteClaim claim;

        InvokedFuture(Callable<V> task) {
            super(task, task, policy);
        }

        /**
         * Also cancels the future. The invoking thread is waiting for this future, and the caller of {@code shutdownNow} might never run
         * the task.
         */
        @Override
        void forgetTask() {
            super.forgetTask();
            cancel(false);
        }

        @Override
        DiscardHandler discardHandler(DiscardHandler ofPolicy) {
            // Do not release a result that equals the result of invokeAny. This applies only to results that are compared by value. Any
            // other object may be pooled: the caller may have released the object, and this task may then have acquired it.
            return ofPolicy.except(result -> !ofPolicy.undoes(result) && ResultIds.isComparedByValue(result) && result.equals(returned));
        }

        UndeliveredResults resultsOfTask(DiscardHandler handler) {
            return results == UndeliveredResults.NONE ? results : results.forTask(handler);
        }

        /** Discards the task's result, which was returned in time. */
        void discard(@Nullable Object result, DiscardHandler handler) {
            if (claim != null) {
                claim.drop();
            } else if (results != UndeliveredResults.NONE) {
                results.onLeaving(result);
                handler.discard(result);
            }
        }

        boolean hasLostRace() {
            return winner != null;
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

    /** Waits for the next future to complete and returns it; returns null on timeout. */
    private @Nullable Future<V> awaitNext() throws InterruptedException {
        return Interrupts.<@Nullable Future<V>, RuntimeException>await(
                timed ? due - System.nanoTime() : NO_LIMIT, nanos -> timed ? ended.poll(nanos, TimeUnit.NANOSECONDS) : ended.take());
    }

    /** Waits for all futures to complete and returns them. On timeout, cancels the unfinished futures. */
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
            deliver(futures);
            complete = true;
            return futures;
        } finally {
            if (!complete) {
                cancelAllExcept(null);
            }
            leave();
        }
    }

    /** Returns the first result, and cancels the other tasks. */
    V any() throws InterruptedException, ExecutionException, TimeoutException {
        if (futures.isEmpty()) {
            throw new IllegalArgumentException("invokeAny: at least one task is required");
        }
        if (results != UndeliveredResults.NONE) {
            results.markAsRace();
        }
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
                V result;
                try {
                    result = next.get();
                } catch (ExecutionException e) {
                    failure = e;
                    continue;
                } catch (CancellationException e) { // cancelled by shutdownNow
                    failure = new ExecutionException(e);
                    continue;
                }
                try {
                    deliver(List.of(next));
                } catch (IllegalStateException refusal) {
                    throw new ExecutionException(refusal);
                }
                winner = next;
                returned = result;
                return result;
            }
            throw Objects.requireNonNull(failure);
        } finally {
            cancelAllExcept(winner);
            leave();
        }
    }

    /** Delivers the writes of these futures, or throws if that is refused. The other tasks may still be running. */
    private void deliver(List<Future<V>> delivered) {
        if (policy.discardHandler().undoes()) {
            List<WriteClaim> claims = new ArrayList<>();
            for (Future<V> future : delivered) {
                if (future.state() == Future.State.SUCCESS && future instanceof Invocation<?>.InvokedFuture own && own.claim != null) {
                    own.claim.promise();
                    claims.add(own.claim);
                }
            }
            results.writes().checkPromised();
            results.writes().throwIfRefused();
            results.writes().onRefusal(executor::onRefused);
            claims.forEach(WriteClaim::deliver);
        }
    }

    private void leave() {
        if (results != UndeliveredResults.NONE) {
            futures.stream().filter(future -> future.state() == Future.State.SUCCESS).map(Future::resultNow).forEach(results::onLeaving);
            results.discardRest();
        }
    }

    /** Cancels all tasks other than {@code except}, and discards their results. */
    private void cancelAllExcept(@Nullable Future<V> except) {
        if (results != UndeliveredResults.NONE) {
            results.writes().stopDelivering();
        }
        for (Future<V> future : futures) {
            if (future != except && !future.cancel(true) && future.state() == Future.State.SUCCESS) {
                var loser = (Invocation<?>.InvokedFuture) future;
                if (loser.claim != null || !ResultIds.areSame(future.resultNow(), returned)) {
                    loser.discard(future.resultNow(), policy.discardHandler());
                }
            }
        }
    }
}
