package dev.braid.micrometer;

import dev.braid.Rate;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** A handle to the gauge for a {@link Rate}. The gauge stays registered until the handle is closed. */
public final class WatchedRate implements AutoCloseable {

    private final MeterRegistry registry;
    private final Gauge limit;

    WatchedRate(MeterRegistry registry, String name, Rate rate) {
        this.registry = registry;
        this.limit = Gauge.builder("braid.rate.limit", rate, Rate::limit)
                .description("Tokens allowed per period")
                .tag("braid.rate.name", name)
                .strongReference(true)
                .register(registry);
    }

    /** Removes the gauge from the registry. Does not block. */
    @Override
    public void close() {
        registry.remove(limit);
    }
}
