package dev.braid.internal.run;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.FanOut;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.verification.support.Rendezvous;
import dev.braid.verification.support.ThreadlessRun;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.I_Result;

/** A run terminates exactly once, when no task is running, and publishes everything that the tasks wrote. */
public final class JoinStress {

    private static final int TASKS = 3;

    private JoinStress() {}

    /** P12: a thread that has joined the run sees the writes and the results of all tasks. */
    @JCStressTest
    @Outcome(id = "3, 3, 3", expect = ACCEPTABLE, desc = "both threads see all writes, and all results are there")
    @Outcome(expect = FORBIDDEN, desc = "a thread misses a task's write")
    @State
    public static class JoinSeesWhatTasksWrote {
        private final Rendezvous meeting = new Rendezvous();
        private final int[] written = new int[TASKS];
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2),
                ThreadlessRun.list(TASKS),
                task -> {
                    meeting.meet();
                    written[task] = 1;
                    return task;
                },
                ListFanIn.of(OptionalLong.empty()));

        @Actor
        public void caller(III_Result r) {
            run.runThreadAndJoin();
            r.r1 = sum();
            for (Integer result : run.result()) {
                r.r3 += result != null ? 1 : 0;
            }
        }

        @Actor
        public void other(III_Result r) {
            run.runThreadAndJoin();
            r.r2 = sum();
        }

        private int sum() {
            int sum = 0;
            for (int each : written) {
                sum += each;
            }
            return sum;
        }
    }

    /** P1: after a run is cancelled and joined, no task is running and no task starts. */
    @JCStressTest
    @Outcome(id = "0, 0", expect = ACCEPTABLE, desc = "each task ended before the join, or never runs")
    @Outcome(expect = FORBIDDEN, desc = "a task ran after the join")
    @State
    public static class NothingRunsAfterJoin {
        private static final int RUNNING = 1;
        private static final int ENDED = 2;

        private final Rendezvous meeting = new Rendezvous();
        private final int[] states = new int[TASKS];
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2),
                ThreadlessRun.list(TASKS),
                task -> {
                    states[task] = RUNNING;
                    meeting.meet();
                    for (int i = 0; i < 20; i++) {
                        Thread.onSpinWait();
                    }
                    states[task] = ENDED;
                    return task;
                },
                ListFanIn.of(OptionalLong.empty()));
        private int[] atJoin = {};

        @Actor
        public void thread() {
            run.host.runThread();
            run.host.runThread();
        }

        @Actor
        public void caller(II_Result r) {
            meeting.meet();
            run.actual.context().cancel(new CancellationException());
            run.actual.join();
            atJoin = states.clone();
            for (int state : atJoin) {
                r.r1 += state == RUNNING ? 1 : 0;
            }
        }

        @Arbiter
        public void arbiter(II_Result r) {
            run.host.runAllThreads();
            for (int task = 0; task < TASKS; task++) {
                r.r2 += states[task] != atJoin[task] ? 1 : 0;
            }
        }
    }

    /** P1: when two threads exit at once, exactly one of them closes the run. */
    @JCStressTest
    @Outcome(id = "1", expect = ACCEPTABLE, desc = "one thread ended the run")
    @Outcome(expect = FORBIDDEN, desc = "both threads ended the run, or neither")
    @State
    public static class OneLeavesLast {
        private final Rendezvous meeting = new Rendezvous();
        private final FanIn<Integer, List<Integer>> fanIn = ListFanIn.of(OptionalLong.empty());
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2),
                ThreadlessRun.list(2),
                task -> {
                    meeting.meet();
                    return task;
                },
                fanIn);

        @Actor
        public void thread() {
            run.host.runThread();
        }

        @Actor
        public void other() {
            run.host.runThread();
        }

        @Arbiter
        public void arbiter(I_Result r) {
            run.host.runAllThreads();
            r.r1 = run.closes.get();
        }
    }

    /** P4: with a thread per task, every task runs and the run closes exactly once, even if threads contend for the iterator. */
    @JCStressTest
    @Outcome(id = "3, 0, 1", expect = ACCEPTABLE, desc = "each task ran once, and the run ended once")
    @Outcome(expect = FORBIDDEN, desc = "a task never ran or ran twice, or the run did not end once")
    @State
    public static class NoTaskIsLeftWithoutThread {
        private final int[] times = new int[TASKS];
        private final FanIn<Integer, List<Integer>> fanIn = ListFanIn.of(OptionalLong.empty());
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.limit(2).threadPerTask(),
                ThreadlessRun.slowIterator(TASKS),
                task -> {
                    times[task]++;
                    return task;
                },
                fanIn);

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
            run.host.runAllThreads(); // runs only the threads that the run itself has started
            for (int each : times) {
                r.r1 += each == 0 ? 0 : 1;
                r.r2 += Math.max(0, each - 1);
            }
            r.r3 = run.closes.get();
        }
    }
}
