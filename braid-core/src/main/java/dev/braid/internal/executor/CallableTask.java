package dev.braid.internal.executor;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Failures;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.TaskWorker;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A task that has a future. */
final class CallableTask extends SubmittedTask implements Callable<@Nullable Object> {

    private final TaskFuture<@Nullable Object> future;
    private final Object submitted;
    private final Callable<?> function;

    CallableTask(TaskFuture<@Nullable Object> future, Object submitted, Callable<?> function, TaskPolicy policy, ContextNode parent) {
        super(policy, parent);
        this.future = future;
        this.submitted = submitted;
        this.function = function;
    }

    @Override
    public Object argument() {
        return submitted;
    }

    @Override
    Runnable submitted() {
        future.forgetTask();
        return future;
    }

    @Override
    @Nullable Object call(TaskWorker runner) throws Exception {
        if (isCancelled() && !future.isDone()) {
            runner.context().throwIfCancelled();
        }
        return policy.call(runner, this, this);
    }

    /** Calls the function, for one attempt. */
    @Override
    public @Nullable Object call() throws Exception {
        return future.isDone() ? null : function.call(); // no attempt starts after the future was cancelled
    }

    @Override
    void succeed(@Nullable Object value) {
        if (!future.succeed(value)) {
            if (future instanceof Invocation<?>.InvokedFuture invoked) {
                invoked.discard(value, discardHandler());
            } else {
                discardHandler().discard(value);
            }
        }
    }

    @Override
    DiscardHandler discardHandler() {
        return future.discardHandler(super.discardHandler());
    }

    @Override
    Invocation<?>.@Nullable InvokedFuture invokedFuture() {
        return future instanceof Invocation<?>.InvokedFuture invoked ? invoked : null;
    }

    @Override
    boolean hasLostRace() {
        return future instanceof Invocation<?>.InvokedFuture invoked && invoked.hasLostRace();
    }

    void failUnlessDone(Throwable thrown) {
        future.fail(thrown);
    }

    @Override
    void fail(Throwable thrown) {
        if (future instanceof Invocation<?>.InvokedFuture invoked && invoked.claim != null) {
            invoked.claim.withdraw(); // a propagator has failed after the task returned, and has had the result discarded
        }
        future.fail(thrown);
        if (future.isCancelled()) {
            Failures.logErrors(policy.label(), List.of(thrown), null); // a cancelled future cannot report errors from the task's cleanup
        }
    }
}
