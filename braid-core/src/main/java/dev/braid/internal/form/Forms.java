package dev.braid.internal.form;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.context.InheritedPropagation;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.fanin.NoResultFanIn;
import dev.braid.internal.fanin.OutcomesFanIn;
import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.fanin.Tolerance;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.TaskInput;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** Implements the blocking forms of {@link FanOut}. Each method combines a plan, the tasks and a function with the form's fan-in. */
public final class Forms {

    private Forms() {}

    // Forms that apply one function to many elements. They accept all options, so they use the plan unchanged.

    public static <T, R extends @Nullable Object> List<R> map(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return new BlockingCall<T, R>(plan, "map", tasks, function).run(ListFanIn.<R>of(tasks.source().size()));
    }

    public static <T, X extends Exception> void forEach(RunPlan plan, TaskInput<T> tasks, TaskConsumer<? super T, X> consumer)
            throws InterruptedException {
        tasks.closeOnFailure(() -> Objects.requireNonNull(consumer, "consumer"));
        TaskFunction<T, @Nullable Object, X> function = task -> {
            consumer.accept(task);
            return null;
        };
        new BlockingCall<T, @Nullable Object>(plan, "forEach", tasks, function).run(new NoResultFanIn());
    }

    public static <T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        RunPlan settling = plan.with(plan.failures().orTolerance(Tolerance.all()));
        return new BlockingCall<T, R>(settling, "outcomes", tasks, function).run(new OutcomesFanIn<R>(tasks.source().size()));
    }

    public static <T, R extends @Nullable Object> R firstSuccess(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return new BlockingCall<T, R>(plan, "firstSuccess", tasks, function).<R>first(1, ResultMapper.values()).getFirst();
    }

    public static <T, R extends @Nullable Object> List<R> quorum(
            RunPlan plan, int k, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return new BlockingCall<T, R>(plan, "quorum", tasks, function).<R>first(k, ResultMapper.values());
    }

    public static <T, R extends @Nullable Object, C extends @Nullable Object> C collect(
            RunPlan plan,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends R, ?> function,
            Collector<? super R, ?, ? extends C> collector)
            throws InterruptedException {
        return new BlockingCall<T, R>(plan, "collect", tasks, function).<R, C>collect(ResultMapper.values(), collector);
    }

    // Forms that call different functions. Each call is a task.

    public static <R extends @Nullable Object> R call(RunPlan policy, String form, TaskCallable<? extends R, ?> block)
            throws InterruptedException {
        return Forms.<R>ofCalls(planForCalls(policy), form, List.of(block)).run(ListFanIn.<R>of(OptionalLong.of(1))).getFirst();
    }

    /** Runs the calls, and returns what {@code combiner} makes of their results. Its checked exceptions are thrown unchanged. */
    public static <R extends @Nullable Object> R all(
            RunPlan policy, List<TaskCallable<?, ?>> calls, TaskFunction<List<?>, ? extends R, ?> combiner) throws InterruptedException {
        RunPlan plan = planForCalls(policy).with(policy.elements());
        List<?> results =
                Forms.<@Nullable Object>ofCalls(plan, "all", calls).run(ListFanIn.<@Nullable Object>of(OptionalLong.of(calls.size())));
        return InheritedPropagation.<R>declare(plan.threads().propagation(), () -> combiner.apply(results));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller knows the types of its calls
    public static <R extends @Nullable Object> R resultAt(List<?> results, int index) {
        return (R) results.get(index);
    }

    public static <R extends @Nullable Object> R race(RunPlan policy, List<TaskCallable<? extends R, ?>> calls) throws InterruptedException {
        RunPlan plan = planForCalls(policy).with(policy.elements());
        return Forms.<R>ofCalls(plan, "race", calls).<R>first(1, ResultMapper.values()).getFirst();
    }

    /**
     * Returns the plan for a form whose tasks are calls. The plan omits the element options, because the calls are not user elements. It
     * also omits tolerance and partial results, because the form itself decides which results it needs.
     */
    static RunPlan planForCalls(RunPlan policy) {
        RunPlan plan = RunPlan.basedOn(policy).with(policy.run()).with(policy.limits()).with(policy.attempts());
        return policy.failures().drains() ? plan.with(policy.failures().withDrainOnly()) : plan;
    }

    private static <R extends @Nullable Object> BlockingCall<TaskCallable<? extends R, ?>, R> ofCalls(
            RunPlan plan, String form, List<? extends TaskCallable<? extends R, ?>> calls) {
        return new BlockingCall<TaskCallable<? extends R, ?>, R>(plan, form, TaskInput.of(calls), TaskCallable::call);
    }
}
