package dev.braid.internal.remote;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.TaskFunction;
import dev.braid.internal.context.CapturedState;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.StateCapture;
import dev.braid.internal.member.ResourceContext;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.text.Durations;
import dev.braid.internal.text.SafeText;
import dev.braid.internal.wire.FunctionCodec;
import dev.braid.internal.wire.ObjectCodec;
import dev.braid.internal.wire.Payload;
import dev.braid.internal.wire.RunSettings;
import dev.braid.internal.wire.SentContext;
import dev.braid.internal.wire.SentContext.SentValue;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Implements the forms of a {@code FanOut} on a cluster. Each form runs the corresponding local form with a function that sends the task to
 * a member.
 */
public record RemoteForms(FanOut policy, Cluster cluster, RemoteOptions options) {

    public RemoteForms {
        if (Policy.planOf(policy).elements().hasOrderPerKey()) {
            throw new IllegalStateException("FanOut.on: the policy has withOrderPer, which a cluster cannot guarantee, because a lost"
                    + " member's task can finish after its successors; run the tasks locally, or use withLimitPer(key, 1) if the"
                    + " order need not survive the loss of a member");
        }
    }

    /** Runs a local form, such as {@code map}, with the plan, tasks and function of a clustered run. */
    @FunctionalInterface
    public interface LocalForm<T, R extends @Nullable Object, A extends @Nullable Object> {
        A run(RunPlan plan, TaskInput<T> tasks, TaskFunction<Object, R, RuntimeException> function) throws InterruptedException;
    }

    /**
     * Runs a form.
     *
     * @param sent the elements to send, if they are known in advance
     * @throws EngineException if something cannot be sent
     */
    public <T, R extends @Nullable Object, A extends @Nullable Object> A run(
            TaskInput<T> tasks, Collection<?> sent, Serializable function, LocalForm<T, R, A> form)
            throws InterruptedException {
        RemoteRun run = tasks.closeOnFailure(() -> open(sent, function));
        try (run) {
            return form.run(run.callerPlan(), limited(tasks, run), run.call());
        }
    }

    /** Prepares a form that runs later. The remote run is closed when the task input is closed. */
    public <T, R extends @Nullable Object, A> A prepare(
            TaskInput<T> tasks, Collection<?> sent, Serializable function, LocalForm<T, R, A> form) {
        RemoteRun run = tasks.closeOnFailure(() -> open(sent, function));
        try {
            return form.run(run.callerPlan(), limited(tasks, run).closingFirst(run::close), run.call());
        } catch (InterruptedException e) {
            throw new AssertionError(e); // preparing a form runs no tasks, so it cannot be interrupted
        }
    }

    private RunPlan plan() {
        return Policy.planOf(policy);
    }

    private static <T> TaskInput<T> limited(TaskInput<T> tasks, RemoteRun run) {
        return new TaskInput<>(run.limit(tasks.source()), tasks.closing());
    }

    private RemoteRun open(Collection<?> sent, Serializable function) {
        requireSerializable(sent);
        return open(function);
    }

    /**
     * Opens a run on the members. The caller must close the run.
     *
     * @throws EngineException if the function or its propagated state cannot be serialized
     * @throws IllegalStateException if the run's tasks would wait for resources or a shared limit while an enclosing task holds resources
     *     or shared permits
     */
    public RemoteRun open(Serializable function) {
        Objects.requireNonNull(function, "function");
        FunctionCodec.FunctionBytes bytes = FunctionCodec.write(plan().label() + ": the function", function);
        FunctionCodec.FunctionBytes context = context();
        Duration taskTimeout = plan().attempts().timeout();
        Interruption interruption = plan().threads().interruption();
        var settings = new RunSettings(
                plan().label(),
                holder(),
                Stream.of(bytes, context).flatMap(part -> part.classes().stream()).distinct().toList(),
                taskTimeout == null ? 0 : Durations.nanos(taskTimeout),
                Durations.nanos(interruption.grace()),
                interruption.chosenCleanupTime() == null ? 0 : Durations.nanos(interruption.cleanupTime()),
                interruption.interruptsTasks(),
                plan().threads().computing(),
                plan().threads().threadPerTask(),
                plan().attempts().lateResults());
        return cluster.open(plan(), options, settings, Payload.pair(bytes.bytes(), context.bytes()), function.getClass());
    }

    /**
     * Describes the run that holds resources or shared permits while this run's tasks execute. The holder may be this run or an enclosing
     * run. To prevent deadlock, only one level of nested runs may hold resources or shared permits.
     */
    private String holder() {
        String around = ResourceContext.enclosingHolder(CurrentContext.node());
        if (options.held().isEmpty()) {
            return around;
        }
        String held = String.join(" and ", options.held());
        if (!around.isEmpty()) {
            throw new IllegalStateException(plan().label() + " needs " + held + ", but " + around + " while making this call, which"
                    + " could deadlock; use resources and shared limits in either the outer call or the inner call, not both");
        }
        return "a task of " + plan().label() + " holds " + held;
    }

    /** Serializes one element of each class, so that most problems are found before anything is sent. */
    private void requireSerializable(Collection<?> sent) {
        Set<Class<?>> tried = new HashSet<>();
        int index = 0;
        for (Object element : sent) {
            if (tried.add(element.getClass())) {
                String task = plan().label() + "/" + index;
                ObjectCodec.writeTask(() -> task, element);
            }
            index++;
        }
    }

    private FunctionCodec.FunctionBytes context() {
        if (!plan().threads().propagation().scopedValues().isEmpty()) {
            throw new EngineException(plan().label() + " propagates scoped values, which other machines cannot identify;"
                    + " remove withScopedValues and declare each value with on(engine).withScopedValue(() -> Request.USER)");
        }
        List<SentValue> values = new ArrayList<>();
        for (Supplier<? extends ScopedValue<?>> key : options.scopedValues()) {
            ScopedValue<?> value = key.get();
            if (value.isBound()) {
                values.add(new SentValue(key, value.get()));
            }
        }
        List<Propagator.Snapshot> snapshots = new ArrayList<>();
        for (CapturedState.Capture part : StateCapture.forCluster(plan().label(), plan().threads().propagation())) {
            if (!(part.snapshot() instanceof Serializable)) {
                throw new EngineException(plan().label() + ": the state captured by the propagator " + SafeText.of(part.source())
                        + " cannot be sent to other machines; its Snapshot must be Serializable");
            }
            snapshots.add(part.snapshot());
        }
        if (values.isEmpty() && snapshots.isEmpty()) {
            return new FunctionCodec.FunctionBytes(Payload.EMPTY, List.of());
        }
        return FunctionCodec.write(plan().label() + ": the state propagated to its tasks", new SentContext(values, snapshots));
    }
}
