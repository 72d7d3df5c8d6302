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
 * Measures runs and tasks: their durations, numbers and outcomes. One object serves any number of policies; thread-safe.
 * {@code docs/observability/metrics.md} lists the metrics.
 *
 * <pre>{@code
 * static final MicrometerMetrics METRICS = new MicrometerMetrics(registry);
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(METRICS);
 * }</pre>
 *
 * <p>Runs with the same name share their metrics. So give each policy a name, but not a new one for each call. Create one object per
 * registry: with two, the registry shows the gauges of only one. Meters that are removed from the registry are not registered again.
 *
 * <p>A cancelled task counts as cancelled, not as an error. If the policy also has an observer that sets a span for each task, the
 * exemplars of the durations refer to that span.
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
     * Registers meters for {@code permits}: their total number, how many are in use, how many tasks and calls wait for them, and how many
     * attempts were skipped or rejected. Does not block.
     *
     * @param name the value of the tag {@code braid.permit.name}; must be unique
     * @return removes the meters when closed; not needed for permits that are never discarded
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
