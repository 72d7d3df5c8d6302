package dev.braid.property;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.property.Completions.Completion;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Observes one call, if the tree specifies an observer for that call, and checks each callback against the recorded events. */
final class CheckingObserver implements Observer {

    private static final Duration GRACE = Duration.ofSeconds(5);

    /** The maximum delay between the recorded and the actual cancellation of a task. */
    private static final Duration SLACK = Duration.ofSeconds(1);

    private final VirtualTimeHost host;
    private final Call call;
    private final ObserverKind observerKind;
    private final Set<Long> started = new HashSet<>();
    private final Set<Long> ended = new HashSet<>();
    private final List<Long> stuck = new ArrayList<>();
    private final List<Throwable> causes = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private @Nullable Summary summary;

    CheckingObserver(VirtualTimeHost host, Call call) {
        this.host = host;
        this.call = call;
        this.observerKind = call.run().policy().observerKind();
    }

    /** Adds this observer to {@code policy}, unless the tree specifies no observer for the call. */
    FanOut addTo(FanOut policy) {
        return observerKind == ObserverKind.NONE ? policy : policy.withObserver(this);
    }

    private void maybeThrow() {
        if (observerKind == ObserverKind.THROWS) {
            throw new IllegalStateException("thrown by an observer");
        }
    }

    @Override
    public void runStarted(Run run) {
        host.mayYield();
        maybeThrow();
    }

    @Override
    public void taskStarted(Task task) {
        call.require(started.add(task.index()), "a start is reported once", task.index());
        Optional<Throwable> failure = call.keyChecks().earlierFailure((int) task.index());
        if (failure.isPresent()) {
            call.taskIsSkipped((int) task.index(), failure.get());
        } else if (call.hasAttemptPolicy()) {
            call.taskStarts((int) task.index());
        }
        maybeThrow();
    }

    @Override
    public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
        call.attempts((int) task.index()).retried(attempt, backOff);
        host.mayYield();
        maybeThrow();
    }

    @Override
    public void taskHedged(Task task, Duration delay) {
        call.attempts((int) task.index()).hedged(delay);
        maybeThrow();
    }

    @Override
    public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
        call.require(ended.add(task.index()), "an end is reported once", task.index());
        if (call.isSkipped((int) task.index())) {
            call.skipEnds((int) task.index(), outcome);
        } else if (call.hasAttemptPolicy()) {
            call.taskEnds((int) task.index(), outcome);
        }
        Completion end = call.completions().all().stream()
                .filter(one -> one.task() == task.index())
                .findFirst()
                .orElseThrow();
        call.require(
                switch (outcome) {
                    case Outcome.Success<?> success -> end.thrown() == null;
                    case Outcome.Failure<?>(Throwable failure, _) -> ResultChecks.matches(end, failure)
                            && !call.sawCancel(end.task());
                    case Outcome.Cancelled<?> cancelled -> call.mayBeCancelled()
                            && dev.braid.property.Attempt.standsFor(end.thrown(), cancelled.thrown().orElseThrow());
                },
                "P6 an outcome reports how its task ended", task.index(), outcome);
        switch (outcome) {
            case Outcome.Success<?> success -> {}
            case Outcome.Failure<?>(Throwable failure, _) -> failures.add(failure);
            case Outcome.Cancelled<?> cancelled -> causes.add(cancelled.cause());
        }
        host.mayYield();
        maybeThrow();
    }

    @Override
    public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
        stuck.add(task.index());
        long reports = stuck.stream().filter(index -> index == task.index()).count();
        int maxReports = call.hasAttemptPolicy() ? call.attempts((int) task.index()).maxStuckReports() : 1;
        call.require(reports <= maxReports, "P5 a stuck task is reported once, or once for each attempt", task.index(), reports);
        call.require(late.compareTo(GRACE) >= 0, "P5 a task is stuck only after the grace period", late);
        maybeThrow();
    }

    @Override
    public void runEnded(Run run, Summary summary) {
        this.summary = summary;
        maybeThrow();
    }

    /** Checks that the observer has received every expected callback. Called after the call has returned or thrown {@code thrown}. */
    void check(@Nullable Throwable thrown) {
        if (observerKind == ObserverKind.NONE) {
            return;
        }
        Summary reported = summary;
        if (reported == null) {
            call.require(started.isEmpty(), "the end of a run is reported");
            return;
        }
        call.require(started.size() == call.startedTasks() && ended.equals(started), "every start and end is reported", started, ended);
        call.require(
                reported.succeeded() + reported.failed() + reported.cancelled() == call.startedTasks(),
                "each task has one outcome", reported);
        call.require( // a drain and a later cancellation have different causes
                causes.stream().allMatch(cause -> cause == reported.cause().orElse(null)) || call.drain().isPossible(),
                "P2 the cause of each cancelled task is the cause that ended the run", causes, reported);
        if (thrown != null) {
            call.require(
                    failures.stream().allMatch(failure -> ResultChecks.isReported(thrown, failure)),
                    "P2 no failure is lost", thrown, failures);
        }
    }

    /** Checks that every stuck task was reported. Call this only after the whole tree has finished, because reports are asynchronous. */
    void checkStuck() {
        if (observerKind == ObserverKind.NONE) {
            return;
        }
        for (Completion end : call.completions().all()) {
            if (end.task() >= 0) {
                long late = end.at() - call.notifiedAt(end.task());
                call.require(
                        late < GRACE.plus(SLACK).toNanos() || stuck.contains((long) end.task()),
                        "P5 a stuck task is reported", end.task(), late);
            }
        }
    }
}
