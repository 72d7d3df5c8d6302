package dev.braid.internal.form;

import dev.braid.FanOut;
import dev.braid.Parts;
import dev.braid.PartsFunction;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.form.PartFork.PartKind;
import dev.braid.internal.limit.PermitLoans;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.plan.TaskNames;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.WorkerFunction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the parts of one result as forks of a scope. */
public final class PartsRun implements Parts {

    private final ScopeRun<Exception> scope;
    private final RunPlan plan;
    private final PartWaits waits;
    private final PermitLoans loans;

    /** The parts by their names, in the order in which they started. */
    private final Map<String, PartFork<?>> parts = Collections.synchronizedMap(new LinkedHashMap<>());

    private PartsRun(ScopeRun<Exception> scope, RunPlan plan) {
        this.scope = scope;
        this.plan = plan;
        this.waits = new PartWaits(scope, plan);
        this.loans = new PermitLoans(plan.attempts().shared());
    }

    public static <R extends @Nullable Object> R call(RunPlan policy, PartsFunction<? extends R, ?> block) throws InterruptedException {
        // The policy's failure tolerance and task names do not apply, because each part is either required or optional, and has its own
        // name.
        RunPlan plan = Forms.planForCalls(policy)
                .with(policy.failures().withDrainOnly().withPartialOnDeadline())
                .with(TaskNames.VERBATIM)
                .withCostsOf(fork -> PartFork.of((ForkTask<?, ?>) fork).borrower());
        var scope = new ScopeRun<Exception>("parts", plan, Long.MAX_VALUE, PartsRun::asParts);
        var run = new PartsRun(scope, plan);
        try {
            return scope.<R>call(_ -> run.<R>runBlock(block));
        } finally {
            List<PartFork<?>> all = run.parts();
            all.forEach(PartFork::completeContext);
            all.forEach(PartFork::logUncheckedFailure);
        }
    }

    private static WorkerFunction asParts(TaskFunction<Object, @Nullable Object, Exception> attempts) {
        return new WorkerFunction() {
            @Override
            public @Nullable Object apply(TaskWorker worker, Object fork) throws Exception {
                return PartFork.of((ForkTask<?, ?>) fork).run(worker, fork, attempts);
            }
        };
    }

    private <R extends @Nullable Object> R runBlock(PartsFunction<? extends R, ?> block) throws Exception {
        R result = block.apply(this);
        try {
            requireAll();
        } catch (Throwable thrown) {
            scope.results().addResultOfBlock(result); // the caller will not receive the result, so it must be discarded
            throw thrown;
        }
        if (plan.hasObservers()) {
            parts().forEach(PartFork::reportIfMissing);
        }
        return result;
    }

    /** Throws unless all required parts succeed. Waits for the optional parts too, because any part may start a required part. */
    private void requireAll() throws InterruptedException {
        if (hasUnfinishedPart()) { // if all parts have finished, a join would only rethrow what the block has already handled
            scope.join("parts");
        }
        for (PartFork<?> part : parts()) {
            if (!part.isOptional()) {
                part.require();
            }
        }
    }

    private boolean hasUnfinishedPart() {
        synchronized (parts) { // otherwise, during the scan, a part could start another part and then finish
            return !parts.values().stream().allMatch(PartFork::hasEnded);
        }
    }

    private List<PartFork<?>> parts() {
        return new ArrayList<>(parts.values());
    }

    @Override
    public <R extends @Nullable Object, X extends Exception> Required<R> required(String name, TaskCallable<? extends R, X> call) {
        return begin(PartKind.REQUIRED, name, null, call);
    }

    @Override
    public <R extends @Nullable Object, X extends Exception> Required<R> required(
            String name, FanOut policy, TaskCallable<? extends R, X> call) {
        return begin(PartKind.REQUIRED, name, Objects.requireNonNull(policy, "policy"), call);
    }

    @Override
    public <R extends @Nullable Object> Optional<R> optional(String name, TaskCallable<? extends R, ?> call) {
        return begin(PartKind.OPTIONAL, name, null, call);
    }

    @Override
    public <R extends @Nullable Object> Optional<R> optional(String name, FanOut policy, TaskCallable<? extends R, ?> call) {
        return begin(PartKind.OPTIONAL, name, Objects.requireNonNull(policy, "policy"), call);
    }

    private <R extends @Nullable Object> PartFork<R> begin(
            PartKind kind, String name, @Nullable FanOut policy, TaskCallable<? extends R, ?> call) {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(call, "call");
        String method = kind == PartKind.REQUIRED ? "Parts.required" : "Parts.optional";
        PartPlan own = policy == null ? null : PartPlan.of(method, plan, Policy.planOf(policy));
        var part = new PartFork<R>(kind, name, call.getClass(), own, scope, loans, waits);
        if (parts.putIfAbsent(part.name(), part) != null) {
            throw new IllegalArgumentException(method + "(\"" + part.name() + "\", …): a part with this name already exists;"
                    + " give each part a unique name, or use a nested parts call inside a part that is retried or hedged");
        }
        try {
            part.start(method, call);
        } catch (Throwable thrown) {
            parts.remove(part.name());
            throw thrown;
        }
        return part;
    }

    @Override
    public void cancelOptional() {
        scope.requireInside("Parts.cancelOptional");
        scope.discardUnretrievedAtEnd();
        Throwable cause = Exceptions.cancelled(scope.label(), ": the optional parts are no longer needed");
        parts().forEach(part -> part.cancelIfOptional(cause));
    }

    @Override
    public List<String> missing() throws InterruptedException {
        scope.requireOwner("Parts.missing");
        List<String> missing = new ArrayList<>();
        List<PartFork<?>> known;
        do {
            missing.clear();
            known = parts();
            for (PartFork<?> part : known) {
                if (part.isOptional() && !part.awaitSuccess()) {
                    missing.add(part.name());
                }
            }
        } while (parts.size() > known.size()); // parts have started other parts in the meantime
        return List.copyOf(missing);
    }
}
