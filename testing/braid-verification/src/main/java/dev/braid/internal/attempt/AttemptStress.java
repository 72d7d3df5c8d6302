package dev.braid.internal.attempt;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.JoinMode;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunRole;
import dev.braid.verification.support.ManualClockHost;
import dev.braid.verification.support.Rendezvous;
import dev.braid.verification.support.StacklessException;
import dev.braid.verification.support.ThreadlessRun;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;
import org.openjdk.jcstress.infra.results.ZI_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** P5: an attempt's timeout affects neither the next attempt nor the next task, and cancellation of the run is never lost. */
public final class AttemptStress {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private AttemptStress() {}

    /** P5: a timeout that fires just as its attempt fails does not affect the task's next attempt. */
    @JCStressTest
    @Outcome(id = "true, false, false", expect = ACCEPTABLE, desc = "the second attempt ran undisturbed")
    @Outcome(expect = FORBIDDEN, desc = "the second attempt did not run or was stopped, or an interrupt outlasts it")
    @State
    public static class TimeoutAgainstTheNextAttempt extends TimeoutState {
        public TimeoutAgainstTheNextAttempt() {
            super(FanOut.limit(1).withRetry(Retry.times(1)).withTaskTimeout(TIMEOUT), 1);
        }

        @Override
        void first() throws StacklessException {
            throw new StacklessException("the first attempt");
        }

        @Actor
        public void thread(ZZZ_Result r) {
            runThreads(r);
        }

        @Actor
        public void timer() {
            timeOut();
        }
    }

    /** P5: a timeout that fires just as its task succeeds does not affect the next task. */
    @JCStressTest
    @Outcome(id = "true, false, false", expect = ACCEPTABLE, desc = "the second task ran undisturbed")
    @Outcome(expect = FORBIDDEN, desc = "the second task did not run or was stopped, or an interrupt outlasts it")
    @State
    public static class TimeoutAgainstTheNextTask extends TimeoutState {
        public TimeoutAgainstTheNextTask() {
            super(FanOut.limit(1).withTaskTimeout(TIMEOUT).keepingLateResults(), 2); // otherwise, the timeout could fail the run
        }

        @Override
        void first() {}

        @Actor
        public void thread(ZZZ_Result r) {
            runThreads(r);
        }

        @Actor
        public void timer() {
            timeOut();
        }
    }

    /** A single-threaded run whose first attempt finishes just as the timeout fires. */
    abstract static class TimeoutState extends AttemptState {
        private volatile boolean timedOut; // written by the timer's actor when the timeout has fired
        private boolean secondRan;
        private boolean secondWasStopped;
        private final ManualClockHost host = new ManualClockHost();

        TimeoutState(FanOut policy, int tasks) {
            start(host, policy, tasks, this::attempt, ListFanIn.of(OptionalLong.empty()));
        }

        /** Finishes the first attempt by returning or throwing. */
        abstract void first() throws StacklessException;

        private Integer attempt(Integer task) throws StacklessException {
            if (!begun) {
                begun = true;
                work();
                host.moveTo(TIMEOUT.toNanos()); // makes the next attempt time out later than this attempt
                first();
                return task;
            }
            secondRan = true;
            secondWasStopped = Thread.currentThread().isInterrupted();
            for (int spins = 0; !timedOut; spins++) {
                pause(spins);
            }
            secondWasStopped |= Thread.interrupted() || Context.current().isCancelled();
            return task;
        }

        void runThreads(ZZZ_Result r) {
            while (!secondRan && host.runThread()) {}
            r.r1 = secondRan;
            r.r2 = secondWasStopped;
            r.r3 = Thread.interrupted();
        }

        void timeOut() {
            awaitAttempt();
            work();
            host.moveTo(TIMEOUT.toNanos());
            host.fire();
            timedOut = true;
        }
    }

    /** P3: cancelling the run between two attempts either interrupts the second attempt or prevents it from starting. */
    @JCStressTest
    @Outcome(id = {"false, false", "true, true"}, expect = ACCEPTABLE, desc = "the second attempt did not start, or was stopped")
    @Outcome(expect = FORBIDDEN, desc = "the second attempt missed the cancel")
    @State
    public static class CancelAgainstTheNextAttempt extends AttemptState {
        private volatile boolean cancelled; // written by the canceller after cancel() has returned
        private boolean secondRan;
        private boolean secondWasStopped;
        private final ManualClockHost host = new ManualClockHost();
        private final LocalRun<List<Integer>> run = start(
                host,
                FanOut.limit(1).withRetry(Retry.times(1)).withTaskTimeout(TIMEOUT),
                1,
                this::attempt,
                ListFanIn.of(OptionalLong.empty()));

        private Integer attempt(Integer task) throws StacklessException {
            if (!begun) {
                begun = true;
                work();
                throw new StacklessException("the first attempt");
            }
            secondRan = true;
            for (int spins = 0; !cancelled; spins++) {
                pause(spins);
            }
            secondWasStopped = Thread.interrupted();
            return task;
        }

        @Actor
        public void thread(ZZ_Result r) {
            while (!begun) {
                host.runThread();
            }
            r.r1 = secondRan;
            r.r2 = secondWasStopped;
        }

        @Actor
        public void canceller() {
            awaitAttempt();
            work();
            run.context().cancel(new CancellationException());
            cancelled = true;
        }
    }

    /**
     * P1, P5: when two hedged attempts finish simultaneously, one attempt supplies the result. When the run finishes, neither attempt is
     * still running and no interrupt is pending.
     */
    @JCStressTest
    @Outcome(id = "[12], 0, 0", expect = ACCEPTABLE, desc = "the answer of one attempt, and nothing left behind")
    @Outcome(expect = FORBIDDEN, desc = "no answer, an attempt that still runs, or an interrupt that outlasts its attempt")
    @State
    public static class HedgeWinnerAgainstLoser extends HedgeState {
        private final Rendezvous meeting = new Rendezvous();
        private final AtomicInteger running = new AtomicInteger();
        private final AtomicInteger leftBehind = new AtomicInteger();
        private int runningAtTheEnd;

        @Override
        Integer attempt(int number) {
            running.incrementAndGet();
            if (number == 1) {
                releaseSecond();
            }
            meeting.meet();
            work();
            running.decrementAndGet();
            return number;
        }

        @Actor
        public void thread() {
            runThread();
            run.join();
            runningAtTheEnd = running.get();
        }

        @Actor
        public void other() {
            runThread();
        }

        private void runThread() {
            host.runThread();
            if (Thread.interrupted()) {
                leftBehind.incrementAndGet();
            }
        }

        @Arbiter
        public void arbiter(III_Result r) {
            host.runAllThreads();
            r.r1 = result();
            r.r2 = runningAtTheEnd;
            r.r3 = leftBehind.get();
        }
    }

    /**
     * P4: if a hedged attempt is triggered just as the first attempt fails, either the hedged attempt runs or the task fails with the first
     * attempt's exception. The run finishes in both cases.
     */
    @JCStressTest
    @Outcome(id = "true, 2", expect = ACCEPTABLE, desc = "the second attempt ran and gave the answer")
    @Outcome(id = "false, -1", expect = ACCEPTABLE, desc = "released too late: the first attempt's failure is the task's")
    @Outcome(expect = FORBIDDEN, desc = "the run did not end, or did not wait for the second attempt")
    @State
    public static class SecondAttemptAgainstFailureOfTheFirst extends HedgeState {

        @Override
        Integer attempt(int number) throws StacklessException {
            if (number == 1) {
                begun = true;
                work();
                throw new StacklessException("the first attempt");
            }
            return number;
        }

        @Actor
        public void thread() {
            host.runThread();
        }

        @Actor
        public void timer(ZI_Result r) {
            awaitAttempt();
            work();
            r.r1 = releaseSecond();
        }

        @Arbiter
        public void arbiter(ZI_Result r) {
            host.runAllThreads();
            r.r2 = result();
        }
    }

    /** A hedged task whose second attempt is triggered by the test instead of by a timer. */
    abstract static class HedgeState extends AttemptState {
        private final AtomicInteger attempts = new AtomicInteger();
        private final HedgeSource source = new HedgeSource(0, 0, null);
        private final HedgeFanIn fanIn = new HedgeFanIn(source, true);
        final ManualClockHost host = new ManualClockHost();
        final LocalRun<@Nullable Object> run = LocalRun.<Integer, @Nullable Object, @Nullable Object>create(
                Policy.planOf(FanOut.unlimited()),
                unconcluded("hedge"),
                new ContextNode(host),
                source,
                task -> attempt(attempts.incrementAndGet()),
                fanIn);

        HedgeState() {
            run.start();
        }

        abstract Integer attempt(int number) throws StacklessException;

        /** Lets the second attempt start, as the hedge's timer would. Returns false if that attempt is no longer needed. */
        final boolean releaseSecond() {
            boolean released = source.releaseSecond();
            if (released) {
                run.ensureWorkers();
            }
            return released;
        }

        /** Returns the result, -1 for a failure, or -2 if the run has neither. */
        final int result() {
            if (fanIn.isSatisfied()) {
                return (Integer) Objects.requireNonNull(fanIn.result());
            }
            return run.termination().failure() instanceof StacklessException ? -1 : -2;
        }
    }

    /** The tests never conclude their runs, so a run must leave the live runs when its tasks finish. */
    private static RunRole unconcluded(String form) {
        return new RunRole.FormCall(form, JoinMode.later(() -> {}), null);
    }

    /** Attempts of varying duration, so that other events race with them at different points. */
    abstract static class AttemptState {
        private static final int SPINS = 1_000;

        private static int turn; // varies the duration of work(); lost updates do no harm

        /** Whether the first attempt has started; written by that attempt. */
        volatile boolean begun;

        static <A extends @Nullable Object> LocalRun<A> start(
                ManualClockHost host, FanOut policy, int tasks, TaskFunction<Integer, Integer, ?> function, FanIn<Integer, A> fanIn) {
            RunPlan settings = Policy.planOf(policy);
            var parent = new ContextNode(host);
            var run = LocalRun.<Integer, Integer, A>create(
                    settings,
                    unconcluded("map"),
                    parent,
                    ThreadlessRun.list(tasks),
                    AttemptLayers.<Integer, Integer>wrap(function, settings, parent),
                    fanIn);
            run.start();
            return run;
        }

        static void work() {
            for (int i = turn++ & 63; i > 0; i--) {
                Thread.onSpinWait();
            }
        }

        void awaitAttempt() {
            for (int spins = 0; !begun; spins++) {
                pause(spins);
            }
        }

        /** Waits briefly for another actor. Yields after many {@code spins}, because that actor may need the CPU. */
        static void pause(int spins) {
            if (spins < SPINS) {
                Thread.onSpinWait();
            } else {
                Thread.yield();
            }
        }
    }
}
