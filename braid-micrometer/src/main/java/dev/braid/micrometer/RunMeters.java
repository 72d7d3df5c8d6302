package dev.braid.micrometer;

import dev.braid.Observer.Summary;
import dev.braid.Outcome;
import dev.braid.internal.text.PartLabels;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.LongStream;

/** The meters of all runs with one name. {@link MicrometerMetrics} lists them; the metrics of OpenTelemetry are the same. */
final class RunMeters {

    /**
     * The value of {@code error.type} without an error. OpenTelemetry omits the attribute, but Prometheus needs the same tags in all
     * series.
     */
    private static final String NONE = "none";

    private static final Duration[] BUCKETS = LongStream.of(
                    1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000,
                    10_000_000, 25_000_000, 50_000_000, 100_000_000)
            .mapToObj(micros -> Duration.ofNanos(1_000 * micros))
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final String name;
    private final Tags tags;
    private final PartLabels partLabels = new PartLabels();

    private final Timer succeeded;
    private final Timer cancelled;
    private final ConcurrentMap<String, Timer> failed = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Timer> exhausted = new ConcurrentHashMap<>();
    private final ConcurrentMap<StageFailure, Counter> stageFailures = new ConcurrentHashMap<>();
    private final ConcurrentMap<MissingPart, Counter> missingParts = new ConcurrentHashMap<>();
    private final ConcurrentMap<String, Counter> retries = new ConcurrentHashMap<>();
    private final ConcurrentMap<RunEnd, Timer> runDurations = new ConcurrentHashMap<>();

    final Timer waitTime;
    final LongAdder active;
    final LongAdder waiting;
    final Counter hedgesWon;
    final Counter hedgesLost;
    final Counter stuck;
    final LongAdder runsActive;

    private RunMeters(MeterRegistry registry, String name) {
        this.registry = registry;
        this.name = name;
        this.tags = Tags.of("braid.run.name", name);
        this.succeeded = taskDuration("success", NONE);
        this.cancelled = taskDuration("cancelled", NONE);
        this.waitTime = timer("braid.task.wait_time", "Time tasks waited before starting", tags);
        this.active = gauge("braid.task.active", "Tasks in progress");
        this.waiting = gauge("braid.task.waiting", "Tasks waiting to start");
        this.hedgesWon = hedges("true");
        this.hedgesLost = hedges("false");
        this.stuck = counter("braid.task.stuck", "Cancelled tasks still running after the grace period", tags);
        this.runsActive = gauge("braid.run.active", "Runs in progress");
        retries(NONE); // registered at zero, as the other counters are: a series that begins at one shows no increase
        getOrCreate(new RunEnd("completed", NONE), runDurations, this::runDuration);
    }

    /** How a run ended, and the type of its error or {@link #NONE}. */
    private record RunEnd(String end, String errorType) {}

    private record StageFailure(String stage, String errorType) {}

    private record MissingPart(String label, String errorType) {}

    static RunMeters register(MeterRegistry registry, String name) {
        return new RunMeters(registry, name);
    }

    Timer taskDuration(Outcome<?> outcome, Function<Throwable, String> errorTypes) {
        return switch (outcome) {
            case Outcome.Success<?> _ -> succeeded;
            case Outcome.Cancelled<?> _ -> cancelled;
            case Outcome.Failure<?>(var exception, _) ->
                getOrCreate(errorTypes.apply(exception), failed, type -> taskDuration("failure", type));
        };
    }

    /** Returns the timer for tasks that returned a rejected result. Their outcome is still a success. */
    Timer exhaustedTaskDuration(String errorType) {
        return getOrCreate(errorType, exhausted, type -> taskDuration("success", type));
    }

    Counter stageFailures(String stage, String errorType) {
        return getOrCreate(new StageFailure(stage, errorType), stageFailures, _ -> counter(
                "braid.stage.failures",
                "Elements that failed in a pipeline stage without stopping it",
                tags.and("braid.stage.name", stage, "error.type", errorType)));
    }

    Counter missingParts(String part, Outcome<?> outcome, Function<Throwable, String> errorTypes) {
        String label = partLabels.of(name, part);
        String errorType = outcome instanceof Outcome.Failure<?>(var exception, _) ? errorTypes.apply(exception) : NONE;
        return getOrCreate(new MissingPart(label, errorType), missingParts, _ -> counter(
                "braid.part.missing",
                "Optional parts that a response was served without",
                tags.and("braid.part.name", label, "error.type", errorType)));
    }

    Counter retries(Outcome<?> attempt, Function<Throwable, String> errorTypes) {
        String errorType = attempt instanceof Outcome.Failure<?>(var exception, _) ? errorTypes.apply(exception) : NONE;
        return retries(errorType);
    }

    private Counter retries(String errorType) {
        return getOrCreate(
                errorType,
                retries,
                type -> counter("braid.task.retries", "Retried attempts", tags.and("error.type", type)));
    }

    Timer runDuration(Summary summary, Function<Throwable, String> errorTypes) {
        String errorType = switch (summary.end()) {
            case FAILED, DEADLINE_EXCEEDED -> errorTypes.apply(summary.cause().orElseThrow());
            case COMPLETED, SATISFIED, INTERRUPTED, CANCELLED -> NONE;
        };
        return getOrCreate(new RunEnd(summary.end().name().toLowerCase(Locale.ROOT), errorType), runDurations, this::runDuration);
    }

    Timer degradedRunDuration() {
        return getOrCreate(new RunEnd("degraded", NONE), runDurations, this::runDuration);
    }

    private static <K, M> M getOrCreate(K key, ConcurrentMap<K, M> meters, Function<K, M> factory) {
        M meter = meters.get(key);
        if (meter == null) {
            // computeIfAbsent() would run users' filters and listeners under the map's lock. Racing threads get the same registered meter.
            meter = factory.apply(key);
            meters.putIfAbsent(key, meter);
        }
        return meter;
    }

    // Registering

    private Timer taskDuration(String outcome, String errorType) {
        return timer(
                "braid.task.duration",
                "Task duration, including all attempts",
                tags.and("braid.task.outcome", outcome, "error.type", errorType));
    }

    private Timer runDuration(RunEnd runEnd) {
        return timer("braid.run.duration", "Run duration", tags.and("braid.run.end", runEnd.end(), "error.type", runEnd.errorType()));
    }

    private Timer timer(String metric, String description, Tags all) {
        return Timer.builder(metric).description(description).tags(all).serviceLevelObjectives(BUCKETS).register(registry);
    }

    private Counter hedges(String won) {
        return counter("braid.task.hedges", "Finished hedge attempts", tags.and("braid.hedge.won", won));
    }

    private Counter counter(String metric, String description, Tags all) {
        return Counter.builder(metric).description(description).tags(all).register(registry);
    }

    private LongAdder gauge(String metric, String description) {
        LongAdder number = new LongAdder();
        Gauge.builder(metric, number, LongAdder::sum).description(description).tags(tags).strongReference(true).register(registry);
        return number;
    }
}
