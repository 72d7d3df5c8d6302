package dev.braid.internal.attempt;

import dev.braid.Outcome;
import dev.braid.TaskCallable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.context.ThreadContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import org.jspecify.annotations.Nullable;

/**
 * Retries a block on the calling thread, for {@link dev.braid.Retry#call}. The block gets no context of its own, so the calls inside it
 * behave exactly as they would without the retries, also in a drain.
 */
public final class BlockRetries extends RetryLoop {

    private final TaskCallable<?, ?> block;

    private BlockRetries(RetryRule rule, TaskCallable<?, ?> block) {
        super(rule);
        this.block = block;
    }

    /** Runs {@code block} until {@code rule} accepts its outcome or gives up. */
    public static <R extends @Nullable Object, X extends Exception> R call(RetryRule rule, TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        if (isCallerAskedToStop()) {
            Waiter.throwIfCancelled(CurrentContext.node());
        }
        rule.onFirstAttempt();
        R result;
        try {
            result = block.call();
        } catch (Throwable thrown) {
            return new BlockRetries(rule, block).<R, X>finish(new Outcome.Failure<>(thrown, 1));
        }
        boolean isAccepted = (rule.times() == 0 && rule.returnsLastResult()) || !rule.rejects(result);
        return isAccepted ? result : new BlockRetries(rule, block).<R, X>finish(new Outcome.Success<>(result, 1));
    }

    /** Reading the clock would cost more than the rest of a successful call. A task does without, because a timer enforces its deadline. */
    private static boolean isCallerAskedToStop() {
        ThreadContext caller = CurrentContext.binding();
        return Thread.currentThread().isInterrupted()
                || (caller instanceof TaskWorker task ? task.hasCancellation() : caller != null && caller.context().isCancelled());
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"}) // the loop returns and throws what the block does
    private <R extends @Nullable Object, X extends Exception> R finish(Outcome<@Nullable Object> first) throws X {
        try {
            return (R) continueAfter(first);
        } catch (Exception e) {
            throw Exceptions.<X>sneakyThrow(e);
        }
    }

    @Override
    ContextNode context() {
        return CurrentContext.node();
    }

    @Override
    String label() {
        return "Retry.call";
    }

    /** {@link #call} has rejected the first result already, and a predicate must see each result only once. */
    @Override
    boolean isRejected(Outcome<@Nullable Object> attempt) {
        return (attempt.attempts() == 1 && attempt instanceof Outcome.Success<?>) || super.isRejected(attempt);
    }

    /** Throws if the caller has been cancelled or interrupted, before the budget is charged and the listeners are told. */
    @Override
    @Nullable String refusal(Outcome<?> attempt, long pause) throws InterruptedException {
        await(0);
        return super.refusal(attempt, pause);
    }

    @Override
    Outcome<@Nullable Object> retry(int number, long pause) throws InterruptedException {
        await(pause);
        try {
            return new Outcome.Success<>(block.call(), number);
        } catch (Throwable thrown) {
            return new Outcome.Failure<>(thrown, number);
        }
    }

    private void await(long pause) throws InterruptedException {
        try {
            CurrentTask.beginWait(() -> WAITING);
            new Waiter().awaitNanos(pause);
            context().throwIfCancelled(); // also yields, so that a task that retries without a pause does not keep its carrier
        } catch (Throwable thrown) {
            Failures.suppress(thrown, earlier);
            throw thrown;
        } finally {
            CurrentTask.endWait();
        }
    }
}
