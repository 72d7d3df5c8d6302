package dev.braid.internal.fanin;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.FanOut;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.plan.Policy;
import dev.braid.verification.support.RecordingControl;
import dev.braid.verification.support.StacklessException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** Stress tests in which several threads deliver results to a fan-in concurrently. */
public final class FanInStress {

    private FanInStress() {}

    /** P12: no result is lost while two threads grow the array concurrently. */
    @JCStressTest
    @Outcome(id = "4", expect = ACCEPTABLE, desc = "all results are there")
    @Outcome(expect = FORBIDDEN, desc = "a result was lost")
    @State
    public static class ArrayGrows {
        private static final int[] FAR_APART = {0, 1024, 2048, 3072};

        private final ResultArray results = new ResultArray(OptionalLong.empty());

        @Actor
        public void thread() {
            results.set(FAR_APART[0], "0");
            results.set(FAR_APART[2], "2");
        }

        @Actor
        public void other() {
            results.set(FAR_APART[1], "1");
            results.set(FAR_APART[3], "3");
        }

        @Arbiter
        public void arbiter(I_Result r) {
            List<@Nullable Object> all = results.toList(FAR_APART[3] + 1);
            for (int index : FAR_APART) {
                r.r1 += all.get(index) != null ? 1 : 0;
            }
        }
    }

    /** P7, P12: a collector that is not thread-safe gets each result once and in order. */
    @JCStressTest
    @Outcome(id = "true, true", expect = ACCEPTABLE, desc = "all results in order, and the window is empty")
    @Outcome(expect = FORBIDDEN, desc = "a result was lost or is out of order, or part of the window is still occupied")
    @State
    public static class CollectedInOrder extends CollectorState {

        public CollectedInOrder() {
            super(FanOut.limit(2));
        }

        @Actor
        public void thread() {
            deliverEverySecond(0);
        }

        @Actor
        public void other() {
            deliverEverySecond(1);
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r1 = results.result().equals(ORDERED);
            r.r2 = window.delivered() == ORDERED.size();
        }
    }

    /** P7, P12: like {@link CollectedInOrder}, but without a concurrency limit, so that the ring buffer has to grow. */
    @JCStressTest
    @Outcome(id = "true, true", expect = ACCEPTABLE, desc = "all results in order, and the window is empty")
    @Outcome(expect = FORBIDDEN, desc = "a result was lost or is out of order, or part of the window is still occupied")
    @State
    public static class CollectedInAGrowingRing extends CollectorState {

        public CollectedInAGrowingRing() {
            super(FanOut.unlimited());
        }

        @Actor
        public void thread() {
            deliverEverySecond(0);
        }

        @Actor
        public void other() {
            deliverEverySecond(1);
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r1 = results.result().equals(ORDERED);
            r.r2 = window.delivered() == ORDERED.size();
        }
    }

    /**
     * One thread delivers the even results and another delivers the odd results. The last result is delivered early, which forces a
     * growable ring buffer to expand.
     */
    abstract static class CollectorState {
        static final List<Integer> ORDERED = IntStream.range(0, 18).boxed().toList();

        final Window window;
        final CollectorFanIn<Integer, Integer, ?, List<Integer>> results;

        CollectorState(FanOut policy) {
            window = Policy.planOf(policy.withWindow(ORDERED.size())).newWindow();
            results = new CollectorFanIn<>(window, ResultMapper.values(), Collectors.toCollection(ArrayList::new));
            var run = new RecordingControl();
            results.attach(run);
            results.attachCrew(run);
        }

        void deliverEverySecond(int first) {
            int last = ORDERED.size() - 1;
            if (first == last % 2) {
                results.onSucceeded("", last, last);
            }
            for (int index = first; index < last; index += 2) {
                results.onSucceeded("", index, index);
            }
        }
    }

    /** If two threads reach a quorum simultaneously, only the requested number of results is kept, and the run is stopped exactly once. */
    @JCStressTest
    @Outcome(id = "1, 1, 0", expect = ACCEPTABLE, desc = "one result, one end, no failure")
    @Outcome(expect = FORBIDDEN, desc = "too many results, or the run did not end once and without failure")
    @State
    public static class QuorumIsReachedOnce {
        private final RecordingControl control = new RecordingControl();
        private final QuorumFanIn<Integer, Integer> quorum = new QuorumFanIn<>("quorum", 1, ResultMapper.values());

        public QuorumIsReachedOnce() {
            quorum.attach(control);
            quorum.onTaskCountKnown(2);
        }

        @Actor
        public void thread() {
            quorum.onSucceeded("", 0, 0);
        }

        @Actor
        public void other() {
            quorum.onSucceeded("", 1, 1);
        }

        @Arbiter
        public void arbiter(III_Result r) {
            r.r1 = quorum.result().size();
            r.r2 = control.cancelRestCalls.get();
            r.r3 = control.failures.size();
        }
    }

    /**
     * P2: if the source is exhausted just as another task fails, and the quorum thus becomes unreachable, the run fails exactly once and
     * reports all failures so far.
     */
    @JCStressTest
    @Outcome(id = "0, [23]", expect = ACCEPTABLE, desc = "failed once, with two or three failures")
    @Outcome(expect = FORBIDDEN, desc = "did not fail once, or a failure was lost or reported twice")
    @State
    public static class QuorumFailsOnce {
        private final RecordingControl control = new RecordingControl();
        private final QuorumFanIn<Integer, Integer> quorum = new QuorumFanIn<>("quorum", 2, ResultMapper.values());

        public QuorumFailsOnce() {
            quorum.attach(control);
            quorum.onFailed("", 0, new StacklessException("0"));
            quorum.onFailed("", 1, new StacklessException("1"));
        }

        @Actor
        public void failing() {
            quorum.onFailed("", 2, new StacklessException("2"));
        }

        @Actor
        public void last() {
            quorum.onTaskCountKnown(3);
        }

        @Arbiter
        public void arbiter(II_Result r) {
            r.r1 = control.cancelRestCalls.get();
            r.r2 = control.failures.size();
        }
    }

    /** P8: when the window has space for only one more result, exactly one of two competing threads claims a task. */
    @JCStressTest
    @Outcome(id = {"true, false", "false, true"}, expect = ACCEPTABLE, desc = "one thread got a task")
    @Outcome(expect = FORBIDDEN, desc = "both threads got a task, or neither")
    @State
    public static class OneSlotInWindow extends WindowState {

        public OneSlotInWindow() {
            super(1);
        }

        @Actor
        public void thread(ZZ_Result r) {
            r.r1 = claims();
        }

        @Actor
        public void other(ZZ_Result r) {
            r.r2 = claims();
        }
    }

    /** P4: either the worker claims a task, or the consumer that frees space in the window is told to start a thread. */
    @JCStressTest
    @Outcome(id = "false, false", expect = FORBIDDEN, desc = "no task, and the consumer starts no thread for it")
    @Outcome(expect = ACCEPTABLE, desc = "the thread got a task, or the consumer starts one")
    @State
    public static class RefusedClaimIsRepeated extends WindowState {

        public RefusedClaimIsRepeated() {
            super(2);
            claims();
            claims();
        }

        @Actor
        public void thread(ZZ_Result r) {
            r.r1 = claims();
        }

        @Actor
        public void consumer(ZZ_Result r) {
            r.r2 = window.countDelivered();
        }
    }

    /** Tasks that can be claimed only while the window has space for their results. */
    abstract static class WindowState {
        final Window window;
        private final ListSource tasks = new ListSource(List.of(0, 1, 2));

        WindowState(int size) {
            window = Policy.planOf(FanOut.limit(2).withWindow(size)).newWindow();
            tasks.boundBy(window);
        }

        boolean claims() {
            return tasks.claim(new Worker() {}, 1) == Claim.TASK;
        }
    }
}
