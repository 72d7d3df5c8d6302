package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.JJ_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** P3: races claiming a task against other claims, and against closing the source. */
public final class ClaimStress {

    private static final int TASKS = 4;

    private ClaimStress() {}

    /** P3: either a claim from a list fails, or the thread that closes the source sees the busy worker and cancels that worker. */
    @JCStressTest
    @Outcome(id = "true, false", expect = FORBIDDEN, desc = "a task was claimed and not cancelled")
    @Outcome(expect = ACCEPTABLE, desc = "the task was not claimed, or was cancelled")
    @State
    public static class ListAgainstCancel extends ClaimState {
        public ListAgainstCancel() {
            super(new ListSource(List.of("task")));
        }

        @Actor
        public void claimer(ZZ_Result r) {
            r.r1 = claim();
        }

        @Actor
        public void canceller(ZZ_Result r) {
            r.r2 = cancel();
        }
    }

    /** P3: either a claim from an iterator fails, or the thread that closes the source sees the busy worker and cancels that worker. */
    @JCStressTest
    @Outcome(id = "true, false", expect = FORBIDDEN, desc = "a task was claimed and not cancelled")
    @Outcome(expect = ACCEPTABLE, desc = "the task was not claimed, or was cancelled")
    @State
    public static class IteratorAgainstCancel extends ClaimState {
        public IteratorAgainstCancel() {
            super(new IteratorSource(List.of("task").iterator()));
        }

        @Actor
        public void claimer(ZZ_Result r) {
            r.r1 = claim();
        }

        @Actor
        public void canceller(ZZ_Result r) {
            r.r2 = cancel();
        }
    }

    /** P3: either claiming a fork fails, or the thread that closes the source sees the busy worker and cancels that worker. */
    @JCStressTest
    @Outcome(id = "true, false", expect = FORBIDDEN, desc = "a task was claimed and not cancelled")
    @Outcome(expect = ACCEPTABLE, desc = "the task was not claimed, or was cancelled")
    @State
    public static class ForkAgainstCancel extends ClaimState {
        public ForkAgainstCancel() {
            super(oneFork());
        }

        private static Source oneFork() {
            ForkSource source = new ForkSource(task -> {});
            source.add("task");
            return source;
        }

        @Actor
        public void claimer(ZZ_Result r) {
            r.r1 = claim();
        }

        @Actor
        public void canceller(ZZ_Result r) {
            r.r2 = cancel();
        }
    }

    /** P3: either claiming a keyed task fails, or the thread that closes the source sees the busy worker and cancels that worker. */
    @JCStressTest
    @Outcome(id = "true, false", expect = FORBIDDEN, desc = "a task was claimed and not cancelled")
    @Outcome(expect = ACCEPTABLE, desc = "the task was not claimed, or was cancelled")
    @State
    public static class KeyedAgainstCancel extends ClaimState {
        public KeyedAgainstCancel() {
            super(new KeyedSource(new ListSource(List.of("task")), task -> task, _ -> 1, 1));
        }

        @Actor
        public void claimer(ZZ_Result r) {
            r.r1 = claim();
        }

        @Actor
        public void canceller(ZZ_Result r) {
            r.r2 = cancel();
        }
    }

    /** Claims and cancels tasks in the same way as a crew. */
    abstract static class ClaimState {
        private final Worker worker = CrewFixture.worker();
        private final Source source;

        ClaimState(Source source) {
            this.source = source;
        }

        boolean claim() {
            worker.begin();
            return CrewFixture.claim(source, worker, 1) == Claim.TASK;
        }

        boolean cancel() {
            source.close();
            return worker.cancel(worker.epoch(), false, 0);
        }
    }

    /** P3: once a list source is closed, its count of claimed tasks is final, because no later claim succeeds. */
    @JCStressTest
    @Outcome(id = "([0-4]), \\1", expect = ACCEPTABLE, desc = "the source counts all claimed tasks")
    @Outcome(expect = FORBIDDEN, desc = "the source's count is wrong")
    @State
    public static class ListCountsItsClaims {
        private final Source source = new ListSource(Arrays.asList(new Object[TASKS]));
        private final Worker worker = CrewFixture.worker();

        @Actor
        public void claimer(JJ_Result r) {
            worker.begin();
            while (CrewFixture.claim(source, worker, 3) == Claim.TASK) {
                r.r1 += worker.claimed();
                while (worker.advance()) {} // drain the batch, because the next claim would otherwise be added to the remaining tasks
                worker.end();
                worker.begin();
            }
        }

        @Actor
        public void closer(JJ_Result r) {
            source.close();
            r.r2 = source.claimed();
        }
    }

    /** P3: two threads that close a list at the same time read the same number of claimed tasks. */
    @JCStressTest
    @Outcome(id = "1, 1", expect = ACCEPTABLE, desc = "both read the one claimed task")
    @Outcome(expect = FORBIDDEN, desc = "one reads a wrong number")
    @State
    public static class ListClosedTwice {
        private final Source source = new ListSource(Arrays.asList(new Object[TASKS]));

        public ListClosedTwice() {
            Worker worker = CrewFixture.worker();
            worker.begin();
            CrewFixture.claim(source, worker, 1);
        }

        @Actor
        public void closer(JJ_Result r) {
            source.close();
            r.r1 = source.claimed();
        }

        @Actor
        public void other(JJ_Result r) {
            source.close();
            r.r2 = source.claimed();
        }
    }

    /** When two threads claim from an iterator that is not thread-safe, each task is claimed exactly once and gets the correct index. */
    @JCStressTest
    @Outcome(id = "4, 0", expect = ACCEPTABLE, desc = "each task was claimed once")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost, claimed twice, or has another task's index")
    @State
    public static class IteratorIsEnteredByOne {
        private final Iterator<Integer> iterator = IntStream.range(0, TASKS).iterator();
        private final Source source = new IteratorSource(iterator);
        private final Worker worker = CrewFixture.worker();
        private final Worker other = CrewFixture.worker();

        /** How many tasks the second thread claimed with the right index, and how many with a wrong index. Written by that thread. */
        private int right;

        private int wrong;

        @Actor
        public void claimer(II_Result r) {
            claimAll(worker, r);
        }

        @Actor
        public void other(II_Result r) {
            II_Result counts = new II_Result();
            claimAll(other, counts);
            right = counts.r1;
            wrong = counts.r2;
        }

        private void claimAll(Worker worker, II_Result r) {
            Claim claim;
            do {
                worker.begin();
                claim = CrewFixture.claim(source, worker, 1);
                if (claim == Claim.TASK) {
                    if (worker.task().equals((int) worker.index())) {
                        r.r1++;
                    } else {
                        r.r2++;
                    }
                }
                worker.end();
            } while (claim != Claim.NONE);
        }

        @Arbiter
        public void arbiter(II_Result r) {
            r.r1 += right;
            r.r2 += wrong;
        }
    }

    /** P3: once an iterator is closed and all claims have finished, the source counts every claimed task. */
    @JCStressTest
    @Outcome(id = "([0-4]), \\1", expect = ACCEPTABLE, desc = "the source counts all claimed tasks")
    @Outcome(expect = FORBIDDEN, desc = "the source's count is wrong")
    @State
    public static class IteratorCountsItsClaims {
        private final Source source =
                new IteratorSource(IntStream.range(0, TASKS).iterator());
        private final Worker worker = CrewFixture.worker();

        @Actor
        public void claimer(JJ_Result r) {
            worker.begin();
            while (CrewFixture.claim(source, worker, 1) == Claim.TASK) {
                r.r1++;
                worker.end();
                worker.begin();
            }
        }

        @Actor
        public void closer() {
            source.close();
        }

        @Arbiter
        public void arbiter(JJ_Result r) {
            r.r2 = source.claimed();
        }
    }
}
