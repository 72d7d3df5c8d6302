package dev.braid.internal.run;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.verification.support.Rendezvous;
import dev.braid.verification.support.StacklessException;
import dev.braid.verification.support.ThreadlessRun;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** P2: checks which of several concurrent failures is thrown, and which are added as suppressed exceptions. */
public final class FirstFailureStress {

    private FirstFailureStress() {}

    /**
     * P2: when two tasks throw at once, one exception is thrown with the other suppressed, even if the second task had already been
     * cancelled.
     */
    @JCStressTest
    @Outcome(id = "1, 2, [12]", expect = ACCEPTABLE, desc = "one was thrown, and both were reported")
    @Outcome(id = "1, 1, 1", expect = ACCEPTABLE, desc = "one was thrown, and the other task never ran")
    @Outcome(expect = FORBIDDEN, desc = "a failure was lost, or reported twice")
    @State
    public static class EveryFailureIsReported {
        private final Rendezvous meeting = new Rendezvous();
        private final List<StacklessException> failures = List.of(new StacklessException("0"), new StacklessException("1"));
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2),
                ThreadlessRun.list(2),
                task -> {
                    meeting.meet();
                    throw failures.get(task);
                },
                ListFanIn.of(OptionalLong.empty()));

        @Actor
        public void thread() {
            run.host.runThread();
        }

        @Actor
        public void other() {
            run.host.runThread();
        }

        @Arbiter
        public void arbiter(III_Result r) {
            run.host.runAllThreads();
            Throwable thrown = run.thrown();
            List<Throwable> suppressed = thrown == null ? List.of() : Arrays.asList(thrown.getSuppressed());
            r.r1 = failures.contains(thrown) ? 1 : 0;
            r.r2 = r.r1 + (int) failures.stream().filter(suppressed::contains).count();
            r.r3 = (int) run.actual.progress().counts().failed();
        }
    }

    /** P2: a failure is recorded before the other tasks are interrupted, so exceptions from those tasks cannot mask the failure. */
    @JCStressTest
    @Outcome(id = "true, true, true", expect = ACCEPTABLE, desc = "interrupted, and the failure was recorded")
    @Outcome(id = "false, false, true", expect = ACCEPTABLE, desc = "the other task ended before, or never ran")
    @Outcome(expect = FORBIDDEN, desc = "the failure was not recorded yet, or the interrupted task's exception was thrown")
    @State
    public static class FailureIsRecordedBeforeInterrupts {
        private static final int SPINS = 500;

        private final Rendezvous meeting = new Rendezvous();
        private final StacklessException failure = new StacklessException("first");
        private boolean interrupted;
        private boolean recorded;
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2),
                ThreadlessRun.list(2),
                task -> {
                    meeting.meet();
                    if (task == 0) {
                        throw failure;
                    }
                    awaitInterrupt();
                    return task;
                },
                ListFanIn.of(OptionalLong.empty()));

        private void awaitInterrupt() throws InterruptedException {
            for (int spins = 0; spins < SPINS; spins++) {
                if (Thread.interrupted()) {
                    interrupted = true;
                    recorded = cause() != null;
                    throw new InterruptedException();
                }
                Thread.onSpinWait();
            }
        }

        private @Nullable Throwable cause() {
            return run.actual.context().ownCause();
        }

        @Actor
        public void thread() {
            run.host.runThread();
        }

        @Actor
        public void other() {
            run.host.runThread();
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            run.host.runAllThreads();
            Throwable thrown = run.thrown();
            r.r1 = interrupted;
            r.r2 = recorded;
            r.r3 = thrown == failure
                    && Arrays.stream(thrown.getSuppressed()).noneMatch(InterruptedException.class::isInstance);
        }
    }

    /**
     * P2: if a task fails just as the run is cancelled, the run throws either that failure or a cancellation exception. In the latter case,
     * the failure is attached as a suppressed exception.
     */
    @JCStressTest
    @Outcome(id = {"true, true", "false, true"}, expect = ACCEPTABLE, desc = "the failure was thrown or suppressed")
    @Outcome(expect = FORBIDDEN, desc = "the failure was lost, or the loser was thrown")
    @State
    public static class FailureAgainstCancel {
        private final Throwable failure = new StacklessException("failure");
        private final Throwable reason = new StacklessException("reason");
        private final ThreadlessRun<List<Integer>> run =
                new ThreadlessRun<>(FanOut.limit(2), ThreadlessRun.list(2), task -> task, ListFanIn.of(OptionalLong.empty()));
        private boolean cancelled;

        @Actor
        public void failing() {
            run.actual.termination().fail(failure);
        }

        @Actor
        public void canceller() {
            cancelled = run.actual.context().cancel(reason);
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            Throwable thrown = run.thrown();
            r.r1 = cancelled;
            r.r2 = cancelled
                    ? thrown instanceof CancelledException
                            && thrown.getCause() == reason
                            && Arrays.asList(thrown.getSuppressed()).contains(failure)
                    : thrown == failure;
        }
    }
}
