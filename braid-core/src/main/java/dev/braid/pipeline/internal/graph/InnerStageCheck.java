package dev.braid.pipeline.internal.graph;

import dev.braid.Propagator;
import dev.braid.internal.context.CapturedValues;
import dev.braid.internal.context.ContextPropagators;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.InheritedPropagation;
import dev.braid.internal.context.Propagation;
import dev.braid.internal.host.ContextClassLoader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fails a run if a stage of an inner pipeline propagates a value that has not come from the caller, nor from the pipeline's own functions.
 *
 * <p>Such a stage did not exist when the run captured its caller's state, so it captures on one of the run's threads. Unless a function
 * has set the value there, the stage gets what any fresh thread has. That is right only if the caller has the same, and only a caller that
 * is waiting can be asked. Giving the stage the caller's value instead would override a function that has selected the default.
 */
final class InnerStageCheck {

    private final WaitingCaller caller;

    // By the subject of a propagator. The keys are weak, because a function may create a propagator for each element.
    private final Map<Object, @Nullable Map<String, Optional<Object>>> ofCaller = Collections.synchronizedMap(new WeakHashMap<>());
    private final Map<Object, InitialValues> ofFreshThreads = Collections.synchronizedMap(new WeakHashMap<>());

    /** What two fresh threads capture. They differ if an initial value is a new object each time. */
    private record InitialValues(Map<String, Optional<Object>> first, Map<String, Optional<Object>> second) {

        boolean mayInclude(String name, Optional<Object> value) {
            return get(first, name).equals(value) || !get(first, name).equals(get(second, name));
        }
    }

    InnerStageCheck(WaitingCaller caller) {
        this.caller = caller;
    }

    /** Throws if {@code stage}, which is about to be opened on the calling thread, would miss a value that it has {@code named}. */
    void check(String stage, Propagation named) throws InterruptedException {
        Propagation wanted = named.inheritable();
        if (wanted == Propagation.NONE || caller.isCurrentThread()) {
            return;
        }
        Propagation arrived = InheritedPropagation.effective(Propagation.of(List.of(), ContextPropagators.current().list()));
        for (Propagator propagator : wanted.propagators()) {
            if (!arrived.includes(propagator)) {
                check(stage, "withPropagator", Propagation.subjectOf(propagator), () -> CapturedValues.of(propagator),
                        value -> CapturedValues.isFixedIn(propagator, value));
            }
        }
        for (ScopedValue<?> value : wanted.scopedValues()) {
            if (!arrived.scopedValues().contains(value)) {
                check(stage, "withScopedValues", value, () -> CapturedValues.of(value), _ -> false);
            }
        }
    }

    private void check(
            String stage, String option, Object subject, Supplier<Map<String, Optional<Object>>> capture, Predicate<Object> isFixed)
            throws InterruptedException {
        Map<String, Optional<Object>> values = capture.get();
        Map<String, Optional<Object>> expected = callersValues(subject, capture);
        List<String> suspects = expected == null
                ? values.keySet().stream().filter(name -> get(values, name).filter(isFixed).isEmpty()).toList()
                : Stream.concat(values.keySet().stream(), expected.keySet().stream())
                        .filter(name -> !get(values, name).equals(get(expected, name)))
                        .toList();
        if (suspects.isEmpty()) {
            return;
        }
        InitialValues initial = initialValues(subject, capture);
        if (suspects.stream().anyMatch(name -> initial.mayInclude(name, get(values, name)))) {
            throw new PolicyStage.IgnoredPolicyException("Pipeline." + stage + ": this stage is inside flatMap, groupBy or using, where its"
                    + " policy's " + option + " cannot capture the caller's value, and "
                    + (expected == null ? "the caller is not waiting, so it may have one" : "the caller captures another one")
                    + "; pass the same instance to under(policy -> policy." + option + "(…)) on the outermost pipeline");
        }
    }

    /** Returns null if the caller cannot be asked. */
    private @Nullable Map<String, Optional<Object>> callersValues(Object subject, Supplier<Map<String, Optional<Object>>> capture)
            throws InterruptedException {
        Map<String, Optional<Object>> known = ofCaller.get(subject);
        if (known == null) {
            known = caller.ask(capture).orElse(null);
            ofCaller.put(subject, known);
        }
        return known;
    }

    private InitialValues initialValues(Object subject, Supplier<Map<String, Optional<Object>>> capture) throws InterruptedException {
        InitialValues known = ofFreshThreads.get(subject);
        if (known == null) {
            known = new InitialValues(onFreshThread(capture), onFreshThread(capture));
            ofFreshThreads.put(subject, known);
        }
        return known;
    }

    private static Optional<Object> get(Map<String, Optional<Object>> values, String name) {
        return values.getOrDefault(name, Optional.empty());
    }

    private static <V> V onFreshThread(Supplier<V> capture) throws InterruptedException {
        ClassLoader loader = ContextClassLoader.current();
        var result = new CompletableFuture<V>();
        Thread fresh = CurrentContext.host().threads("").newThread(
                () -> result.completeAsync(() -> ContextClassLoader.call(loader, capture), Runnable::run));
        fresh.start();
        fresh.join();
        return result.join();
    }
}
