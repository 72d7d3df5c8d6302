package dev.braid.property;

import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Scope;
import dev.braid.property.Completions.Completion;
import dev.braid.property.Tree.Body;
import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Executes the block of a scope. The block forks, joins and cancels as the {@link Tree} specifies, and checks the result of each join. */
final class ScopeBlock {

    private final VirtualTimeHost host;
    private final Call call;
    private final StepRunner steps;

    /** The forks, indexed by task. An entry is null until its call to {@code fork} returns. */
    private final List<@Nullable Fork<@Nullable Integer>> forks = new ArrayList<>();

    private @Nullable Scope<Exception> scope;
    private @Nullable Integer result;

    /** The exception that the block threw. */
    private @Nullable Throwable blockFailure;

    /** The exception that the last failed join threw. */
    private @Nullable Throwable joinFailure;

    /** Whether a join has told the block why its scope was cancelled. */
    private boolean causeKnown;

    /** Whether {@code Scope.cancel} has been called or is about to be called. */
    private boolean mayBeCancelledByScope;

    /** Whether {@code Scope.cancel} was definitely the first event to cancel the scope. */
    private boolean cancelledByScope;

    ScopeBlock(VirtualTimeHost host, Call call, StepRunner steps) {
        this.host = host;
        this.call = call;
        this.steps = steps;
        call.setBlock(this);
    }

    @Nullable Object run(FanOut policy) throws Exception {
        return policy.scope((Scope<Exception> opened) -> {
            scope = opened;
            try {
                result = steps.runBody(call.run().tasks().getFirst(), call, new Attempt(call, Attempt.BLOCK, 1, host.time()));
                return result;
            } catch (Throwable t) {
                blockFailure = t;
                call.blockThrows(t);
                throw t;
            } finally {
                call.setWaiting(true);
            }
        });
    }

    // Operations that any thread may call

    /** Forks a task into {@code call}. Does nothing unless that call is an open scope. */
    static void fork(Call call, Body body) {
        ScopeBlock block = open(call);
        if (block != null) {
            block.fork(body);
        }
    }

    private void fork(Body body) {
        int task = call.addFork(body);
        forks.add(null);
        Fork<@Nullable Integer> fork = requireScope().<Integer, @Nullable Integer>fork(task, given -> steps.runTask(call, given));
        forks.set(task, fork);
    }

    /** Cancels {@code call} with {@code Scope.cancel} rather than through its context. Does nothing unless that call is an open scope. */
    static void cancelScope(Call call) {
        ScopeBlock block = open(call);
        if (block != null) {
            block.cancelScope();
        }
    }

    private void cancelScope() {
        boolean first = !call.mayBeCancelled();
        call.recordPossibleCancel();
        mayBeCancelledByScope = true;
        cancelledByScope |= first;
        if (requireScope().cancel(new IllegalStateException("scope cancelled"))) {
            call.recordCancel(first);
        } else {
            call.require(!first, "the first cancel of a scope cancels it");
        }
    }

    private static @Nullable ScopeBlock open(Call call) {
        return call.hasReturned() ? null : call.block().filter(block -> block.scope != null).orElse(null);
    }

    private Scope<Exception> requireScope() {
        return Objects.requireNonNull(scope);
    }

    // Operations that only the block may call

    void join(boolean caught) throws Exception {
        call.setWaiting(true);
        try {
            requireScope().join();
        } catch (Throwable t) {
            ResultChecks.checkThrown(call, t);
            ResultChecks.checkSuppressed(call, t);
            ResultChecks.checkFirstFailure(call, t);
            causeKnown = true;
            joinFailure = t;
            if (!caught) {
                throw t;
            }
            restoreInterrupt(t);
            return;
        } finally {
            call.setWaiting(false);
            requireEnded("P1 no fork runs after a join");
        }
        boolean partial = call.isPartial();
        Optional<Completion> failure = call.completions().decidingFailure().filter(end -> !partial || call.isBeforeCancel(end));
        call.require(call.completions().isToleranceUnknown() || failure.isEmpty(), "P2 a join throws the first failure", failure);
        if (partial) {
            return;
        }
        call.require(!call.isCancelled(), "P3 a join of a cancelled scope is cancelled");
        for (int task = 0; task < call.size(); task++) {
            call.require(call.hasEnded(task), "all forks have run when a join returns", task);
        }
    }

    /** Calls {@code joinOutcomes} on every nth fork in reverse order, where n is {@code every}, and checks the outcomes. */
    void joinOutcomes(int every) throws Exception {
        List<Integer> joinedTasks = new ArrayList<>();
        List<Fork<@Nullable Integer>> joinedForks = new ArrayList<>();
        for (int task = forks.size() - 1; task >= 0; task -= every) {
            Fork<@Nullable Integer> fork = forks.get(task);
            if (fork != null) {
                joinedTasks.add(task);
                joinedForks.add(fork);
            }
        }
        List<Outcome<@Nullable Integer>> outcomes;
        call.setWaiting(true);
        try {
            outcomes = requireScope().joinOutcomes(joinedForks);
        } catch (Throwable t) {
            causeKnown = true;
            joinFailure = t;
            boolean fromOutside = t instanceof CancelledException || t instanceof DeadlineExceededException;
            call.require(ResultChecks.isInterrupt(t) || fromOutside, "joinOutcomes throws no failure", t);
            ResultChecks.checkThrown(call, t);
            ResultChecks.checkSuppressed(call, t);
            throw t;
        } finally {
            call.setWaiting(false);
            requireEnded("P1 no fork runs after joinOutcomes");
        }
        call.require(outcomes.size() == joinedTasks.size(), "joinOutcomes returns an outcome for each fork", outcomes.size());
        for (int i = 0; i < joinedTasks.size(); i++) {
            int task = joinedTasks.get(i);
            Outcome<?> outcome = outcomes.get(i);
            call.require(ResultChecks.matches(call, task, outcome), "P7 outcomes are in the order of the given forks", task, outcome);
            causeKnown |= outcome instanceof Outcome.Failure<?>(Throwable failure, _)
                    && call.completions().decidingFailure().filter(end -> ResultChecks.matches(end, failure)).isPresent();
        }
        causeKnown |= call.isPartial();
    }

    /** Restores the interrupt status, as any code should if it catches an {@code InterruptedException} without rethrowing it. */
    private static void restoreInterrupt(Throwable caught) {
        if (caught instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
    }

    private void requireEnded(String promise) {
        call.require(call.runningTasks() == 0, promise, call.runningTasks());
        forks.stream().filter(Objects::nonNull).forEach(fork -> call.require(fork.state().isEnded(), promise, fork));
    }

    // Queries for the checks that run after the scope has exited

    @Nullable Integer result() {
        return result;
    }

    @Nullable Throwable blockFailure() {
        return blockFailure;
    }

    @Nullable Throwable joinFailure() {
        return joinFailure;
    }

    boolean isCauseKnown() {
        return causeKnown;
    }

    boolean mayBeCancelledByScope() {
        return mayBeCancelledByScope;
    }

    boolean isCancelledByScope() {
        return cancelledByScope;
    }

    /** Checks, after the scope has exited, that each fork matches the recorded completion of its task. */
    void check() {
        for (int task = 0; task < forks.size(); task++) {
            Fork<@Nullable Integer> fork = forks.get(task);
            call.require(fork != null && fork.state().isEnded(), "P1 each fork has ended", task);
            if (fork == null || !fork.state().isEnded()) {
                continue;
            }
            if (fork.state() == Fork.State.SUCCEEDED && call.hasAttemptPolicy() && call.attempts(task).isDiscarded()) {
                call.require(catchThrowable(fork::get) instanceof IllegalStateException, "a discarded result cannot be retrieved", task);
                continue;
            }
            Outcome<@Nullable Integer> outcome = fork.outcome();
            call.require(ResultChecks.matches(call, task, outcome), "P6 a fork reports how its task ended", task, outcome);
            call.require(call.hasStarted(task) || call.mayBeCancelled(), "a fork runs unless its scope was cancelled", task);
            Throwable thrown = catchThrowable(fork::get);
            boolean agrees =
                    switch (outcome) {
                        case Outcome.Success<?>(var value, _) -> fork.state() == Fork.State.SUCCEEDED
                                && fork.cause().isEmpty()
                                && thrown == null
                                && Objects.equals(fork.get(), value);
                        case Outcome.Failure<?>(Throwable failure, _) -> fork.state() == Fork.State.FAILED
                                && fork.cause().equals(Optional.of(failure))
                                && isNoResult(thrown, failure);
                        case Outcome.Cancelled<?>(Throwable cause, _, _) -> fork.state() == Fork.State.CANCELLED
                                && fork.cause().equals(Optional.of(cause))
                                && (isNoResult(thrown, cause) || isLate(cause, thrown));
                    };
            call.require(agrees, "P6 state, cause and result of a fork agree", task, fork, fork.cause(), thrown);
        }
    }

    /** Returns whether {@code get} threw because the fork missed the deadline. That happens in a scope that allows partial results. */
    private boolean isLate(Throwable cause, @Nullable Throwable thrown) {
        return call.isPartial() && cause instanceof DeadlineExceededException && thrown instanceof DeadlineExceededException;
    }

    private static boolean isNoResult(@Nullable Throwable thrown, Throwable cause) {
        return thrown instanceof IllegalStateException && thrown.getCause() == cause;
    }
}
