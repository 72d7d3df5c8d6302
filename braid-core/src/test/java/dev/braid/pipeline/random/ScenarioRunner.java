package dev.braid.pipeline.random;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.random.Graph.ResourceUse;
import dev.braid.pipeline.random.Graph.Stage;
import dev.braid.pipeline.random.Scenario.Cancellation;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a scenario in virtual time, and checks it against the guarantees and the {@link ReferenceModel}. */
final class ScenarioRunner {

    /** A scenario that is still running after this many steps is considered livelocked. */
    private static final long MAX_STEPS = 1_000_000;

    private static final Duration LONG_AFTER = Duration.ofHours(1);

    private final Scenario scenario;
    private final VirtualTimeHost host;
    private final RunMonitor monitor;
    private final SinkRunner sink;
    private @Nullable Throwable thrown;
    private boolean cancelled;
    private boolean returned;

    private ScenarioRunner(Scenario scenario) {
        this.scenario = scenario;
        this.host = new VirtualTimeHost(scenario.schedule());
        this.monitor = new RunMonitor(host);
        this.sink = new SinkRunner(host, monitor, scenario.sink());
    }

    /** Runs a scenario and returns the violations found. */
    static List<String> violations(Scenario scenario) {
        ScenarioRunner runner = new ScenarioRunner(scenario);
        runner.run();
        return runner.monitor.violations();
    }

    private void run() {
        boolean[] ended = new boolean[1];
        Thread caller = host.caller(() -> {
            runSink();
            ended[0] = true;
        });
        boolean atRest = host.run(caller, MAX_STEPS);
        if (!atRest || !ended[0]) {
            monitor.addViolation((atRest ? "P4 it hangs" : "P4 it does not come to rest")
                    + (returned ? " after the sink has returned" : "") + "\n" + host.stacks());
            return;
        }
        if (!host.liveThreads().isEmpty()) {
            monitor.addViolation("P1 threads are left: " + host.liveThreads());
        }
        if (host.pendingTimers() != 0) {
            monitor.addViolation("P1 timers are left: " + host.pendingTimers());
        }
        host.uncaught().forEach(escaped -> monitor.addViolation("thrown where nobody can catch it: " + escaped));
        checkLimits(scenario.graph().stages(), 1);
        checkResult();
        checkRequests();
    }

    private void runSink() {
        Cancellation cancellation = scenario.cancellation();
        CancellableContext parent = Context.current().withCancel();
        Thread caller = Thread.currentThread();
        if (cancellation.by() == Cancellation.By.PARENT || cancellation.by() == Cancellation.By.INTERRUPT) {
            host.threads("outside").newThread(() -> {
                host.sleepUninterruptibly(Duration.ofMillis(cancellation.atMillis()));
                if (!returned && cancellation.by() == Cancellation.By.PARENT) {
                    parent.cancel();
                } else if (!returned) {
                    monitor.interruptCaller(caller);
                }
            }).start();
        }
        FanOut policy = cancellation.by() == Cancellation.By.DEADLINE
                ? FanOut.unlimited().withTimeout(Duration.ofMillis(Math.max(1, cancellation.atMillis())))
                : FanOut.unlimited();
        try {
            Pipeline<Element> pipeline = new PipelineBuilder(host, monitor).pipeline(scenario.graph()).under(policy);
            parent.run(() -> sink.run(pipeline));
        } catch (Throwable t) {
            thrown = t;
        }
        returned = true;
        cancelled = cancellation.by() != Cancellation.By.NOBODY && host.time() >= Duration.ofMillis(cancellation.atMillis()).toNanos();
        if (ownsAllTimers() && host.pendingTimers() != 0) {
            monitor.addViolation("P1 timers are left when the sink has returned: " + host.pendingTimers());
        }
        if (Thread.interrupted() && cancellation.by() != Cancellation.By.INTERRUPT) {
            monitor.addViolation("P5 the caller is interrupted, by nobody");
        }
        if (sink.hasCancelled()) {
            host.sleepUninterruptibly(LONG_AFTER); // a publisher's run finishes asynchronously after its subscription is cancelled
        }
        monitor.onSinkReturned();
        host.sleepUninterruptibly(LONG_AFTER); // any function that starts from now on is a violation
    }

    /** Returns whether all timers belong to the pipeline, in which case none may remain after the sink has returned. */
    private boolean ownsAllTimers() {
        Cancellation.By by = scenario.cancellation().by();
        return (by == Cancellation.By.NOBODY || by == Cancellation.By.DEADLINE)
                && !sink.hasCancelled()
                && scenario.sink().form() != Scenario.Sink.Form.INTO
                && scenario.sink().form() != Scenario.Sink.Form.PUBLISHER // a publisher's run outlives its terminal signal
                && !scenario.graph().toString().contains(Graph.Source.Kind.CHANNEL.name());
    }

    // Comparison with the reference model

    private void checkLimits(List<Stage> stages, int times) {
        for (Stage stage : stages) {
            switch (stage) {
                case Stage.Parallel parallel when parallel.limit() > 0 ->
                    monitor.checkLimit(parallel.fn(), times * parallel.limit());
                case Stage.Join join -> checkLimits(join.other().stages(), times);
                case Stage.Split split -> {
                    checkLimits(split.first(), times);
                    checkLimits(split.second(), times);
                }
                case Stage.UniformBranches branches -> checkLimits(branches.branch(), times * branches.n());
                default -> {}
            }
        }
    }

    private void checkResult() {
        String tag = RunMonitor.tag(thrown);
        if (tag != null && isCloseFailure(tag)) {
            return;
        }
        String by = switch (scenario.cancellation().by()) {
            case NOBODY -> "";
            case DEADLINE -> "deadline";
            case PARENT -> "cancelled";
            case INTERRUPT -> "interrupted";
        };
        // A close failure can occur whenever a part of the pipeline finishes, so the output is then unpredictable.
        boolean isCloseFailing = scenario.graph().toString().contains(ResourceUse.FAILS_TO_CLOSE.name());
        Flow flow = isCloseFailing ? Flow.UNKNOWN : sink.expected(ReferenceModel.of(scenario.graph(), false));
        if (!flow.known() && tag != null
                && !tag.matches("(m:)*(f|open|source)\\d+.*|(m:)*timeout|stuck") && !(cancelled && tag.equals(by))) {
            monitor.addViolation("the run throws " + thrown);
        }
        if (cancelled && tag != null && !tag.equals(by) && flow.known() && !flow.failures().contains(tag)) {
            monitor.addViolation("the run is cancelled, and throws " + thrown);
        }
        Flow comparable = thrown != null && !sink.showsElementsBeforeFailure() && flow.known()
                ? flow.withAmounts(flow.beforeEnd(), flow.beforeFailure().atMost(Flow.Amount.PREFIX), flow.failures())
                : flow;
        if (!(thrown == null && sink.isCountedOnly())) {
            comparable.findMismatch(sink.received(), tag, cancelled)
                    .ifPresent(fault -> monitor.addViolation(fault + (thrown == null ? "" : "; thrown: " + thrown)));
        }
        sink.fault(flow, thrown).ifPresent(monitor::addViolation);
    }

    /**
     * Returns whether the tag denotes a failure to close a resource. Such a failure can occur at any time, because each part of a pipeline
     * is closed as soon as it finishes.
     */
    private static boolean isCloseFailure(String tag) {
        return tag.matches("(m:)*close.*");
    }

    /** Checks that the source is asked only for the elements that the result needs, plus any that the stages prefetch. */
    private void checkRequests() {
        Graph graph = scenario.graph();
        Graph.Source source = graph.source();
        boolean isCounted = source.kind() == Graph.Source.Kind.ITERATOR || source.kind() == Graph.Source.Kind.UNFOLD;
        int prefetched = countPrefetched(graph.stages());
        boolean isReadAhead = switch (scenario.sink().form()) {
            case STREAM, PUBLISHER, REDUCE_PARALLEL -> true;
            default -> false;
        };
        if (!isCounted || isReadAhead || prefetched < 0 || scenario.cancellation().by() != Cancellation.By.NOBODY
                || (source.resourceUse() != ResourceUse.NO_RESOURCE && source.resourceUse() != ResourceUse.CLOSES)
                || thrown instanceof Error) {
            return;
        }
        int end = source.failsAt() < 0 ? source.values().size() : source.failsAt();
        int needed = 0;
        while (needed <= end && isNeeded(graph, needed)) {
            needed++;
        }
        int asked = monitor.requests();
        if (asked > needed + prefetched || (prefetched == 0 && asked != needed)) {
            monitor.addViolation("P8 the source is asked " + asked + " times; the answer needs " + needed + ", stages prefetch " + prefetched);
        }
    }

    /** Returns whether the result depends on reading position {@code i} of the source. That position may be past the last element. */
    private boolean isNeeded(Graph graph, int i) {
        Graph.Source source = graph.source();
        Graph cut = new Graph(new Graph.Source(source.kind(), source.values(), i, source.fn(), source.resourceUse()), graph.stages());
        return sink.expected(ReferenceModel.of(cut, false)).failures().stream().anyMatch(failure -> failure.endsWith(source.tag()));
    }

    /** Returns how many elements the stages may prefetch; -1 if that is not known. */
    private static int countPrefetched(List<Stage> stages) {
        int prefetched = 0;
        boolean oneToOne = true;
        for (Stage stage : stages) {
            switch (stage) {
                case Stage.Each each -> {
                    if (each.form() == Stage.Each.Form.WEIGHT_BATCH) {
                        return -1;
                    }
                    oneToOne &= each.form() == Stage.Each.Form.MAP || each.form() == Stage.Each.Form.PEEK;
                }
                case Stage.FailureStage failed -> oneToOne &= failed.form() != Stage.FailureStage.Form.DROP_FAILED;
                case Stage.CountStage counting -> {
                    switch (counting.form()) {
                        case TAKE, DROP, DISTINCT, SLIDING -> oneToOne = false;
                        case BUFFER -> prefetched += counting.n() + 1;
                        default -> {
                            return -1;
                        }
                    }
                    if (counting.form() == Stage.CountStage.Form.BUFFER && !oneToOne) {
                        return -1;
                    }
                }
                case Stage.Parallel parallel -> {
                    if (parallel.limit() == 0 || !oneToOne || parallel.order() != Stage.Parallel.Order.INPUT) {
                        return -1;
                    }
                    prefetched += parallel.limit() + (parallel.window() == 0 ? 2 * parallel.limit() : parallel.window());
                }
                default -> {
                    return -1;
                }
            }
        }
        return prefetched;
    }

    /** Runs a scenario under up to {@code schedules} different schedules, and returns the violations from the first run that fails. */
    static List<String> runOnSchedules(Scenario scenario, int schedules) {
        List<String> violations = new ArrayList<>(violations(scenario));
        for (int i = 1; i < schedules && violations.isEmpty(); i++) {
            violations.addAll(violations(scenario.onSchedule(scenario.schedule() + i)));
        }
        return violations;
    }
}
