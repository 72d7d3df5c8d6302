package dev.braid.property;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.property.Tree.Body;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Step;
import dev.braid.support.TestInternals;
import dev.braid.test.internal.VirtualTimeHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the steps of a tree's tasks and blocks, and checks how those steps wait and are interrupted. */
final class StepRunner {

    private final VirtualTimeHost host;
    private final Player player;
    private final Map<Call, Barrier> barriers = new HashMap<>();

    /** The exception that all tasks with {@link Tree.End#THROWS_SHARED} throw. */
    private final RuntimeException sharedException = new IllegalStateException("one instance for all");

    /** Blocks the tasks of a call until all of them have started. */
    private static final class Barrier {
        int arrived;
        final List<Thread> waiting = new ArrayList<>();
    }

    StepRunner(VirtualTimeHost host, Player player) {
        this.host = host;
        this.player = player;
    }

    /** Executes one attempt of a task, and records it in {@code call}. */
    @Nullable Integer runTask(Call call, int task) throws Exception {
        TestInternals.pinBatchSize(call.run().policy().batchSize());
        Attempt attempt = call.attemptStarts(task);
        Integer value;
        try {
            if (call.run().barrier()) {
                awaitBarrier(call, attempt);
            }
            value = runBody(call.body(task), call, attempt);
        } catch (Throwable t) {
            call.attemptEnds(attempt, null, t);
            throw t;
        }
        Integer result = call.run().form() == Tree.Form.FOR_EACH ? null : value;
        if (attempt.lateness().isRejected()) {
            call.attemptEnds(attempt, result, new Attempt.Late());
        } else {
            call.attemptEnds(attempt, result, null);
        }
        return value;
    }

    /** Runs the steps of {@code body}, then returns or throws as {@code body.end()} specifies. */
    @Nullable Integer runBody(Body body, Call call, Attempt attempt) throws Exception {
        List<Context.Registration> registrations = new ArrayList<>();
        try {
            for (Step step : body.steps()) {
                runStep(step, call, attempt, false, registrations);
            }
            return endTask(body.end(), attempt.task());
        } finally {
            registrations.forEach(Context.Registration::close);
        }
    }

    private void runStep(
            Step step, Call call, Attempt attempt, boolean inShield, List<Context.Registration> registrations) throws Exception {
        switch (step) {
            case Step.Yield() -> Thread.yield();
            case Step.Compute(int millis) -> host.spend(Duration.ofMillis(millis));
            case Step.IgnoreInterrupts(int millis) -> {
                int before = Thread.currentThread().isInterrupted() ? -1 : call.interruptChecks().userInterrupts();
                host.sleepUninterruptibly(Duration.ofMillis(millis));
                if (attempt.isBlock() && call.interruptChecks().userInterrupts() > before) {
                    Thread.currentThread().interrupt(); // the block runs on the caller's thread, so restore the caller's interrupt
                }
            }
            case Step.Sleep(int millis) -> checkWait(call, attempt, inShield, () -> host.sleep(Duration.ofMillis(millis)));
            case Step.UntilCancelled() -> checkWait(call, attempt, inShield, () -> await(call, attempt, () -> false));
            case Step.Shield(List<Step> steps) -> {
                boolean mayHaveTaken = call.interruptChecks().mayHaveTakenInterrupt(attempt);
                int before = call.interruptChecks().userInterrupts();
                TaskRunnable<Exception> shield = () -> Context.shielded().<Exception>run(() -> {
                    for (Step inner : steps) {
                        runStep(inner, call, attempt, true, registrations);
                    }
                });
                if (inShield) {
                    shield.run();
                } else {
                    attempt.lateness().shield(shield);
                }
                if (!inShield && !mayHaveTaken) {
                    call.interruptChecks().checkShieldEnd(attempt);
                }
                boolean came = attempt.isBlock() && call.interruptChecks().userInterrupts() > before;
                call.require(!came || Thread.currentThread().isInterrupted(),
                        "P5 an interrupt of the caller that a shield kept away is delivered at its end", attempt.task());
            }
            case Step.OnCancel(boolean deregistered) -> {
                Context.Registration registration = Context.current().onCancel(onCancel(call, attempt.task()));
                if (deregistered) {
                    registrations.add(registration);
                }
            }
            case Step.NestedRun(Run run) -> {
                attempt.lateness().onNestedRun(run);
                player.callNested(run, call, attempt, inShield);
            }
            case Step.CancelContext(int level) -> Player.cancel(call.enclosing(level));
            case Step.DrainContext(int level) -> call.enclosing(level).drain().request();
            case Step.InterruptSelf() -> {
                call.interruptChecks().recordSelfInterrupt(attempt);
                Thread.currentThread().interrupt();
            }
            case Step.InterruptCaller(int level) -> Player.interruptCaller(call.enclosing(level));
            case Step.Fork(int level, Body body) -> ScopeBlock.fork(call.enclosing(level), body);
            case Step.CancelScope(int level) -> attempt.lateness().cancelScope(() -> ScopeBlock.cancelScope(call.enclosing(level)));
            case Step.Join(boolean caught) -> call.block().orElseThrow().join(caught);
            case Step.JoinOutcomes(int every) -> call.block().orElseThrow().joinOutcomes(every);
        }
    }

    private @Nullable Integer endTask(Tree.End end, int task) throws Exception {
        return switch (end) {
            case RETURNS -> task;
            case RETURNS_NULL -> null;
            case THROWS_CHECKED -> throw new IOException("checked, of task " + task);
            case THROWS_UNCHECKED -> throw new IllegalArgumentException("unchecked, of task " + task);
            case THROWS_ERROR -> throw new LinkageError("error, of task " + task);
            case THROWS_SHARED -> throw sharedException;
            case THROWS_INTERRUPTED -> throw new InterruptedException("thrown by task " + task);
            case THROWS_CANCELLED -> throw new CancelledException("without a cancel, of task " + task);
        };
    }

    /**
     * Returns an onCancel action. The action checks that it is called at most once and only after cancellation, and then starts a run of
     * its own.
     */
    private Consumer<Throwable> onCancel(Call call, int task) {
        boolean[] called = new boolean[1];
        return cause -> {
            call.require(!called[0], "an onCancel action is called once", task);
            boolean mayBeCancelled = call.mayBeCancelled() || call.run().policy().cancelsAttempts();
            call.require(mayBeCancelled, "an onCancel action is called only after a cancel", task);
            called[0] = true;
            host.mayYield();
            try {
                FanOut.limit(2).forEach(List.of(1, 2), each -> host.mayYield());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // restores an interrupt that the test sent before the cancellation
            }
        };
    }

    // Waiting

    @FunctionalInterface
    private interface Wait {
        void run() throws InterruptedException;
    }

    /** Performs {@code wait}, and checks that it is interrupted if and only if it should be. */
    private void checkWait(Call call, Attempt attempt, boolean inShield, Wait wait) throws InterruptedException {
        long spent = host.spent();
        boolean mustWakeInTime = !inShield && call.run().policy().interrupts() && call.interruptChecks().mustWakeInTime(attempt);
        try {
            wait.run();
        } catch (InterruptedException e) {
            if (call.interruptChecks().checkInterrupt(attempt, inShield)) {
                attempt.recordCancelSeen(host.time());
            }
            throw e;
        } finally {
            if (mustWakeInTime) {
                call.interruptChecks().checkWakeUp(attempt, host.spent() - spent);
            }
        }
    }

    /** Waits until all tasks of the call have started. */
    private void awaitBarrier(Call call, Attempt attempt) throws InterruptedException {
        Barrier barrier = barriers.computeIfAbsent(call, c -> new Barrier());
        int all = call.run().tasks().size();
        barrier.waiting.add(Thread.currentThread());
        if (++barrier.arrived == all) {
            barrier.waiting.forEach(LockSupport::unpark);
        }
        checkWait(call, attempt, false, () -> await(call, attempt, () -> barrier.arrived == all));
    }

    /**
     * Waits until {@code done} is true or the attempt is cancelled. A task normally detects cancellation by being interrupted. A scope's
     * block checks its context instead, and so does a task with interrupts disabled.
     */
    private void await(Call call, Attempt attempt, BooleanSupplier done) throws InterruptedException {
        if (call.run().policy().interrupts() && !attempt.isBlock()) {
            parkUntil(done);
            return;
        }
        Thread waiting = Thread.currentThread();
        try (var _ = Context.current().onCancel(cause -> LockSupport.unpark(waiting))) {
            parkUntil(() -> done.getAsBoolean() || Context.current().isCancelled());
        }
        try {
            Context.current().throwIfCancelled();
        } catch (CancelledException | DeadlineExceededException e) {
            attempt.recordCancelSeen(host.time());
            throw e;
        }
    }

    private void parkUntil(BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            LockSupport.park(this);
        }
    }
}
