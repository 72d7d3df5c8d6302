package dev.braid.micrometer;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.End;
import dev.braid.Observer.OfAttempt;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator.Restore;
import dev.braid.RetriesExhaustedException;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The observations of one run and its tasks. */
final class ObservedRun implements OfRun {

    // In the plural, as Micrometer names what it counts and times: "braid.run.active" and "braid.task.active" are metrics of MicrometerMetrics.
    static final String RUN = "braid.runs";
    static final String TASK = "braid.tasks";

    private final ObservationRegistry registry;
    private final Run run;
    private final int observedTasks;
    private final Function<Throwable, String> errorTypes;
    private final Observation observation;

    /** The failed elements of a pipeline, by stage. */
    private final Map<String, Long> stageFailures = new ConcurrentHashMap<>();

    /** Whether the call returns without an optional part; used only by the thread that finishes the run. */
    private boolean degraded;

    private ObservedRun(ObservationRegistry registry, Run run, int observedTasks, Function<Throwable, String> errorTypes) {
        this.registry = registry;
        this.run = run;
        this.observedTasks = observedTasks;
        this.errorTypes = errorTypes;
        this.observation = create(RUN, run.name());
        run.limit().ifPresent(limit -> observation.highCardinalityKeyValue("braid.run.limit", String.valueOf(limit)));
    }

    static ObservedRun start(ObservationRegistry registry, Run run, int observedTasks, Function<Throwable, String> errorTypes) {
        ObservedRun started = new ObservedRun(registry, run, observedTasks, errorTypes);
        started.observation.start(); // below the caller's, which is current
        return started;
    }

    private Observation create(String name, String contextualName) {
        return Observation.createNotStarted(name, registry)
                .contextualName(contextualName)
                .lowCardinalityKeyValue("braid.run.name", run.name());
    }

    @Override
    public OfTask taskStarted(Task task) {
        if (task.index() >= observedTasks) {
            return new Scoped(observation);
        }
        return new ObservedTask(create(TASK, run.name() + " task")
                .highCardinalityKeyValue("braid.task.index", String.valueOf(task.index()))
                .parentObservation(observation)
                .start());
    }

    @Override
    public void elementFailed(String stage, Throwable failure) {
        stageFailures.merge(stage, 1L, Long::sum);
    }

    @Override
    public void partMissing(String part, Outcome<?> outcome) {
        degraded = true;
    }

    @Override
    public void ended(Summary summary) {
        stageFailures.forEach((stage, count) -> observation.highCardinalityKeyValue("braid.stage.failures." + stage, count.toString()));
        if (!degraded && (summary.end() == End.FAILED || summary.end() == End.DEADLINE_EXCEEDED)) {
            summary.cause().ifPresent(cause -> recordFailure(observation, cause));
        }
        observation
                .lowCardinalityKeyValue("braid.run.end", degraded ? "degraded" : summary.end().name().toLowerCase(Locale.ROOT))
                .highCardinalityKeyValue("braid.run.tasks.succeeded", String.valueOf(summary.succeeded()))
                .highCardinalityKeyValue("braid.run.tasks.failed", String.valueOf(summary.failed()))
                .highCardinalityKeyValue("braid.run.tasks.cancelled", String.valueOf(summary.cancelled()))
                .stop();
    }

    /** The type is for the span only: a low-cardinality key would become a tag that the timers of successes lack. */
    private void recordFailure(Observation failed, Throwable failure) {
        failed.highCardinalityKeyValue("error.type", errorTypes.apply(failure)).error(failure);
    }

    /** Makes an observation current while a task's function runs. */
    private static class Scoped implements OfTask, OfAttempt {

        final Observation current;

        Scoped(Observation current) {
            this.current = current;
        }

        @Override
        public OfAttempt attemptStarted(Attempt attempt) {
            return this;
        }

        @Override
        public Restore enter() {
            return current.openScope()::close;
        }
    }

    private final class ObservedTask extends Scoped {

        ObservedTask(Observation task) {
            super(task);
        }

        @Override
        public void exhausted(RetriesExhaustedException reason) {
            recordFailure(current, reason);
        }

        @Override
        public void ended(Outcome<?> outcome, Duration elapsed) {
            String name = switch (outcome) {
                case Outcome.Success<?> _ -> "success";
                case Outcome.Failure<?>(var failure, _) -> {
                    recordFailure(current, failure);
                    yield "failure";
                }
                case Outcome.Cancelled<?> _ -> "cancelled";
            };
            current.lowCardinalityKeyValue("braid.task.outcome", name)
                    .highCardinalityKeyValue("braid.task.attempts", String.valueOf(outcome.attempts()))
                    .stop();
        }
    }
}
