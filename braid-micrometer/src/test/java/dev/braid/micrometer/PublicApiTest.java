package dev.braid.micrometer;

import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.architecture.PublicApi;
import dev.braid.fixtures.metrics.MetricList;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Guards this module's public API and metric names against accidental changes. */
class PublicApiTest {

    @Test
    void public_types_and_members_match_the_stored_list() throws IOException {
        PublicApi.assertTypesListed(MicrometerMetrics.class);
    }

    @Test
    void metrics_and_observations_match_the_stored_list() throws Exception {
        var list = new MetricList();

        addMeters(list);
        addObservations(list);

        PublicApi.assertListed("public-metrics.txt", list.lines());
    }

    private static void addMeters(MetricList list) throws Exception {
        var registry = new SimpleMeterRegistry();
        var metrics = new MicrometerMetrics(registry);
        try (var _ = metrics.watch("connections", Permits.of(3)); var _ = metrics.watch("partner", Rate.of(1, Duration.ofSeconds(1)))) {
            MetricList.runWorkload(metrics);
            for (Meter meter : registry.getMeters()) {
                Meter.Id id = meter.getId();
                // Skip the gauges that this registry derives from histogram buckets.
                if (id.syntheticAssociation() == null) {
                    String unit = Objects.requireNonNullElse(id.getBaseUnit(), "");
                    list.add(id.getName(), id.getType().name(), unit, id.getTags().stream().map(Tag::getKey));
                }
            }
        }
    }

    /** Adds the observations, because Micrometer turns their names into timers and their low-cardinality keys into tags. */
    private static void addObservations(MetricList list) throws Exception {
        var registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStop(Observation.Context context) {
                String name = Objects.requireNonNull(context.getName());
                list.add(name, "OBSERVATION", "", context.getLowCardinalityKeyValues().stream().map(KeyValue::getKey));
            }
        });
        MetricList.runWorkload(new MicrometerObservations(registry));
    }
}
