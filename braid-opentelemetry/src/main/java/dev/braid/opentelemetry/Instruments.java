package dev.braid.opentelemetry;

import dev.braid.internal.text.PartLabels;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.LongCounterBuilder;
import io.opentelemetry.api.metrics.LongUpDownCounter;
import io.opentelemetry.api.metrics.LongUpDownCounterBuilder;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;

/**
 * The metric instruments that all runs share. {@link Metrics} documents them, and the Micrometer module reports the same metrics. The
 * instruments use the span attribute keys, plus the keys declared here.
 */
record Instruments(
        DoubleHistogram taskDuration,
        DoubleHistogram taskWaitTime,
        LongUpDownCounter tasksActive,
        LongUpDownCounter tasksWaiting,
        LongCounter retries,
        LongCounter hedges,
        LongCounter tasksStuck,
        LongCounter stageFailures,
        LongCounter missingParts,
        PartLabels partLabels,
        DoubleHistogram runDuration,
        LongUpDownCounter runsActive,
        ObservableLongMeasurement permitUsage,
        ObservableLongMeasurement permitLimit,
        ObservableLongMeasurement permitWaiting,
        ObservableLongMeasurement permitSkipped,
        ObservableLongMeasurement permitRejected,
        ObservableLongMeasurement rateLimit) {

    static final AttributeKey<Boolean> HEDGE_WON = AttributeKey.booleanKey("braid.hedge.won");
    static final AttributeKey<String> PART_NAME = AttributeKey.stringKey("braid.part.name");
    static final AttributeKey<String> PERMIT_NAME = AttributeKey.stringKey("braid.permit.name");
    static final AttributeKey<String> RATE_NAME = AttributeKey.stringKey("braid.rate.name");

    private static final List<Double> SECONDS =
            List.of(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, 25.0, 50.0, 100.0);

    static Instruments of(Meter meter) {
        return new Instruments(
                seconds(meter, "braid.task.duration", "Task duration, including all attempts"),
                seconds(meter, "braid.task.wait_time", "Time tasks waited before starting"),
                upDown(meter, "braid.task.active", "{task}", "Tasks in progress").build(),
                upDown(meter, "braid.task.waiting", "{task}", "Tasks waiting to start").build(),
                counter(meter, "braid.task.retries", "{retry}", "Retried attempts").build(),
                counter(meter, "braid.task.hedges", "{hedge}", "Finished hedge attempts").build(),
                counter(meter, "braid.task.stuck", "{task}", "Cancelled tasks still running after the grace period").build(),
                counter(meter, "braid.stage.failures", "{element}", "Elements that failed in a pipeline stage without stopping it").build(),
                counter(meter, "braid.part.missing", "{part}", "Optional parts that a response was served without").build(),
                new PartLabels(),
                seconds(meter, "braid.run.duration", "Run duration"),
                upDown(meter, "braid.run.active", "{run}", "Runs in progress").build(),
                upDown(meter, "braid.permit.usage", "{permit}", "Permits in use").buildObserver(),
                upDown(meter, "braid.permit.limit", "{permit}", "Total permits").buildObserver(),
                upDown(meter, "braid.permit.waiting", "{waiter}", "Tasks and calls waiting for permits").buildObserver(),
                counter(meter, "braid.permit.skipped", "{attempt}", "Attempts skipped under overload").buildObserver(),
                counter(meter, "braid.permit.rejected", "{attempt}", "Attempts rejected by a full queue").buildObserver(),
                upDown(meter, "braid.rate.limit", "{token}", "Tokens allowed per period").buildObserver());
    }

    private static DoubleHistogram seconds(Meter meter, String name, String description) {
        return meter.histogramBuilder(name)
                .setUnit("s")
                .setDescription(description)
                .setExplicitBucketBoundariesAdvice(SECONDS)
                .build();
    }

    private static LongCounterBuilder counter(Meter meter, String name, String unit, String description) {
        return meter.counterBuilder(name).setUnit(unit).setDescription(description);
    }

    private static LongUpDownCounterBuilder upDown(Meter meter, String name, String unit, String description) {
        return meter.upDownCounterBuilder(name).setUnit(unit).setDescription(description);
    }
}
