package dev.braid.micrometer;

import dev.braid.Permits;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** A handle to the meters for a {@link Permits} instance. The meters stay registered until the handle is closed. */
public final class WatchedPermits implements AutoCloseable {

    private final MeterRegistry registry;
    private final List<Meter> meters;

    private WatchedPermits(MeterRegistry registry, List<Meter> meters) {
        this.registry = registry;
        this.meters = meters;
    }

    static WatchedPermits register(MeterRegistry registry, String name, Permits permits) {
        // The counters reference the permits weakly; the gauges keep them reachable.
        return new WatchedPermits(
                registry,
                List.of(
                        gauge("braid.permit.usage", "Permits in use", permits, Permits::inUse)
                                .tag("braid.permit.name", name).register(registry),
                        gauge("braid.permit.limit", "Total permits", permits, Permits::total)
                                .tag("braid.permit.name", name).register(registry),
                        gauge("braid.permit.waiting", "Tasks and calls waiting for permits", permits, Permits::waiting)
                                .tag("braid.permit.name", name).register(registry),
                        FunctionCounter.builder("braid.permit.skipped", permits, Permits::skipped)
                                .description("Attempts skipped under overload")
                                .tag("braid.permit.name", name).register(registry),
                        FunctionCounter.builder("braid.permit.rejected", permits, Permits::rejected)
                                .description("Attempts rejected by a full queue")
                                .tag("braid.permit.name", name).register(registry)));
    }

    private static Gauge.Builder<Permits> gauge(
            String metric, String description, Permits permits, ToDoubleFunction<Permits> value) {
        return Gauge.builder(metric, permits, value).description(description).strongReference(true);
    }

    /** Removes the meters from the registry. Does not block. */
    @Override
    public void close() {
        meters.forEach(registry::remove);
    }
}
