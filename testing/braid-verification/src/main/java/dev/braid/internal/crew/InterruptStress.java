package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIII_Result;
import org.openjdk.jcstress.infra.results.ZZZZ_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * P5: an interrupt reaches only the intended task, and does not outlast that task.
 *
 * <p>The race between a canceller and a finishing task spans only a few instructions, so no other test covers that race.
 */
public final class InterruptStress {

    private InterruptStress() {}

    /**
     * P5: the worker and the cancelling thread agree on whether the task was cancelled, and no interrupt arrives after the task has
     * finished.
     */
    @JCStressTest
    @Outcome(id = {"false, false, false", "true, true, false"}, expect = ACCEPTABLE, desc = "both agree, and the interrupt flag is clear")
    @Outcome(expect = FORBIDDEN, desc = "they disagree, or an interrupt outlasts its task")
    @State
    public static class CancelAgainstEnd extends InterruptState {
        @Actor
        public void worker(ZZZ_Result r) {
            beginTask();
            r.r1 = worker.end();
            r.r3 = isInterruptedAfterCancel();
        }

        @Actor
        public void canceller(ZZZ_Result r) {
            r.r2 = cancel();
        }
    }

    /** P5: cancelling the currently running task does not affect the next task. */
    @JCStressTest
    @Outcome(id = "0, 0, 0, 0", expect = ACCEPTABLE, desc = "no task ran, so none was cancelled")
    @Outcome(id = "1, 0, 1, 0", expect = ACCEPTABLE, desc = "the first task was cancelled")
    @Outcome(id = "0, 1, 2, 0", expect = ACCEPTABLE, desc = "the second task was cancelled")
    @Outcome(expect = FORBIDDEN, desc = "the wrong task was cancelled or interrupted")
    @State
    public static class CancelAgainstTheNextTask extends InterruptState {
        @Actor
        public void worker(IIII_Result r) {
            beginTask();
            r.r1 = worker.end() ? 1 : 0;
            worker.beginNextOfBatch();
            boolean interrupted = Thread.currentThread().isInterrupted();
            r.r2 = worker.end() ? 1 : 0;
            r.r4 = isInterruptedAfterCancel() || (interrupted && r.r2 == 0) ? 1 : 0;
        }

        @Actor
        public void canceller(IIII_Result r) {
            awaitTask();
            long meant = worker.epoch();
            r.r3 = worker.cancel(meant, true, 0) ? (int) (meant - epoch) + 1 : 0;
            cancelled = true;
        }
    }

    /** P5: the next task in a batch either does not start, or starts without receiving the interrupt meant for the previous task. */
    @JCStressTest
    @Outcome(id = "true, false, false, false", expect = ACCEPTABLE, desc = "the next task has begun, and the cancel came too late")
    @Outcome(id = "false, true, true, false", expect = ACCEPTABLE, desc = "the task was cancelled, and the next has not begun")
    @Outcome(expect = FORBIDDEN, desc = "they disagree, or the next task is interrupted")
    @State
    public static class CancelAgainstAdvance extends InterruptState {
        @Actor
        public void worker(ZZZZ_Result r) {
            beginTask();
            r.r1 = worker.advance();
            r.r2 = !r.r1 && worker.end();
            r.r4 = isInterruptedAfterCancel();
        }

        @Actor
        public void canceller(ZZZZ_Result r) {
            r.r3 = cancel();
        }
    }

    /** P5: an interrupt sent before, during or after a shielded block is delivered exactly once, outside the block. */
    @JCStressTest
    @Outcome(id = "true, true, false", expect = ACCEPTABLE, desc = "one cancel, one interrupt")
    @Outcome(expect = FORBIDDEN, desc = "the interrupt was lost, came twice, or outlasts its task")
    @State
    public static class CancelAroundShield extends InterruptState {
        @Actor
        public void worker(ZZZ_Result r) {
            beginTask();
            worker.shield(true);
            worker.unshield(true);
            awaitCancel();
            r.r2 = Thread.interrupted();
            r.r3 = Thread.interrupted() || worker.end() != r.r2 || Thread.interrupted();
        }

        @Actor
        public void canceller(ZZZ_Result r) {
            r.r1 = cancel();
        }
    }

    /** P5: an interrupt sent during a shielded block is deferred until the block exits. */
    @JCStressTest
    @Outcome(id = "true, false, true, true", expect = ACCEPTABLE, desc = "delivered at the end of the shield")
    @Outcome(expect = FORBIDDEN, desc = "the interrupt reached the shielded block, or was lost")
    @State
    public static class CancelInsideShield extends InterruptState {
        @Actor
        public void worker(ZZZZ_Result r) {
            beginTask();
            worker.shield(true);
            awaitCancel();
            r.r2 = Thread.currentThread().isInterrupted();
            worker.unshield(true);
            r.r3 = Thread.interrupted();
            r.r4 = worker.end();
        }

        @Actor
        public void canceller(ZZZZ_Result r) {
            r.r1 = cancel();
        }
    }

    /** P5: if a task swallows its interrupt and is interrupted again, the second interrupt does not outlast the task. */
    @JCStressTest
    @Outcome(id = "true, false", expect = ACCEPTABLE, desc = "cancelled, and the interrupt flag is clear")
    @Outcome(expect = FORBIDDEN, desc = "the interrupt outlasts its task")
    @State
    public static class SecondInterruptAgainstEnd extends InterruptState {
        @Actor
        public void worker(ZZ_Result r) {
            beginAndSwallow();
            r.r1 = worker.end();
            r.r2 = isInterruptedAfterCancel();
        }

        @Actor
        public void enforcer() {
            interruptAgain();
        }
    }

    /**
     * P5: a repeated interrupt does not reach a shielded block either. The first interrupt, which the task has already consumed, is not
     * redelivered.
     */
    @JCStressTest
    @Outcome(id = "false, true", expect = ACCEPTABLE, desc = "the second interrupt came before the shield, and is delivered at its end")
    @Outcome(id = "false, false", expect = ACCEPTABLE, desc = "no second interrupt, because the task was shielded")
    @Outcome(expect = FORBIDDEN, desc = "an interrupt reached the shielded block")
    @State
    public static class SecondInterruptAgainstShield extends InterruptState {
        @Actor
        public void worker(ZZ_Result r) {
            beginAndSwallow();
            worker.shield(true);
            awaitCancel();
            r.r1 = Thread.currentThread().isInterrupted();
            worker.unshield(true);
            r.r2 = Thread.interrupted();
            worker.end();
        }

        @Actor
        public void enforcer() {
            interruptAgain();
        }
    }

    /** A worker that runs in one actor while another actor cancels the worker's first task. */
    abstract static class InterruptState {
        private static int turn; // varies how long the task spins; written by the task's thread

        final Worker worker = CrewFixture.worker();
        final long epoch = worker.epoch();

        private volatile boolean begun; // set by the worker's thread to signal that the canceller may start

        /** Set by the cancelling actor to signal that no further interrupt can arrive. */
        volatile boolean cancelled;

        /** The number of tasks in the worker's batch. */
        private final int tasks;

        InterruptState() {
            this(2);
        }

        InterruptState(int tasks) {
            this.tasks = tasks;
        }

        /** Starts a batch and spins for a varying time, so that cancellation arrives at different points. */
        void beginTask() {
            begin();
            begun = true;
            work();
        }

        void beginAndSwallow() {
            begin();
            worker.cancel(epoch, true, 0);
            Thread.interrupted();
            begun = true;
            work();
        }

        private static void work() {
            for (int i = turn++ & 15; i > 0; i--) {
                Thread.onSpinWait();
            }
        }

        private void begin() {
            CrewFixture.attach(worker, Thread.currentThread());
            worker.begin();
            worker.assign(0, tasks);
        }

        boolean cancel() {
            awaitTask();
            boolean done = worker.cancel(epoch, true, 0);
            cancelled = true;
            return done;
        }

        void interruptAgain() {
            awaitTask();
            worker.interruptAgain(epoch);
            cancelled = true;
        }

        void awaitTask() {
            for (int spins = 0; !begun; spins++) {
                CrewFixture.pause(spins);
            }
        }

        void awaitCancel() {
            for (int spins = 0; !cancelled; spins++) {
                CrewFixture.pause(spins);
            }
        }

        boolean isInterruptedAfterCancel() {
            awaitCancel();
            return Thread.interrupted();
        }
    }
}
