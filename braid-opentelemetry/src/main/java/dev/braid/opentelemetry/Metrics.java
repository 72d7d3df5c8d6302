package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Permits;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.MeterProvider;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Measures runs and tasks: their durations, numbers and outcomes. One object serves any number of policies; thread-safe.
 * {@code docs/observability/metrics.md} lists the metrics.
 *
 * <pre>{@code
 * static final Metrics METRICS = Metrics.of(GlobalOpenTelemetry.get());
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(METRICS);
 * }</pre>
 *
 * <p>Runs with the same name share their metrics. So give each policy a name, but not a new one for each call.
 *
 * <p>A cancelled task counts as cancelled, not as an error. If the policy also has an observer that sets a span for each task, the
 * exemplars of the durations refer to that span.
 */
public final class Metrics implements Observer {

    private final Meter meter;
    private final Instruments instruments;

    private Metrics(Meter meter) {
        this.meter = meter;
        this.instruments = Instruments.of(meter);
    }

    /**
     * Returns an observer that measures with {@code openTelemetry}: an SDK, or the global one, which is the Java agent's if there is an
     * agent.
     */
    public static Metrics of(OpenTelemetry openTelemetry) {
        return of(Objects.requireNonNull(openTelemetry, "openTelemetry").getMeterProvider());
    }

    /** Returns an observer that measures with a meter of {@code meters}. */
    public static Metrics of(MeterProvider meters) {
        return new Metrics(Objects.requireNonNull(meters, "meters").get(Tracing.SCOPE));
    }

    /**
     * Reports the state of {@code permits} at each collection: their total number, how many are in use, how many tasks and calls wait
     * for them, and how many attempts were skipped or rejected. Does not block.
     *
     * @param name the value of the attribute {@code braid.permit.name}; must be unique
     * @return ends the reports when closed; not needed for permits that are never discarded
     */
    public BatchCallback watch(String name, Permits permits) {
        Attributes attributes = Attributes.of(Instruments.PERMIT_NAME, Objects.requireNonNull(name, "name"));
        Objects.requireNonNull(permits, "permits");
        return meter.batchCallback(
                () -> {
                    instruments.permitUsage().record(permits.inUse(), attributes);
                    instruments.permitLimit().record(permits.total(), attributes);
                    instruments.permitWaiting().record(permits.waiting(), attributes);
                    instruments.permitSkipped().record(permits.skipped(), attributes);
                    instruments.permitRejected().record(permits.rejected(), attributes);
                },
                instruments.permitUsage(),
                instruments.permitLimit(),
                instruments.permitWaiting(),
                instruments.permitSkipped(),
                instruments.permitRejected());
    }

    @Override
    public OfRun observe(Run run) {
        return observe(run, _ -> Optional.empty());
    }

    @Override
    public OfRun observe(Run run, Function<Throwable, Optional<String>> policyTypes) {
        return RunMetrics.begin(instruments, run, ErrorType.preferring(policyTypes));
    }

    @Override
    public String toString() {
        return "OpenTelemetry metrics";
    }
}
