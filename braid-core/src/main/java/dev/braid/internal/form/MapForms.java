package dev.braid.internal.form;

import dev.braid.Outcome;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.TaskInput;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** The forms whose input is a map. Each entry is a task: the function receives the entry's value, and the result keeps the entry's key. */
public final class MapForms {

    private MapForms() {}

    public static <K, T, R extends @Nullable Object> List<Map.Entry<K, R>> map(
            RunPlan plan, TaskInput<Map.Entry<K, T>> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        var fanIn = new ListFanIn<R, Map.Entry<K, R>>(tasks.source().size(), ResultMapper.<K, R>entries());
        return MapForms.<K, T, R>ofEntries(plan, "map", tasks, function).run(fanIn);
    }

    public static <K, T> void forEach(RunPlan plan, TaskInput<Map.Entry<K, T>> tasks, TaskConsumer<? super T, ?> consumer)
            throws InterruptedException {
        Objects.requireNonNull(consumer, "consumer");
        Forms.<Map.Entry<K, T>, Exception>forEach(forEntries(plan), tasks, task -> consumer.accept(task.getValue()));
    }

    /** Returns the outcomes in the order of the entries. */
    public static <K, T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            RunPlan plan, TaskInput<Map.Entry<K, T>> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return Forms.<Map.Entry<K, T>, R>outcomes(forEntries(plan), tasks, MapForms.<K, T, R>ofValue(function));
    }

    public static <K, T, R extends @Nullable Object> Map.Entry<K, R> firstSuccess(
            RunPlan plan, TaskInput<Map.Entry<K, T>> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return MapForms.<K, T, R>ofEntries(plan, "firstSuccess", tasks, function).first(1, ResultMapper.<K, R>entries()).getFirst();
    }

    public static <K, T, R extends @Nullable Object> List<Map.Entry<K, R>> quorum(
            RunPlan plan, int k, TaskInput<Map.Entry<K, T>> tasks, TaskFunction<? super T, ? extends R, ?> function)
            throws InterruptedException {
        return MapForms.<K, T, R>ofEntries(plan, "quorum", tasks, function).first(k, ResultMapper.<K, R>entries());
    }

    public static <K, T, R extends @Nullable Object, C extends @Nullable Object> C collect(
            RunPlan plan,
            TaskInput<Map.Entry<K, T>> tasks,
            TaskFunction<? super T, ? extends R, ?> function,
            Collector<? super Map.Entry<K, R>, ?, ? extends C> collector)
            throws InterruptedException {
        return MapForms.<K, T, R>ofEntries(plan, "collect", tasks, function)
                .<Map.Entry<K, R>, C>collect(ResultMapper.<K, R>entries(), collector);
    }

    private static <K, T, R extends @Nullable Object> BlockingCall<Map.Entry<K, T>, R> ofEntries(
            RunPlan plan, String form, TaskInput<Map.Entry<K, T>> tasks, TaskFunction<? super T, ? extends R, ?> function) {
        return new BlockingCall<>(forEntries(plan), form, tasks, MapForms.<K, T, R>ofValue(function));
    }

    /** Returns the plan for a run over map entries. The entries' values are the user's elements. */
    public static RunPlan forEntries(RunPlan plan) {
        UnaryOperator<Object> value = entry -> ((Map.Entry<?, ?>) entry).getValue();
        return plan.with(plan.elements().withElementExtractor(value)).with(plan.taskNames().forEntries()).withCostsOf(value);
    }

    public static <K, T, R extends @Nullable Object> TaskFunction<Map.Entry<K, T>, R, Exception> ofValue(
            TaskFunction<? super T, ? extends R, ?> function) {
        Objects.requireNonNull(function, "function");
        return task -> function.apply(task.getValue());
    }
}
