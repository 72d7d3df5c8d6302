package dev.braid.internal.form;

import dev.braid.Outcome;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.attempt.AttemptLayers;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.fanin.SingleResultFanIn;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.NestedRunWait;
import dev.braid.internal.run.PartTask;
import dev.braid.internal.run.RunRole;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.UndeliveredResults;
import dev.braid.internal.run.Wrapper;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies a part's own policy, in a run that is nested in the part's fork. */
final class PartCall<R extends @Nullable Object> {

    private final PartFork<R> part;
    private final ContextSnapshot snapshot;
    private final RunPlan plan;

    /** Written by the nested run's thread, and read after the part has finished. */
    private int attempts;

    /** Null unless the part has a result with an undo action. Used by the fork's thread. */
    private @Nullable WriteClaim claim;

    private record Task(PartFork<?> part) implements PartTask, Wrapper {

        @Override
        public Object wrapped() {
            return part.name();
        }
    }

    private record PartRunWait(LocalRun<?> attempts) implements NestedRunWait {

        @Override
        public @Nullable String get() {
            return null; // the nested run reports its own waits
        }

        @Override
        public Supplier<String> placeAtDeadline() {
            return attempts.reportAtDeadline()::placeOfFirstTask;
        }
    }

    /** Called by the thread that starts the part, because only that thread has the values that the part's policy propagates. */
    PartCall(PartFork<R> part, RunPlan policy) {
        this.part = part;
        this.snapshot = ContextSnapshot.capture(policy);
        this.plan = policy.with(snapshot.state()).withCostsOf(_ -> part.borrower());
    }

    DiscardHandler discardHandler() {
        return plan.discardHandler();
    }

    Optional<WriteClaim> claim() {
        return Optional.ofNullable(claim);
    }

    /** Runs the attempts of {@code call}. Called by the part's fork. */
    R run(TaskCallable<? extends R, ?> call, UndeliveredResults ofPage) throws InterruptedException {
        TaskWorker worker = CurrentTask.requireWorker();
        UndeliveredResults results = ofPage.forPart(plan);
        boolean shielded = worker.shield(); // cancellation reaches the run through its context; an interrupt would only hide the cause
        try {
            ContextNode parent = worker.context();
            var layered = AttemptLayers.<Task, R>wrapAll(_ -> call.call(), plan, snapshot, parent, results);
            var fanIn = new SingleResultFanIn<R>();
            var source = new ListSource(List.of(new Task(part)));
            var role = new RunRole.PartAttempts(plan.observation(source.size(), ObserverSnapshot.NONE), worker.drain());
            var run = LocalRun.<Task, R, R>create(plan, role, parent, source, counting(layered), fanIn);
            worker.attempt().setWait(new PartRunWait(run));
            run.startAndFinish();
            // A result that has passed the late check is kept (P6), as it would be without a nested run.
            R result = fanIn.hasResult() && run.context().isCancelled() ? fanIn.result() : run.resultWithoutCallSite();
            claim = results.takeClaim(result);
            results.keepRest();
            return result;
        } finally {
            worker.attempt().setWait(null);
            results.discardLateObjects();
            results.discardRest();
            if (shielded) {
                worker.unshield();
            }
        }
    }

    private TaskFunction<Task, R, Exception> counting(TaskFunction<? super Task, ? extends R, ?> layered) {
        return task -> {
            try {
                return layered.apply(task);
            } finally {
                attempts = CurrentTask.requireWorker().attempts();
            }
        };
    }

    /** Returns the fork's outcome with the nested run's number of attempts. */
    Outcome<R> withAttempts(Outcome<R> outcome) {
        return switch (outcome) {
            case Outcome.Success<R>(var value, _) -> new Outcome.Success<>(value, attempts);
            case Outcome.Failure<R>(var failure, _) -> new Outcome.Failure<>(failure, Math.max(1, attempts));
            case Outcome.Cancelled<R>(var cause, var thrown, _) -> new Outcome.Cancelled<>(cause, thrown, attempts);
        };
    }
}
