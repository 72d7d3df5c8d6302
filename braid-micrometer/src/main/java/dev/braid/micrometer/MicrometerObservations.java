package dev.braid.micrometer;

import dev.braid.Observer;
import dev.braid.Propagator;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reports runs and tasks by Micrometer's Observation API, so that any tracer that listens to it has their spans: Brave, for Zipkin, or
 * OpenTelemetry. A run is below the observation of its caller, and its tasks are below the run.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(new MicrometerObservations(registry));
 * }</pre>
 *
 * <p>The first thousand tasks of a run have an observation each, which is current while their function runs; during the others, that of the
 * run is current. {@code docs/observability/tracing.md} lists the names.
 *
 * <p>For OpenTelemetry alone, {@code Tracing} of {@code braid-opentelemetry} says more: it also chooses which of a million tasks have a span.
 * Immutable; one object serves any number of policies.
 */
public final class MicrometerObservations implements Observer {

    private static final int OBSERVED_TASKS = 1_000;

    private final ObservationRegistry registry;
    private final int observedTasks;

    /** Creates an observer that reports to {@code registry}. */
    public MicrometerObservations(ObservationRegistry registry) {
        this(Objects.requireNonNull(registry, "registry"), OBSERVED_TASKS);
    }

    private MicrometerObservations(ObservationRegistry registry, int observedTasks) {
        this.registry = registry;
        this.observedTasks = observedTasks;
    }

    /**
     * Returns a copy that gives the first {@code count} tasks of a run an observation each, instead of a thousand.
     *
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public MicrometerObservations withObservedTasks(int count) {
        if (count < 0) {
            throw new IllegalArgumentException(
                    "MicrometerObservations.withObservedTasks(" + count + "): the count must be at least 0");
        }
        return new MicrometerObservations(registry, count);
    }

    /** Captures the caller's observation, for the stages of a pipeline, which begin on other threads. */
    @Override
    public Propagator.Snapshot capture() {
        Observation caller = registry.getCurrentObservation();
        return caller == null ? Propagator.Snapshot.NOTHING : () -> registry.getCurrentObservation() == null
                ? caller.openScope()::close
                : Propagator.Restore.NOTHING;
    }

    @Override
    public OfRun observe(Run run) {
        return observe(run, _ -> Optional.empty());
    }

    @Override
    public OfRun observe(Run run, Function<Throwable, Optional<String>> policyTypes) {
        return ObservedRun.start(registry, run, observedTasks, ErrorType.preferring(policyTypes));
    }

    @Override
    public String toString() {
        return "Micrometer observations";
    }
}
