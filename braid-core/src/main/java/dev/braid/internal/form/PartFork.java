package dev.braid.internal.form;

import dev.braid.DeadlineExceededException;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.limit.PermitLoans;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.TaskNames;
import dev.braid.internal.run.CancellableTask;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import dev.braid.internal.text.ElementText;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One part of a result: a fork that can be awaited individually. */
public final class PartFork<R extends @Nullable Object> implements Parts.Required<R>, Parts.Optional<R>, ForkListener {

    private final ScopeRun<?> scope;
    private final String name;
    private final long position;
    private final ForkCompletionSignal signal;
    private final PermitLoans.Borrower borrower;
    private final PartWaits waits;

    /** Applies the part's own policy; null if it has none. */
    private final @Nullable PartCall<R> ownPolicy;

    /** Lets an optional part be cancelled individually; null for a required part. */
    private final @Nullable CancellableTask cancellable;

    /** The fork, or null until it has finished. The fork's thread writes this field before signaling the waiting threads. */
    private volatile @Nullable ForkTask<?, ?> ended;

    /**
     * The cancellation cause if this part was cancelled individually; otherwise null. The cancelling thread writes this field before
     * cancelling the part.
     */
    private volatile @Nullable Throwable cancelledAlone;

    // Set by the threads that read the part, and read once all parts have finished.
    private boolean wasAskedFor;
    private boolean wasOutcomeChecked;

    enum PartKind { REQUIRED, OPTIONAL }

    PartFork(
            PartKind kind, String name, Class<?> function, @Nullable PartPlan plan, ScopeRun<?> scope, PermitLoans loans, PartWaits waits) {
        this.scope = scope;
        this.name = name;
        this.position = scope.forkCount();
        this.waits = waits;
        this.signal = new ForkCompletionSignal(scope, "parts");
        this.borrower = loans.newBorrower(plan == null ? List.of() : plan.ownPools(), function);
        this.cancellable = kind == PartKind.REQUIRED ? null : new CancellableTask() {
            @Override
            protected ContextNode parent() {
                return scope.context();
            }
        };
        this.ownPolicy = plan == null ? null : new PartCall<>(this, plan.run());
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

    /** Returns the name to show in messages and reports, which is empty if element text is turned off. */
    String shownName() {
        return TaskNames.VERBATIM.brief(name);
    }

    String describe() {
        return "part" + ElementText.inParentheses(shownName());
    }

    boolean isOf(ScopeRun<?> other) {
        return scope == other;
    }

    /** Returns whether this part was started after {@code other}, and thus gets its slot later. */
    boolean follows(PartFork<?> other) {
        return position > other.position;
    }

    boolean isOptional() {
        return cancellable != null;
    }

    boolean hasEnded() {
        return ended != null;
    }

    /** Forks the part. The name is the task's element, so that messages show the name. */
    void start(String method, TaskCallable<? extends R, ?> call) {
        PartCall<R> own = ownPolicy;
        if (own != null && own.discardHandler() != DiscardHandler.NONE) {
            scope.trackResults();
        }
        scope.<String, R>fork(method, name, own == null ? _ -> call.call() : _ -> own.run(call, scope.results()), this);
    }

    /** Runs all attempts of the part's fork, on the thread of {@code worker}. {@code ofPage} applies the policy of the whole call. */
    @Nullable Object run(TaskWorker worker, Object fork, TaskFunction<Object, @Nullable Object, Exception> ofPage) throws Exception {
        TaskFunction<Object, @Nullable Object, Exception> attempts = ownPolicy == null ? ofPage : _ -> runOnce(worker, fork, ownPolicy);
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

    private @Nullable Object runOnce(TaskWorker worker, Object fork, PartCall<R> own) throws Exception {
        worker.attempt().begin(1); // the worker's previous task may have been retried
        var task = (ForkTask<?, ?>) fork;
        Object result = task.run();
        own.claim().ifPresentOrElse(task::setClaim, () -> scope.results().addToRelease(result, own.discardHandler()));
        return result;
    }

    DiscardHandler discardHandler() {
        return ownPolicy == null ? scope.results().handler() : ownPolicy.discardHandler();
    }

    /** Cancels the part if it is optional and has not finished. */
    void cancelIfOptional(Throwable cause) {
        if (cancellable != null && ended == null) {
            cancelledAlone = cause;
            CurrentTask.cancelOnPurpose(() -> cancellable.stopEarly(cause));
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

    /** Tells observers if the response lacks this part. A part that was cancelled because nobody needs it is not lacking. */
    void reportIfMissing() {
        ForkTask<?, ?> fork = ended;
        if (fork != null && fork.state() != Fork.State.SUCCEEDED && (wasAskedFor || cancelledAlone == null)) {
            scope.reportMissingPart(shownName(), outcomeOf(fork));
        }
    }

    /** Logs a failure that neither the call's exception nor {@link #outcome()} has revealed. Called after the call's join. */
    void logUncheckedFailure() {
        ForkTask<?, ?> fork = ended;
        if (fork != null && fork.state() == Fork.State.FAILED && !wasOutcomeChecked && tolerates(fork.cause().orElseThrow())) {
            PartFailureLog.INSTANCE.log(scope.context().host(), scope.label(), this, fork.cause().orElseThrow());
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
        return outcomeOf(awaitEnd()).getOrThrow();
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
        wasAskedFor = true;
        if (scope.isInBlock()) {
            signal.awaitUntil(this::hasEnded);
        } else {
            waits.await(this, () -> borrower.lendDuring(() -> signal.awaitUntil(this::hasEnded)));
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
        return outcomeOf(awaitEnd()) instanceof Outcome.Success<R>(var value, _) ? value : substitute;
    }

    @Override
    public Outcome<R> outcome() throws InterruptedException {
        Outcome<R> outcome = outcomeOf(awaitEnd());
        wasOutcomeChecked = true;
        return outcome;
    }

    @SuppressWarnings("unchecked") // this part's fork returns an R
    private Outcome<R> outcomeOf(ForkTask<?, ?> fork) {
        var ofFork = (Outcome<R>) fork.outcomeNow();
        Outcome<R> outcome = ownPolicy == null ? ofFork : ownPolicy.withAttempts(ofFork);
        Throwable cause = cancelledAlone;
        return cause != null && outcome instanceof Outcome.Cancelled<R>(_, var thrown, int attempts)
                ? new Outcome.Cancelled<>(cause, thrown, attempts)
                : outcome;
    }
}
