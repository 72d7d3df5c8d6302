package dev.braid.micrometer;

import dev.braid.Observer;
import dev.braid.Propagator;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Objects;

/**
 * An observer that reports runs and tasks through Micrometer's Observation API, so that a tracer such as Brave (for Zipkin) or
 * OpenTelemetry can turn them into spans. A run is a child of the caller's observation, and tasks are children of the run.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withName("crawl").withObserver(new MicrometerObservations(registry));
 * }</pre>
 *
 * <p>The first 1,000 tasks of a run each get an observation, which is current while the task function runs. In the remaining tasks, the
 * run's observation is current. Timers that are derived from observations therefore miss tasks, so count them with
 * {@link MicrometerMetrics}.
 *
 * <p>If you use only OpenTelemetry, prefer {@code Tracing} from {@code braid-opentelemetry}, which records more detail and selects the
 * interesting tasks in large runs. Instances are immutable and can be shared by any number of policies.
 *
 * <h2>Observations and keys</h2>
 *
 * <p>A run's observation is named {@code braid.runs}, and a task's {@code braid.tasks}. Their spans are named after the policy, as in
 * {@code crawl} and {@code crawl task}.
 *
 * <table class="striped">
 * <caption>Key values</caption>
 * <tr><th>Key</th><th>Observation</th><th>Cardinality</th><th>Value</th></tr>
 * <tr><td>{@code braid.run.name}</td><td>Both</td><td>Low</td><td>Policy name</td></tr>
 * <tr><td>{@code braid.run.end}</td><td>Run</td><td>Low</td><td>The run's {@link dev.braid.Observer.End} in lowercase, or
 *     {@code degraded} if optional parts are missing</td></tr>
 * <tr><td>{@code braid.run.limit}</td><td>Run</td><td>High</td><td>Concurrency limit, if any</td></tr>
 * <tr><td>{@code braid.run.tasks.succeeded}, {@code .failed}, {@code .cancelled}</td><td>Run</td><td>High</td><td>Task counts, including
 *     tasks without observations</td></tr>
 * <tr><td>{@code braid.stage.failures.NAME}</td><td>Run</td><td>High</td><td>Number of failed elements in the pipeline stage
 *     {@code NAME}</td></tr>
 * <tr><td>{@code braid.task.outcome}</td><td>Task</td><td>Low</td><td>{@code success}, {@code failure} or {@code cancelled}</td></tr>
 * <tr><td>{@code braid.task.index}</td><td>Task</td><td>High</td><td>Zero-based index</td></tr>
 * <tr><td>{@code braid.task.attempts}</td><td>Task</td><td>High</td><td>Number of attempts</td></tr>
 * <tr><td>{@code error.type}</td><td>Both, on failure</td><td>High</td><td>The exception's class name, or {@linkplain Observer#errorType
 *     your own classification}</td></tr>
 * </table>
 */
public final class MicrometerObservations implements Observer {

    private static final int OBSERVED_TASKS = 1_000;

    private final ObservationRegistry registry;
    private final int observedTasks;

    /** Creates an observer that reports to {@code registry}. */
    public MicrometerObservations(ObservationRegistry registry) {
        this(Objects.requireNonNull(registry, "registry"), OBSERVED_TASKS);
    }

    private MicrometerObservations(ObservationRegistry registry, int observedTasks) {
        this.registry = registry;
        this.observedTasks = observedTasks;
    }

    /**
     * Returns a copy that creates observations for the first {@code count} tasks of each run. The default is 1,000.
     *
     * @throws IllegalArgumentException if {@code count} is negative
     */
    public MicrometerObservations withObservedTasks(int count) {
        if (count < 0) {
            throw new IllegalArgumentException(
                    "MicrometerObservations.withObservedTasks(" + count + "): the count must be at least 0");
        }
        return new MicrometerObservations(registry, count);
    }

    /** Captures the caller's observation for pipeline stages, which start on other threads. */
    @Override
    public Propagator.Snapshot capture() {
        Observation caller = registry.getCurrentObservation();
        return caller == null ? Propagator.Snapshot.NOTHING : () -> registry.getCurrentObservation() == null
                ? caller.openScope()::close
                : Propagator.Restore.NOTHING;
    }

    @Override
    public OfRun observe(Run run) {
        return ObservedRun.start(registry, run, observedTasks, ErrorType.preferring(run.errorTypes()));
    }

    @Override
    public String toString() {
        return "Micrometer observations";
    }
}
