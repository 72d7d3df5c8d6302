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
 * An observer that records the durations, counts and outcomes of runs and tasks in OpenTelemetry. Instances are thread-safe and can be
 * shared by any number of policies. See {@code docs/observability/metrics.md} for the list of metrics.
 *
 * <pre>{@code
 * static final Metrics METRICS = Metrics.of(GlobalOpenTelemetry.get());
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(METRICS);
 * }</pre>
 *
 * <p>Metrics carry the policy's name as an attribute, so give each policy a fixed name to keep cardinality low. A histogram is exported
 * only after its first value is recorded. Its bucket boundaries are advisory, and a view can override them.
 *
 * <p>Cancelled tasks are not counted as errors. If another observer of the policy creates task spans, the duration exemplars link to those
 * spans.
 */
public final class Metrics implements Observer {

    private final Meter meter;
    private final Instruments instruments;

    private Metrics(Meter meter) {
        this.meter = meter;
        this.instruments = Instruments.of(meter);
    }

    /**
     * Returns an observer that records metrics with {@code openTelemetry}. Pass your SDK or the global instance, which the Java agent
     * provides if it is attached.
     */
    public static Metrics of(OpenTelemetry openTelemetry) {
        return of(Objects.requireNonNull(openTelemetry, "openTelemetry").getMeterProvider());
    }

    /** Returns an observer that records metrics with the given meter provider. */
    public static Metrics of(MeterProvider meters) {
        return new Metrics(Objects.requireNonNull(meters, "meters").get(Tracing.SCOPE));
    }

    /**
     * Reports the state of {@code permits} whenever metrics are collected: the total, the number in use, the number of waiting tasks and
     * calls, and the number of skipped and rejected attempts. Does not block.
     *
     * @param name the value of the {@code braid.permit.name} attribute; must be unique
     * @return a handle that stops reporting when closed; it can be ignored if the permits are never discarded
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
