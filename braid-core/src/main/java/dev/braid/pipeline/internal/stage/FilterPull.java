package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.FusedStage.PullFactory;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import dev.braid.pipeline.internal.result.KeptResults;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Emits some elements and drops the others. This class implements {@code filter}, {@code drop}, {@code dropWhile}, {@code distinct} and
 * {@code distinctWithin}. An element dropped by a user's predicate counts as received by user code. Other dropped elements are skipped.
 */
public final class FilterPull extends FusedPull {

    private final Test test;
    private final ElementFailures failures;

    private FilterPull(Pull upstream, Test test, ElementFailures failures) {
        super(upstream);
        this.test = test;
        this.failures = failures;
    }

    /** Decides whether to keep an element, which may be tracked. A test may be stateful, so each run gets its own instance. */
    @FunctionalInterface
    private interface Test {

        boolean accepts(Object element) throws Exception;

        default void close() {}
    }

    private static PullFactory factory(String name, Supplier<Test> testFactory) {
        return (upstream, handling) -> new FilterPull(upstream, testFactory.get(), new ElementFailures(name, upstream, handling));
    }

    /** Emits the elements that {@code predicate} accepts. */
    public static Stage filter(Stage input, TaskFunction<?, Boolean, ?> predicate) {
        var untyped = UserFunctions.untyped(predicate);
        Test test = element -> UserFunctions.test(untyped, Ownership.lendForInspection(element), "filter");
        return new FusedStage("filter", input, factory("filter", () -> test));
    }

    /** Emits all but the first {@code count} elements. */
    public static Stage drop(Stage input, long count) {
        if (count < 0) {
            throw new IllegalArgumentException("Pipeline.drop(" + count + "): the number of elements must be at least 0");
        }
        return new FusedStage("drop " + count, input, factory("drop", () -> new Test() {

            private long remaining = count;

            @Override
            public boolean accepts(Object element) {
                if (remaining == 0) {
                    return true;
                }
                remaining--;
                Ownership.skip(element);
                return false;
            }
        }));
    }

    /** Drops elements until {@code predicate} first returns false, and emits all elements from then on. */
    public static Stage dropWhile(Stage input, TaskFunction<?, Boolean, ?> predicate) {
        var untyped = UserFunctions.untyped(predicate);
        return new FusedStage("dropWhile", input, factory("dropWhile", () -> new Test() {

            private boolean passing;

            @Override
            public boolean accepts(Object element) throws Exception {
                passing = passing || !UserFunctions.test(untyped, Ownership.lendForInspection(element), "dropWhile");
                return passing;
            }
        }));
    }

    /**
     * Emits the elements whose key has not occurred before. Keeps all keys in memory.
     *
     * @param key null if each element is its own key
     */
    public static Stage distinct(Stage input, @Nullable TaskFunction<?, ?, ?> key) {
        return distinct("distinct", "distinct", input, kept -> DistinctKeys.all(key, kept));
    }

    /**
     * Like {@link #distinct}, but compares each key only with the most recent keys, and forgets older keys. {@code last} is the number of
     * preceding elements to consider.
     */
    public static Stage distinctWithin(Stage input, int last, @Nullable TaskFunction<?, ?, ?> key) {
        ArgumentChecks.atLeastOne(last, "distinctWithin", "the number of elements");
        return distinct("distinctWithin", "distinct within " + last, input, kept -> DistinctKeys.recent(last, key, kept));
    }

    private static Stage distinct(String name, String label, Stage input, Function<KeptResults, DistinctKeys> memory) {
        return StageDescription.of(label, input, (opening, _) -> {
            KeptResults kept = opening.discards().newKeptResults();
            Pull upstream = opening.withDiscards(opening.discards().upstreamOf(kept)).open(input);
            DistinctKeys keys = memory.apply(kept);
            var test = new Test() {
                @Override
                public boolean accepts(Object element) throws Exception {
                    return keys.add(element);
                }

                @Override
                public void close() {
                    kept.close();
                }
            };
            return new FilterPull(upstream, test, new ElementFailures(name, upstream, opening.failureHandling()));
        });
    }

    @Override
    public void close(PipelineCloser closing) {
        super.close(closing);
        test.close();
    }

    @Override
    public Object next() throws Exception {
        Object passed;
        do {
            passed = applyTest(upstream.next());
        } while (passed == null);
        return passed;
    }

    @Override
    public boolean isExhausted() {
        return upstream.isExhausted();
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        upstream.pushTo(next -> {
            Object passed = applyTest(next);
            return passed == null || to.push(passed);
        });
    }

    private @Nullable Object applyTest(Object next) throws Exception {
        if (next instanceof Signal) {
            return next;
        }
        try {
            if (test.accepts(next)) {
                return emit(Ownership.takeBack(next));
            }
        } catch (Throwable t) {
            return failures.toSignal(t, next);
        }
        Ownership.release(next);
        return null;
    }
}
