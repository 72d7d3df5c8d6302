package dev.braid.micrometer;

import dev.braid.Observer;
import dev.braid.Propagator;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * An observer that reports runs and tasks through Micrometer's Observation API, so that a tracer such as Brave (for Zipkin) or
 * OpenTelemetry can turn them into spans. A run is a child of the caller's observation, and tasks are children of the run.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(new MicrometerObservations(registry));
 * }</pre>
 *
 * <p>The first 1,000 tasks of a run each get an observation, which is current while the task function runs. In the remaining tasks, the
 * run's observation is current. See {@code docs/observability/tracing.md} for the observation and key names.
 *
 * <p>If you use only OpenTelemetry, prefer {@code Tracing} from {@code braid-opentelemetry}, which records more detail and selects the
 * interesting tasks in large runs. Instances are immutable and can be shared by any number of policies.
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
     * Returns a copy that creates observations for the first {@code count} tasks of each run. The default is 1,000.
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

    /** Captures the caller's observation for pipeline stages, which start on other threads. */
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
