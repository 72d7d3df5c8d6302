package dev.braid.micrometer;

import dev.braid.Observer;
import dev.braid.Permits;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;

/**
 * An observer that records the durations, counts and outcomes of runs and tasks in Micrometer. Instances are thread-safe and can be shared
 * by any number of policies. See {@code docs/observability/metrics.md} for the list of metrics.
 *
 * <pre>{@code
 * static final MicrometerMetrics METRICS = new MicrometerMetrics(registry);
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(METRICS);
 * }</pre>
 *
 * <p>Metrics are tagged with the policy's name, so give each policy a fixed name to keep cardinality low. Create only one instance per
 * registry, because the registry reports the gauges of only one. Meters that are removed from the registry are not registered again.
 *
 * <p>Timers also publish a maximum ({@code _seconds_max} in Prometheus), and those without an error type are initialized to zero. Their
 * histogram buckets are service level objectives, which a meter filter can extend.
 *
 * <p>Cancelled tasks are not counted as errors. If another observer of the policy creates task spans, the duration exemplars link to those
 * spans.
 */
public final class MicrometerMetrics implements Observer {

    private final MeterRegistry registry;

    /** The meters of the runs with each name. They are never removed, as in the registry. */
    private final ConcurrentMap<String, RunMeters> meters = new ConcurrentHashMap<>();

    /** Creates an observer that registers its metrics in {@code registry}. */
    public MicrometerMetrics(MeterRegistry registry) {
        this.registry = Objects.requireNonNull(registry, "registry");
    }

    /**
     * Registers meters for {@code permits}: the total, the number in use, the number of waiting tasks and calls, and the number of skipped
     * and rejected attempts. Does not block.
     *
     * @param name the value of the {@code braid.permit.name} tag; must be unique
     * @return a handle that removes the meters when closed; it can be ignored if the permits are never discarded
     */
    public WatchedPermits watch(String name, Permits permits) {
        return WatchedPermits.register(registry, Objects.requireNonNull(name, "name"), Objects.requireNonNull(permits, "permits"));
    }

    @Override
    public OfRun observe(Run run) {
        return observe(run, _ -> Optional.empty());
    }

    @Override
    public OfRun observe(Run run, Function<Throwable, Optional<String>> policyTypes) {
        // Registration must be atomic: if two threads raced, the registry could keep the gauges of the discarded RunMeters.
        RunMeters ofRun = meters.computeIfAbsent(run.name(), name -> RunMeters.register(registry, name));
        return RunMetrics.begin(ofRun, run, ErrorType.preferring(policyTypes));
    }

    @Override
    public String toString() {
        return "Micrometer metrics";
    }
}
