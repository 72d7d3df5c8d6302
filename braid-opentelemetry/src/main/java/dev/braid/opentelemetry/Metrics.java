package dev.braid.opentelemetry;

import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.MeterProvider;
import java.util.Objects;

/**
 * An observer that records the durations, counts and outcomes of runs and tasks in OpenTelemetry. Instances are thread-safe and can be
 * shared by any number of policies.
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
 *
 * <h2>Metric reference</h2>
 *
 * <p>The {@code braid.permit} and {@code braid.rate} metrics require {@code watch}, and have the attribute {@code braid.permit.name} or
 * {@code braid.rate.name}. All others have {@code braid.run.name}. Histogram buckets range from 1 ms to 100 s in a 1, 2.5, 5 sequence.
 * Durations are in seconds.
 *
 * <table class="striped">
 * <caption>Metrics</caption>
 * <tr><th>Name</th><th>Type</th><th>Description</th><th>Other attributes</th></tr>
 * <tr><td>{@code braid.task.duration}</td><td>histogram</td><td>Task duration, including all attempts</td>
 *     <td>{@code braid.task.outcome}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.task.wait_time}</td><td>histogram</td><td>Time tasks waited before starting</td><td></td></tr>
 * <tr><td>{@code braid.task.active}</td><td>up-down counter</td><td>Tasks in progress</td><td></td></tr>
 * <tr><td>{@code braid.task.waiting}</td><td>up-down counter</td><td>Tasks waiting to start</td><td></td></tr>
 * <tr><td>{@code braid.task.retries}</td><td>counter</td><td>Retried attempts</td><td>{@code error.type}</td></tr>
 * <tr><td>{@code braid.task.hedges}</td><td>counter</td><td>Finished hedge attempts</td><td>{@code braid.hedge.won}</td></tr>
 * <tr><td>{@code braid.task.stuck}</td><td>counter</td><td>Cancelled tasks still running after the grace period</td><td></td></tr>
 * <tr><td>{@code braid.stage.failures}</td><td>counter</td><td>Failed elements that did not stop their pipeline stage</td>
 *     <td>{@code braid.stage.name}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.part.missing}</td><td>counter</td><td>Optional parts that a response was served without</td>
 *     <td>{@code braid.part.name}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.run.duration}</td><td>histogram</td><td>Run duration</td><td>{@code braid.run.end}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.run.active}</td><td>up-down counter</td><td>Runs in progress</td><td></td></tr>
 * <tr><td>{@code braid.permit.usage}</td><td>up-down counter</td><td>Permits in use</td><td></td></tr>
 * <tr><td>{@code braid.permit.limit}</td><td>up-down counter</td><td>Total permits</td><td></td></tr>
 * <tr><td>{@code braid.permit.waiting}</td><td>up-down counter</td><td>Tasks and calls waiting for permits</td><td></td></tr>
 * <tr><td>{@code braid.permit.skipped}</td><td>counter</td><td>Attempts skipped under overload</td><td></td></tr>
 * <tr><td>{@code braid.permit.rejected}</td><td>counter</td><td>Attempts rejected by a full queue</td><td></td></tr>
 * <tr><td>{@code braid.rate.limit}</td><td>up-down counter</td><td>Tokens allowed per period</td><td></td></tr>
 * </table>
 *
 * <p>{@code braid.run.end} is the run's {@link dev.braid.Observer.End} in lowercase, and {@code braid.task.outcome} is {@code success},
 * {@code failure} or {@code cancelled}. {@code braid.hedge.won} is {@code true} if the hedge supplied the result. {@code error.type} is the
 * exception's class name or {@linkplain Observer#errorType your own classification}, and is absent if nothing failed. A task that
 * {@linkplain dev.braid.Observer.OfTask#exhausted exhausted its retries} has an error type although its outcome is {@code success}.
 *
 * <ul>
 * <li>Active tasks include those in backoff or waiting for permits or a rate limit. A whole pipeline is a run with one task.
 * <li>Wait time is measured as described in {@link dev.braid.Observer.Task}. Tasks that never start appear only in
 *     {@code braid.task.waiting}, until the run finishes.
 * <li>A run that returns without some of its optional {@linkplain dev.braid.Parts parts} has {@code degraded} as its {@code braid.run.end},
 *     and no error type. In {@code braid.part.name}, {@code *} replaces numbers. Each run name has at most 100 part names, and further
 *     ones count as {@code _OTHER}. A part that was cancelled, for example at the run's deadline, has no error type.
 * <li>Skipped and rejected attempts are counted for the whole pool since its creation. Waiters that a {@link Rate} skips are not
 *     counted.
 * <li>The counters for a run name are initialized to zero when the first run with that name starts. Error types are not known in advance,
 *     so Prometheus's {@code increase} misses failures and retries that occur before their series is first scraped.
 * </ul>
 */
public final class Metrics implements Observer {

    private final Meter meter;
    private final Instruments instruments;

    private Metrics(Meter meter) {
        this.meter = meter;
        this.instruments = Instruments.of(meter);
    }

    /**
     * Returns an observer that records metrics with {@code openTelemetry}. Pass your SDK or the global instance. If the Java agent is
     * attached, it provides the global instance.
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
     * @return a handle that stops reporting when closed; you can ignore the handle if the permits are never discarded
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

    /**
     * Reports the {@linkplain Rate#limit current limit} of {@code rate} whenever metrics are collected. Does not block.
     *
     * @param name the value of the {@code braid.rate.name} attribute; must be unique
     * @return a handle that stops reporting when closed; you can ignore the handle if the rate limit is never discarded
     */
    public BatchCallback watch(String name, Rate rate) {
        Attributes attributes = Attributes.of(Instruments.RATE_NAME, Objects.requireNonNull(name, "name"));
        Objects.requireNonNull(rate, "rate");
        return meter.batchCallback(() -> instruments.rateLimit().record(rate.limit(), attributes), instruments.rateLimit());
    }

    @Override
    public OfRun observe(Run run) {
        return RunMetrics.begin(instruments, run, ErrorType.preferring(run.errorTypes()));
    }

    @Override
    public String toString() {
        return "OpenTelemetry metrics";
    }
}
