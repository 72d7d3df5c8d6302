package dev.braid.cli.view;

import dev.braid.Context;
import dev.braid.FanOut;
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
     */
    public RecordingTrace(Trace next, List<RunView> views, Supplier<TaskTotal> total) {
        this.next = next;
        this.observer = new JobObserver(new Recorder(INTERVAL, views), total);
    }

    @Override
    public boolean isEnabled() {
        return true;
    }

    @Override
    public FanOut observe(FanOut policy, String timeoutReason) {
        return next.observe(policy.withName(NAME), timeoutReason).withObserver(observer);
    }

    @Override
    public Map<String, String> childVariables() {
        observer.processStarting();
        return next.childVariables();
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
