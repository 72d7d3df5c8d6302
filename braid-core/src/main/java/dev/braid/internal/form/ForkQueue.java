package dev.braid.internal.form;

import dev.braid.CompletionQueue;
import dev.braid.Fork;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.host.Interrupts;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A queue of a scope's forks, whose results the block takes in completion order. */
public final class ForkQueue<R extends @Nullable Object, X extends Exception> implements CompletionQueue<R, X>, ForkListener {

    private final ScopeRun<X> scope;
    private final ForkCompletionSignal signal;
    private final Queue<ForkTask<?, ?>> ended = new ConcurrentLinkedQueue<>();

    /** How many forks the block has not taken from {@link #ended}. A fork is counted before it can finish. */
    private final AtomicLong open = new AtomicLong();

    /** The fork whose result {@link #next()} returns; used by the block's thread only. */
    private @Nullable ForkTask<?, ?> next;

    ForkQueue(ScopeRun<X> scope) {
        this.scope = scope;
        this.signal = new ForkCompletionSignal(scope, "completionQueue.hasNext");
    }

    @Override
    public void fork(TaskCallable<? extends R, ? extends X> call) {
        Objects.requireNonNull(call, "call");
        fork(call, TaskCallable::call);
    }

    @Override
    public <T> void fork(T task, TaskFunction<? super T, ? extends R, ? extends X> function) {
        open.incrementAndGet();
        try {
            scope.<T, R>fork("CompletionQueue.fork", task, function, this);
        } catch (Throwable thrown) {
            open.decrementAndGet();
            throw thrown;
        }
    }

    @Override
    public void onEnded(ForkTask<?, ?> fork) {
        scope.onQueued(fork);
        ended.add(fork);
        signal.signal();
    }

    @Override
    public boolean hasNext() throws InterruptedException {
        scope.requireOwner("CompletionQueue.hasNext");
        if ((next != null || open.get() > 0) && mustStop()) {
            scope.join("completionQueue.hasNext"); // throws, even if results are still queued
        }
        while (next == null && open.get() > 0) {
            signal.awaitUntil(() -> !ended.isEmpty());
            ForkTask<?, ?> fork = Objects.requireNonNull(ended.poll());
            open.decrementAndGet();
            scope.discardLateObjects();
            if (fork.state() == Fork.State.SUCCEEDED) {
                next = fork;
            } else if (isAborted()) { // otherwise, the policy tolerated the failure, or the other forks are being drained
                scope.join("completionQueue.hasNext");
            }
        }
        if (next == null && scope.isDraining() && scope.isCancelled()) {
            scope.join("completionQueue.hasNext"); // throws, now that the finished results have been delivered
        }
        return next != null;
    }

    private boolean mustStop() {
        return Interrupts.isInterrupted() || (isAborted() && !scope.returnsPartialResults());
    }

    private boolean isAborted() {
        return scope.isCancelled() && !scope.isDraining();
    }

    @Override
    @SuppressWarnings("unchecked") // every fork in this queue returns an R
    public R next() throws InterruptedException {
        if (!hasNext()) {
            throw new NoSuchElementException("CompletionQueue.next of " + scope.label() + ": no forks are left; call hasNext() first");
        }
        ForkTask<?, ?> fork = Objects.requireNonNull(next);
        next = null;
        scope.onTaken(fork);
        return (R) fork.outcomeNow().getOrThrow();
    }
}
