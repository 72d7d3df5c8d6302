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

    /** By the subject of a propagator. The keys are weak, because a function may create a propagator for each element. */
    private final Map<Object, Baseline> baselines = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * What other threads capture for one subject.
     *
     * @param ofCaller null if the caller could not be asked
     * @param fresh the values of two fresh threads, which differ if an initial value is a new object each time
     */
    private record Baseline(@Nullable Map<String, Optional<Object>> ofCaller, List<Map<String, Optional<Object>>> fresh) {

        boolean isLostIn(Map<String, Optional<Object>> values, Predicate<Object> isFixed) {
            Stream<String> suspects = ofCaller == null
                    ? values.keySet().stream().filter(name -> get(values, name).filter(isFixed).isEmpty())
                    : Stream.concat(values.keySet().stream(), ofCaller.keySet().stream())
                            .filter(name -> !get(values, name).equals(get(ofCaller, name)));
            return suspects.anyMatch(name -> get(fresh.getFirst(), name).equals(get(values, name))
                    || !get(fresh.getFirst(), name).equals(get(fresh.getLast(), name)));
        }

        private static Optional<Object> get(Map<String, Optional<Object>> values, String name) {
            return values.getOrDefault(name, Optional.empty());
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
        Baseline baseline = baselines.get(subject);
        if (baseline == null) {
            baseline = new Baseline(caller.ask(capture).orElse(null), List.of(onFreshThread(capture), onFreshThread(capture)));
            baselines.put(subject, baseline);
        }
        if (baseline.isLostIn(values, isFixed)) {
            throw new PolicyStage.IgnoredPolicyException("Pipeline." + stage + ": this stage is inside flatMap, groupBy or using, where its"
                    + " policy's " + option + " cannot capture the caller's value, and "
                    + (baseline.ofCaller == null ? "the caller is not waiting, so it may have one" : "the caller captures another one")
                    + "; pass the same instance to under(policy -> policy." + option + "(…)) on the outermost pipeline");
        }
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
