package dev.braid.internal.crew;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IIZ_Result;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Stress tests for per-key concurrency limits. One thread releases a key's slot while other threads scan ahead for runnable tasks. */
public final class KeyedStress {

    private static final int TASKS = 6;

    private KeyedStress() {}

    /**
     * P8: no task is lost, and no key exceeds its limit, while one thread releases a key's slot and another scans ahead for a runnable
     * task.
     */
    @JCStressTest
    @Outcome(id = "6, 0, true", expect = ACCEPTABLE, desc = "each task ran once, and one per key at a time")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost or ran twice, or two with one key ran at once")
    @State
    public static class SlotReturnedAgainstLookingAhead extends KeyedState {
        private final Worker worker = CrewFixture.worker();
        private final Worker other = CrewFixture.worker();

        public SlotReturnedAgainstLookingAhead() {
            super(new ListSource(IntStream.range(0, TASKS).boxed().toList()), 2);
        }

        @Actor
        public void thread() {
            runMost(worker);
        }

        @Actor
        public void other() {
            runMost(other);
        }

        @Arbiter
        public void arbiter(IIZ_Result r) {
            while (run(worker) == Claim.TASK) {} // no other thread is running, so any task that cannot be claimed now is lost
            r.r1 = countFinishedOnce();
            r.r2 = keyCollisions.get();
            r.r3 = source.exhausted();
        }
    }

    /**
     * P3: a task that is deferred or becomes ready while the source is closing is handled exactly once. The task is either dropped, or
     * claimed before the source closes.
     */
    @JCStressTest
    @Outcome(id = "6, true", expect = ACCEPTABLE, desc = "each task ended once, and the source is quiet")
    @Outcome(expect = FORBIDDEN, desc = "a task was lost or ended twice, so a join would hang")
    @State
    public static class DeferralAgainstClose extends KeyedState {
        private static int turn; // varies the timing of close(); lost updates do no harm

        private final ForkSource forks;
        private final Worker worker = CrewFixture.worker();
        private final Object first;

        public DeferralAgainstClose() {
            AtomicIntegerArray ends = new AtomicIntegerArray(TASKS);
            ForkSource forks = new ForkSource(fork -> ends.incrementAndGet((Integer) fork));
            super(forks, TASKS, ends);
            this.forks = forks;
            for (int task = 0; task < TASKS; task++) {
                forks.add(task);
            }
            worker.begin();
            CrewFixture.claim(source, worker, 1);
            first = worker.task();
            worker.end();
        }

        @Actor
        public void thread() {
            run(worker);
            end(first);
            runMost(worker);
        }

        @Actor
        public void closer() {
            for (int i = turn++ & 127; i > 0; i--) {
                Thread.onSpinWait();
            }
            source.close();
        }

        @Arbiter
        public void arbiter(IZ_Result r) {
            r.r1 = countFinishedOnce();
            r.r2 = forks.isQuiet() && run(worker) == Claim.NONE;
        }
    }

    /** The source is not exhausted while its last task is being deferred. */
    @JCStressTest
    @Outcome(id = "false", expect = ACCEPTABLE, desc = "never exhausted")
    @Outcome(expect = FORBIDDEN, desc = "exhausted though a task waited for its key")
    @State
    public static class ExhaustedAgainstDeferral extends KeyedState {
        private final Worker worker = CrewFixture.worker();

        public ExhaustedAgainstDeferral() {
            super(new ListSource(List.of(0, 2)), 2);
            worker.begin();
            CrewFixture.claim(source, worker, 1);
            worker.task(); // this task holds its key's slot for the rest of the test
            worker.end();
        }

        @Actor
        public void thread() {
            run(worker);
        }

        @Actor
        public void other(Z_Result r) {
            for (int times = 0; times < TASKS; times++) {
                r.r1 |= source.exhausted();
            }
        }
    }

    /** A source of integers keyed by parity, with a concurrency limit of one per key. */
    abstract static class KeyedState {
        private static final int MAX_TRIES = 50;

        private final AtomicIntegerArray ends;
        private final AtomicIntegerArray running = new AtomicIntegerArray(2);

        /** The number of times that two tasks with the same key ran concurrently. */
        final AtomicInteger keyCollisions = new AtomicInteger();

        final KeyedSource source;

        KeyedState(Source tasks, long window) {
            this(tasks, window, new AtomicIntegerArray(TASKS));
        }

        KeyedState(Source tasks, long window, AtomicIntegerArray ends) {
            this.ends = ends;
            this.source = new KeyedSource(tasks, task -> (Integer) task % 2, _ -> 1, window);
        }

        /** Runs tasks until none is left, or until many consecutive claims find no runnable task. */
        void runMost(Worker worker) {
            for (int tries = 0; tries < MAX_TRIES; tries++) {
                Claim claim = run(worker);
                if (claim == Claim.NONE) {
                    return;
                }
                if (claim == Claim.TASK) {
                    tries = 0;
                }
            }
        }

        Claim run(Worker worker) {
            worker.begin();
            Claim claim = CrewFixture.claim(source, worker, 1);
            if (claim != Claim.TASK) {
                worker.end();
                return claim;
            }
            Object held = worker.task();
            int key = number(held) % 2;
            if (running.incrementAndGet(key) > 1) {
                keyCollisions.incrementAndGet();
            }
            running.decrementAndGet(key);
            worker.end();
            end(held);
            return claim;
        }

        void end(Object held) {
            ends.incrementAndGet(number(held));
            source.onEnded(held);
        }

        private static int number(Object held) {
            return (Integer) ((KeyedSource.KeyedTask) held).task();
        }

        int countFinishedOnce() {
            int count = 0;
            for (int task = 0; task < TASKS; task++) {
                count += ends.get(task) == 1 ? 1 : 0;
            }
            return count;
        }
    }
}
