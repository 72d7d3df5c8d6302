package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIII_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;

/**
 * P5: an interrupt meant for one attempt does not reach the task's next attempt, and an interrupt meant for the next attempt is not lost.
 */
public final class NextAttemptStress {

    private NextAttemptStress() {}

    /** P5: if an attempt is cancelled just as it finishes, the cancellation completes before the next attempt starts. */
    @JCStressTest
    @Outcome(id = "false, false, false", expect = ACCEPTABLE, desc = "the next attempt is not affected")
    @Outcome(expect = FORBIDDEN, desc = "the next attempt is interrupted or cancelled, or has another task")
    @State
    public static class CancelAgainstTheNextAttempt extends AttemptState {
        @Actor
        public void worker(ZZZ_Result r) {
            beginTask();
            worker.beginNextAttempt(true);
            boolean atOnce = Thread.currentThread().isInterrupted() || worker.isCancelled();
            awaitCancel();
            r.r1 = atOnce || Thread.interrupted();
            r.r2 = worker.isCancelled() || worker.index() != 0;
            r.r3 = worker.end();
        }

        @Actor
        public void canceller() {
            cancel();
        }
    }

    /** P5: cancelling the currently running attempt affects only that attempt. */
    @JCStressTest
    @Outcome(id = "[01], 0, 0, 0", expect = ACCEPTABLE, desc = "the first attempt was cancelled, or none")
    @Outcome(id = "2, 1, 1, 0", expect = ACCEPTABLE, desc = "the second attempt was cancelled")
    @Outcome(expect = FORBIDDEN, desc = "the wrong attempt was cancelled, or the interrupt was lost or outlasts the task")
    @State
    public static class CancelOfWhicheverAttemptRuns extends AttemptState {
        @Actor
        public void worker(IIII_Result r) {
            beginTask();
            worker.beginNextAttempt(true);
            awaitCancel();
            r.r2 = Thread.interrupted() ? 1 : 0;
            r.r3 = worker.end() ? 1 : 0;
            r.r4 = Thread.interrupted() ? 1 : 0;
        }

        @Actor
        public void canceller(IIII_Result r) {
            awaitTask();
            long meant = worker.epoch();
            r.r1 = worker.cancel(meant, true, 0) ? (int) (meant - epoch) + 1 : 0;
            cancelled = true;
        }
    }

    /** P5: if an attempt swallows its interrupt and is interrupted again, the second interrupt does not reach the next attempt. */
    @JCStressTest
    @Outcome(id = "false, false, false", expect = ACCEPTABLE, desc = "the next attempt is not affected")
    @Outcome(expect = FORBIDDEN, desc = "the next attempt is interrupted")
    @State
    public static class SecondInterruptAgainstTheNextAttempt extends AttemptState {
        @Actor
        public void worker(ZZZ_Result r) {
            beginAndSwallow();
            worker.beginNextAttempt(true);
            r.r1 = Thread.currentThread().isInterrupted();
            awaitCancel();
            r.r2 = Thread.interrupted();
            r.r3 = worker.end();
        }

        @Actor
        public void enforcer() {
            interruptAgain();
        }
    }

    /** A worker with a single task, because batched tasks are not retried. */
    abstract static class AttemptState extends InterruptStress.InterruptState {
        AttemptState() {
            super(1);
        }
    }
}
