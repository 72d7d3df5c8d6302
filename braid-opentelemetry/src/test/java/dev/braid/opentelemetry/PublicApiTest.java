package dev.braid.opentelemetry;

import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.architecture.PublicApi;
import dev.braid.fixtures.metrics.MetricList;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Guards this module's public API and metric names against accidental changes. */
class PublicApiTest {

    @Test
    void public_types_and_members_match_the_stored_list() throws IOException {
        PublicApi.assertTypesListed(Tracing.class);
    }

    @Test
    void metrics_match_the_stored_list() throws Exception {
        var reader = InMemoryMetricReader.create();
        var metrics = Metrics.of(SdkMeterProvider.builder().registerMetricReader(reader).build());
        var list = new MetricList();

        try (var _ = metrics.watch("connections", Permits.of(3)); var _ = metrics.watch("partner", Rate.of(1, Duration.ofSeconds(1)))) {
            MetricList.runWorkload(metrics);
            reader.collectAllMetrics().forEach(metric -> list.add(metric.getName(), type(metric), metric.getUnit(), attributeKeys(metric)));
        }

        PublicApi.assertListed("public-metrics.txt", list.lines());
    }

    private static String type(MetricData metric) {
        if (metric.getType() == MetricDataType.LONG_SUM) {
            return metric.getLongSumData().isMonotonic() ? "COUNTER" : "UP_DOWN_COUNTER";
        }
        return metric.getType().name();
    }

    private static Stream<String> attributeKeys(MetricData metric) {
        return metric.getData().getPoints().stream()
                .flatMap(point -> point.getAttributes().asMap().keySet().stream())
                .map(AttributeKey::getKey);
    }
}
