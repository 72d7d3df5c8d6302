package dev.braid.cli.view;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.cli.input.Job;
import dev.braid.cli.trace.EndedProcess;
import dev.braid.cli.trace.EndedRun;
import dev.braid.cli.trace.Trace;
import dev.braid.view.internal.model.Recorder;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.TaskTotal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Records a run for its views, and forwards all events to another trace. */
public final class RecordingTrace implements Trace {

    /** The name of the run. */
    static final String NAME = "braid run";
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final Trace next;
    private final JobObserver observer;

    /**
     * Creates a trace.
     *
     * @param total supplies the number of jobs known so far
     * @param skippedFailures supplies the number of jobs that failed in an earlier run, and that the run's own counts omit
     */
    public RecordingTrace(Trace next, List<RunView> views, Supplier<TaskTotal> total, LongSupplier skippedFailures) {
        this.next = next;
        this.observer = new JobObserver(new Recorder(INTERVAL, views), total, skippedFailures);
    }

    @Override
    public boolean isEnabled() {
        return true;
    }

    @Override
    public FanOut observe(FanOut policy, String timeoutReason) {
        return next.observe(policy.withName(NAME), timeoutReason).withObserver(observer);
    }

    /** Provides a test of whether the job with a given number has failed, but would be retried if the run continued. */
    public void watchRetries(LongPredicate hasAttemptsLeft) {
        observer.watchRetries(hasAttemptsLeft);
    }

    @Override
    public Map<String, String> childVariables() {
        observer.processStarting();
        return next.childVariables();
    }

    /**
     * Records a job that does not run again, although it failed in an earlier run.
     *
     * @param ending how the job failed, such as {@code exit status 1}
     */
    public void failedEarlier(Job job, String ending, Supplier<String> commandLine) {
        observer.failedEarlier(job, EarlierFailure.of(ending, commandLine.get()));
    }

    /** Records which cluster member ran the current job. */
    public void ranAt(String member) {
        observer.ranAt(member);
    }

    @Override
    public void processEnded(EndedProcess process) {
        observer.processEnded(process);
        next.processEnded(process);
    }

    @Override
    public Optional<String> runEnded(EndedRun run, Context until) {
        observer.runEnded(run);
        return next.runEnded(run, until);
    }
}
