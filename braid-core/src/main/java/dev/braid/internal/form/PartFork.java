package dev.braid.internal.form;

import dev.braid.DeadlineExceededException;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.limit.PermitLoans;
import dev.braid.internal.run.CancellableTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One part of a result: a fork that can be awaited individually. */
public final class PartFork<R extends @Nullable Object> implements Parts.Required<R>, Parts.Optional<R>, ForkListener {

    private final ScopeRun<?> scope;
    private final String name;
    private final ForkCompletionSignal signal;
    private final PermitLoans.Borrower borrower;

    /** Lets an optional part be cancelled individually; null for a required part. */
    private final @Nullable CancellableTask cancellable;

    /** The fork, or null until it has finished. The fork's thread writes this field before signaling the waiting threads. */
    private volatile @Nullable ForkTask<?, ?> ended;

    /**
     * The cancellation cause if this part was cancelled individually; otherwise null. The cancelling thread writes this field before
     * cancelling the part.
     */
    private volatile @Nullable Throwable cancelledAlone;

    private PartFork(ScopeRun<?> scope, String name, PermitLoans loans, @Nullable CancellableTask cancellable) {
        this.scope = scope;
        this.name = name;
        this.cancellable = cancellable;
        this.signal = new ForkCompletionSignal(scope, "parts");
        this.borrower = loans.newBorrower();
    }

    static <R extends @Nullable Object> PartFork<R> required(ScopeRun<?> scope, String name, PermitLoans loans) {
        return new PartFork<>(scope, name, loans, null);
    }

    static <R extends @Nullable Object> PartFork<R> optional(ScopeRun<?> scope, String name, PermitLoans loans) {
        return new PartFork<>(scope, name, loans, new CancellableTask() {
            @Override
            protected ContextNode parent() {
                return scope.context();
            }
        });
    }

    static PartFork<?> of(ForkTask<?, ?> fork) {
        return (PartFork<?>) Objects.requireNonNull(fork.listener());
    }

    PermitLoans.Borrower borrower() {
        return borrower;
    }

    String name() {
        return name;
    }

    boolean isOptional() {
        return cancellable != null;
    }

    boolean hasEnded() {
        return ended != null;
    }

    /** Runs all {@code attempts} of the part's fork, on the thread of {@code worker}. */
    @Nullable Object run(TaskWorker worker, Object fork, TaskFunction<Object, @Nullable Object, Exception> attempts) throws Exception {
        if (cancellable == null) {
            return attempts instanceof WorkerFunction layer ? layer.apply(worker, fork) : attempts.apply(fork);
        }
        cancellable.enter(worker);
        try {
            if (cancelledAlone != null) {
                cancellable.context().throwIfCancelled();
            }
            return attempts.apply(fork);
        } catch (Throwable thrown) {
            if (cancellable.context().isCauseOf(thrown)) {
                worker.cancelTask(); // the part saw the cancellation before the interrupt arrived, so it has not failed (P6)
            }
            throw thrown;
        } finally {
            cancellable.detach(worker, null);
        }
    }

    /** Cancels the part if it is optional and has not finished. */
    void cancelIfOptional(Throwable cause) {
        if (cancellable != null && ended == null) {
            cancelledAlone = cause;
            TaskWorker.cancelOnPurpose(() -> cancellable.cancel(cause));
        }
    }

    /** Completes the context of an optional part. That context lasts as long as the call, like the context that required parts share. */
    void completeContext() {
        ContextNode own = cancellable == null ? null : cancellable.contextIfCreated();
        if (own != null) {
            if (scope.isCancelled()) {
                own.applyOverdueCancellation();
            }
            own.complete();
        }
    }

    @Override
    public void onEnded(ForkTask<?, ?> fork) {
        ended = fork;
        signal.signal();
    }

    @Override
    public boolean tolerates(Throwable failure) {
        return isOptional() && !(failure instanceof Error);
    }

    @Override
    public R get() throws InterruptedException {
        require();
        return outcome().getOrThrow();
    }

    /** Waits for the part, and throws if it has no result. */
    void require() throws InterruptedException {
        if (awaitSuccess()) {
            return;
        }
        if (scope.isInBlock() && scope.isCancelled()) {
            scope.join("parts"); // throws the failure, but returns normally if the deadline cancelled the scope
        }
        // A part can still fail after the deadline has cancelled it. In that case, report the deadline, which passed before the failure.
        Throwable cause = (scope.returnsPartialResults() ? scope.context().cause() : Objects.requireNonNull(ended).cause()).orElseThrow();
        throw cause instanceof DeadlineExceededException exceeded
                ? Exceptions.copyOf(exceeded)
                : Exceptions.cancelledBy(scope.label() + ": there is no result for part " + name, cause);
    }

    /** Waits for the part, and returns whether it succeeded. */
    boolean awaitSuccess() throws InterruptedException {
        return awaitEnd().state() == Fork.State.SUCCEEDED;
    }

    private ForkTask<?, ?> awaitEnd() throws InterruptedException {
        if (ended == null) {
            borrower.lendDuring(() -> signal.awaitUntil(() -> ended != null));
        }
        scope.discardLateObjects();
        ForkTask<?, ?> fork = Objects.requireNonNull(ended);
        if (fork.state() != Fork.State.SUCCEEDED
                && scope.returnsPartialResults()
                && scope.isInBlock()
                && scope.hasUnreportedCancellation()) {
            // Reports the missed deadline to the block; an unreported cancellation would abort the block's next blocking call.
            scope.join("parts");
        }
        return fork;
    }

    @Override
    public R or(R substitute) throws InterruptedException {
        return outcome() instanceof Outcome.Success<R>(var value, _) ? value : substitute;
    }

    @Override
    @SuppressWarnings("unchecked") // this part's fork returns an R
    public Outcome<R> outcome() throws InterruptedException {
        var outcome = (Outcome<R>) awaitEnd().outcomeNow();
        Throwable cause = cancelledAlone;
        return cause != null && outcome instanceof Outcome.Cancelled<R>(_, var thrown, int attempts)
                ? new Outcome.Cancelled<>(cause, thrown, attempts)
                : outcome;
    }
}
