package dev.braid.micrometer;

import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * An observer that records the durations, counts and outcomes of runs and tasks in Micrometer. Instances are thread-safe and can be shared
 * by any number of policies.
 *
 * <pre>{@code
 * static final MicrometerMetrics METRICS = new MicrometerMetrics(registry);
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(METRICS);
 * }</pre>
 *
 * <p>Metrics are tagged with the policy's name, so give each policy a fixed name to keep cardinality low. Create only one instance per
 * registry, because the registry reports the gauges of only one. Meters that are removed from the registry are not registered again.
 *
 * <p>Timers also publish a maximum ({@code _seconds_max} in Prometheus). Their histogram buckets are service level objectives, which a
 * meter filter can extend.
 *
 * <p>Cancelled tasks are not counted as errors. If another observer of the policy creates task spans, the duration exemplars link to those
 * spans.
 *
 * <h2>Metric reference</h2>
 *
 * <p>The {@code braid.permit} and {@code braid.rate} metrics require {@code watch}, and have the tag {@code braid.permit.name} or
 * {@code braid.rate.name}. All others have {@code braid.run.name}. Histogram buckets range from 1 ms to 100 s in a 1, 2.5, 5 sequence.
 *
 * <table class="striped">
 * <caption>Metrics</caption>
 * <tr><th>Name</th><th>Type</th><th>Description</th><th>Other tags</th></tr>
 * <tr><td>{@code braid.task.duration}</td><td>timer</td><td>Task duration, including all attempts</td><td>{@code braid.task.outcome},
 *     {@code error.type}</td></tr>
 * <tr><td>{@code braid.task.wait_time}</td><td>timer</td><td>Time tasks waited before starting</td><td></td></tr>
 * <tr><td>{@code braid.task.active}</td><td>gauge</td><td>Tasks in progress</td><td></td></tr>
 * <tr><td>{@code braid.task.waiting}</td><td>gauge</td><td>Tasks waiting to start</td><td></td></tr>
 * <tr><td>{@code braid.task.retries}</td><td>counter</td><td>Retried attempts</td><td>{@code error.type}</td></tr>
 * <tr><td>{@code braid.task.hedges}</td><td>counter</td><td>Finished hedge attempts</td><td>{@code braid.hedge.won}</td></tr>
 * <tr><td>{@code braid.task.stuck}</td><td>counter</td><td>Cancelled tasks still running after the grace period</td><td></td></tr>
 * <tr><td>{@code braid.stage.failures}</td><td>counter</td><td>Elements that failed in a pipeline stage without stopping it</td>
 *     <td>{@code braid.stage.name}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.part.missing}</td><td>counter</td><td>Optional parts that a response was served without</td>
 *     <td>{@code braid.part.name}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.run.duration}</td><td>timer</td><td>Run duration</td><td>{@code braid.run.end}, {@code error.type}</td></tr>
 * <tr><td>{@code braid.run.active}</td><td>gauge</td><td>Runs in progress</td><td></td></tr>
 * <tr><td>{@code braid.permit.usage}</td><td>gauge</td><td>Permits in use</td><td></td></tr>
 * <tr><td>{@code braid.permit.limit}</td><td>gauge</td><td>Total permits</td><td></td></tr>
 * <tr><td>{@code braid.permit.waiting}</td><td>gauge</td><td>Tasks and calls waiting for permits</td><td></td></tr>
 * <tr><td>{@code braid.permit.skipped}</td><td>counter</td><td>Attempts skipped under overload</td><td></td></tr>
 * <tr><td>{@code braid.permit.rejected}</td><td>counter</td><td>Attempts rejected by a full queue</td><td></td></tr>
 * <tr><td>{@code braid.rate.limit}</td><td>gauge</td><td>Tokens allowed per period</td><td></td></tr>
 * </table>
 *
 * <p>{@code braid.run.end} is the run's {@link dev.braid.Observer.End} in lowercase, and {@code braid.task.outcome} is {@code success},
 * {@code failure} or {@code cancelled}. {@code braid.hedge.won} is {@code true} if the hedge supplied the result. {@code error.type} is the
 * exception's class name or {@linkplain Observer#errorType your own classification}, and is {@code none} if nothing failed. A task that
 * {@linkplain dev.braid.Observer.OfTask#exhausted exhausted its retries} has an error type although its outcome is {@code success}.
 *
 * <ul>
 * <li>Active tasks include those in backoff or waiting for permits or a rate limit. A whole pipeline is a run with one task.
 * <li>Wait time is measured as described in {@link dev.braid.Observer.Task}. Tasks that never start appear only in
 *     {@code braid.task.waiting}, until the run finishes.
 * <li>A run that returns without some of its optional {@linkplain dev.braid.Parts parts} has {@code degraded} as its {@code braid.run.end},
 *     and no error type. In {@code braid.part.name}, {@code *} replaces numbers. Each run name has at most 100 part names, and further
 *     ones count as {@code _OTHER}. A part that was cancelled, for example at the run's deadline, has no error type.
 * <li>Skipped and rejected attempts are counted for the whole pool since its creation. Waiters that a {@link dev.braid.Rate} skips are not
 *     counted.
 * <li>The first run with a given name initializes its counters, its task timers and the timer of {@code completed} runs to zero. Other run
 *     timers, and all meters with an error type, are registered on first use. Prometheus's {@code increase} misses anything that they
 *     record before they are first scraped.
 * </ul>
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

    /**
     * Registers a gauge for the {@linkplain Rate#limit current limit} of {@code rate}. Does not block.
     *
     * @param name the value of the {@code braid.rate.name} tag; must be unique
     * @return a handle that removes the gauge when closed; it can be ignored if the rate limit is never discarded
     */
    public WatchedRate watch(String name, Rate rate) {
        return new WatchedRate(registry, Objects.requireNonNull(name, "name"), Objects.requireNonNull(rate, "rate"));
    }

    @Override
    public OfRun observe(Run run) {
        // Registration must be atomic: if two threads raced, the registry could keep the gauges of the discarded RunMeters.
        RunMeters ofRun = meters.computeIfAbsent(run.name(), name -> RunMeters.register(registry, name));
        return RunMetrics.begin(ofRun, run, ErrorType.preferring(run.errorTypes()));
    }

    @Override
    public String toString() {
        return "Micrometer metrics";
    }
}
