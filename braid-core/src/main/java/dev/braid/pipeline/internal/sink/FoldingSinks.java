package dev.braid.pipeline.internal.sink;

import dev.braid.Combiner.Of2;
import dev.braid.TaskConsumer;
import dev.braid.internal.stream.PipelineRuns;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** Sinks that pass the elements of a pipeline to a function, or combine them into one result. */
public final class FoldingSinks {

    private FoldingSinks() {}

    /** A predicate on elements. It may throw a checked exception. */
    @FunctionalInterface
    public interface ElementPredicate {

        /** Returns whether the element matches. */
        boolean accepts(Object element) throws Exception;
    }

    /** Calls {@code consumer} with each element. */
    public static @Nullable Object forEach(Pull pull, TaskConsumer<Object, Exception> consumer, String form) throws Exception {
        ElementFailures failures = ElementFailures.ofSink(form, pull);
        pull.pushTo(element -> {
            try {
                consumer.accept(Ownership.receive(element));
                return true;
            } catch (Throwable t) {
                throw failures.rethrow(t, element);
            }
        });
        return null;
    }

    /** Returns all elements. */
    @SuppressWarnings("unchecked")
    public static <T> List<T> toList(Pull pull) throws Exception {
        try (var all = PipelineRuns.<List<Object>>hold(new ArrayList<>())) {
            pull.pushTo(element -> all.get().add(Ownership.keepForCaller(element)));
            return (List<T>) Collections.unmodifiableList(all.get());
        }
    }

    /** Returns the result of {@code collector} for all elements. */
    @SuppressWarnings("unchecked")
    public static <A, C extends @Nullable Object> C collect(Pull pull, Collector<?, A, ? extends C> collector) throws Exception {
        try (var container = PipelineRuns.<A>hold(collector.supplier().get())) {
            BiConsumer<A, Object> accumulator = (BiConsumer<A, Object>) collector.accumulator();
            ElementFailures failures = ElementFailures.ofSink("collect", pull);
            pull.pushTo(element -> {
                try {
                    accumulator.accept(container.get(), Ownership.receive(element));
                    return true;
                } catch (Throwable t) {
                    throw failures.rethrow(t, element);
                }
            });
            return collector.finisher().apply(container.get());
        }
    }

    /** Returns the first element, if any. */
    @SuppressWarnings("unchecked")
    public static <T> Optional<T> first(Pull pull) throws Exception {
        List<T> found = new ArrayList<>(1);
        pull.pushTo(element -> !found.add((T) Ownership.keepForCaller(element)));
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getFirst());
    }

    /** Combines all elements from left to right; empty if there are none. */
    @SuppressWarnings("unchecked")
    public static <T> Optional<T> reduce(Pull pull, Of2<?, ?, ?, ?> function) throws Exception {
        Object first = pull.next();
        return first == Signal.END ? Optional.empty() : Optional.of(FoldingSinks.<T>fold(pull, (T) first, function, "reduce"));
    }

    /** Combines {@code first} with all elements, from left to right. */
    @SuppressWarnings("unchecked")
    public static <A> A fold(Pull pull, A first, Of2<?, ?, ?, ?> function, String form) throws Exception {
        var of = (Of2<Object, Object, Object, Exception>) function;
        ElementFailures failures = ElementFailures.ofSink(form, pull);
        var accumulator = new Downstream() {
            private Object state = first;

            @Override
            public boolean push(Object element) throws Exception {
                try {
                    state = UserFunctions.requireElement(of.apply(Ownership.receive(state), Ownership.receive(element)), form);
                    return true;
                } catch (Throwable t) {
                    throw failures.rethrow(t, element);
                }
            }
        };
        pull.pushTo(accumulator);
        // If reduce() had only one element, the state is that element and may still be tracked.
        return (A) Ownership.keepForCaller(accumulator.state);
    }

    /** Returns the number of elements. */
    public static long count(Pull pull) throws Exception {
        var counter = new Downstream() {
            private long count;

            @Override
            public boolean push(Object element) {
                Ownership.count(element);
                count++;
                return true;
            }
        };
        pull.pushTo(counter);
        return counter.count;
    }

    /** Returns whether {@code predicate} accepts any element. Stops pulling at the first match. */
    public static boolean any(Pull pull, ElementPredicate predicate, String form) throws Exception {
        ElementFailures failures = ElementFailures.ofSink(form, pull);
        var search = new Downstream() {
            private boolean isFound;

            @Override
            public boolean push(Object element) throws Exception {
                try {
                    isFound = predicate.accepts(Ownership.receive(element));
                    return !isFound;
                } catch (Throwable t) {
                    throw failures.rethrow(t, element);
                }
            }
        };
        pull.pushTo(search);
        return search.isFound;
    }
}
