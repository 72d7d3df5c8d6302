package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;

/**
 * Checks that each task in a batch runs exactly once, and that no task stays reserved. A task runs either on the worker that claimed the
 * batch or on a thief, which is a worker that steals tasks.
 *
 * <p>Each result consists of three counts. The first is the number of lost tasks. The second is the sum of extra executions and tasks that
 * are still reserved. The third is the number of stolen tasks.
 */
public final class BatchStress {

    // Start at a nonzero index, so that an index computed from uninitialized fields cannot be correct by accident.
    private static final int FIRST = 5;
    private static final int COUNT = 6;
    private static final int END = FIRST + COUNT;

    private BatchStress() {}

    /** No task is lost or run twice when a thief steals from a worker that is advancing to its next task. */
    @JCStressTest
    @Outcome(id = "0, 0, .*", expect = ACCEPTABLE, desc = "each task ran once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, ran twice, or is still reserved")
    @State
    public static class StealAgainstAdvance extends StealState {
        public StealAgainstAdvance() {
            claim(FIRST, COUNT);
        }

        @Actor
        public void worker() {
            workers.runAll(worker);
        }

        @Actor
        public void thief() {
            stealAndRun();
        }

        @Arbiter
        public void arbiter(III_Result r) {
            verdict(r);
        }
    }

    /** No task is lost or run twice when a thief steals from a worker that is between two tasks. */
    @JCStressTest
    @Outcome(id = "0, 0, .*", expect = ACCEPTABLE, desc = "each task ran once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, ran twice, or is still reserved")
    @State
    public static class StealAgainstResume extends StealState {
        public StealAgainstResume() {
            claim(FIRST, COUNT);
        }

        @Actor
        public void worker() {
            workers.run(worker);
            worker.end();
            workers.runRemaining(worker);
        }

        @Actor
        public void thief() {
            stealAndRun();
        }

        @Arbiter
        public void arbiter(III_Result r) {
            verdict(r);
        }
    }

    /** A thief that steals while a batch is being assigned gets tasks from that batch, with the correct indices. */
    @JCStressTest
    @Outcome(id = "0, 0, .*", expect = ACCEPTABLE, desc = "each task ran once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, ran twice, or is still reserved")
    @State
    public static class StealAgainstAssign extends StealState {
        private static final int BORDER = FIRST + COUNT / 2;

        /**
         * Runs two batches, starting with the higher indices. A thief that mixes up the state of the two batches then computes wrong
         * indices.
         */
        @Actor
        public void worker() {
            claim(BORDER, END - BORDER);
            workers.runAll(worker);
            claim(FIRST, BORDER - FIRST);
            workers.runAll(worker);
        }

        @Actor
        public void thief() {
            stealAndRun();
        }

        @Arbiter
        public void arbiter(III_Result r) {
            verdict(r);
        }
    }

    /** No task is lost or run twice when two thieves steal from a worker and from each other. */
    @JCStressTest
    @Outcome(id = "0, 0, .*", expect = ACCEPTABLE, desc = "each task ran once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, ran twice, or is still reserved")
    @State
    public static class TwoThieves extends StealState {
        private final Worker other = CrewFixture.newWorkerInCrewOf(worker);
        private final TaskRunCounts others = new TaskRunCounts();

        public TwoThieves() {
            claim(FIRST, COUNT);
        }

        @Actor
        public void thief() {
            stealAndRun(thief, thieves, worker, other);
        }

        @Actor
        public void other() {
            stealAndRun(other, others, worker, thief);
        }

        @Arbiter
        public void arbiter(III_Result r) {
            workers.runAll(worker);
            verdict(r, workers, thieves, others);
        }
    }

    /**
     * Cancelling a worker's current task while a thief steals from that worker does not lose or duplicate the remaining tasks in the batch.
     */
    @JCStressTest
    @Outcome(id = "0, 0, .*", expect = ACCEPTABLE, desc = "each task ran once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, ran twice, or is still reserved")
    @State
    public static class StealAgainstCancel extends StealState {
        public StealAgainstCancel() {
            CrewFixture.attach(worker, new SlowToInterrupt());
            claim(FIRST, COUNT);
        }

        @Actor
        public void canceller() {
            worker.cancel(worker.epoch(), true, 0);
        }

        @Actor
        public void thief() {
            stealAndRun();
        }

        @Arbiter
        public void arbiter(III_Result r) {
            workers.runAll(worker);
            verdict(r);
        }
    }

    /** Cancelling a worker while a batch is being assigned cancels the batch's first task and keeps the other tasks. */
    @JCStressTest
    @Outcome(id = "0, 0, 5", expect = ACCEPTABLE, desc = "the first task was cancelled, and all others remain")
    @Outcome(expect = FORBIDDEN, desc = "the cancel was lost or is not complete, or tasks were lost")
    @State
    public static class CancelAgainstAssign extends StealState {
        public CancelAgainstAssign() {
            CrewFixture.attach(worker, new SlowToInterrupt());
            worker.begin();
            reserve(COUNT);
        }

        @Actor
        public void worker() {
            worker.assign(FIRST, COUNT);
        }

        @Actor
        public void canceller() {
            worker.cancel(worker.epoch(), true, 0);
        }

        @Arbiter
        public void arbiter(III_Result r) {
            r.r1 = worker.isRunningCancelled(worker.epoch()) ? 0 : 1;
            stealAndRun();
            r.r2 = TaskRunCounts.surplus(FIRST + 1, END, thieves) + stillReserved();
            r.r3 = thieves.count();
        }
    }

    abstract static class StealState {
        private static final int TRIES = 32;

        final Worker worker = CrewFixture.worker();
        final Worker thief = CrewFixture.newWorkerInCrewOf(worker);
        final TaskRunCounts workers = new TaskRunCounts();
        final TaskRunCounts thieves = new TaskRunCounts();

        /** Assigns a batch to the worker and reserves every task in the batch except the first, as a real claim does. */
        void claim(int first, int count) {
            worker.begin();
            reserve(count);
            worker.assign(first, count);
        }

        void reserve(int count) {
            crew().claimer().reserve(count - 1);
        }

        /**
         * Returns the number of tasks still counted as reserved. If this is nonzero after all tasks have started, the crew would keep
         * starting threads forever.
         */
        int stillReserved() {
            return crew().claimer().reserved();
        }

        private Crew crew() {
            return worker.claimer().crew;
        }

        void stealAndRun() {
            stealAndRun(thief, thieves, worker);
        }

        static void stealAndRun(Worker thief, TaskRunCounts runs, Worker... victims) {
            thief.begin();
            for (int tries = 0; tries < TRIES; tries++) {
                for (Worker victim : victims) {
                    if (thief.stealFrom(victim)) {
                        runs.runAll(thief);
                        thief.begin();
                    }
                }
            }
            thief.end();
        }

        void verdict(III_Result r) {
            verdict(r, workers, thieves);
        }

        void verdict(III_Result r, TaskRunCounts... all) {
            r.r1 = TaskRunCounts.lost(FIRST, END, all);
            r.r2 = TaskRunCounts.surplus(FIRST, END, all) + stillReserved();
            for (int thief = 1; thief < all.length; thief++) {
                r.r3 += all[thief].count();
            }
        }
    }

    /** A thread with a slow {@code interrupt()}, which widens the race window between the cancelling thread's two writes. */
    private static final class SlowToInterrupt extends Thread {
        @Override
        public void interrupt() {
            for (int i = 0; i < 10; i++) {
                Thread.onSpinWait();
            }
        }
    }
}
