package dev.braid.internal.context;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.verification.support.StacklessException;
import dev.braid.verification.support.ThreadlessHost;
import dev.braid.verification.support.ThreadlessRun;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IZZ_Result;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/**
 * P3: checks that cancellation reaches tasks, child contexts and listeners, even those that are starting or being registered at that
 * moment.
 */
public final class CancelStress {

    private CancelStress() {}

    /** P3: no task starts after {@code cancel} has returned, unless the task was claimed earlier. Such a task is interrupted. */
    @JCStressTest
    @Outcome(id = "0", expect = ACCEPTABLE, desc = "no task began, or it was interrupted")
    @Outcome(expect = FORBIDDEN, desc = "a task began that the cancel did not reach")
    @State
    public static class NothingBeginsAfterCancel {
        // Use enough tasks that workers eventually claim them in batches. This covers the race in which the task being cancelled has just
        // finished and the next task in its batch is starting.
        private static final int TASKS = 64;

        private static int turn; // varies the timing of the cancellation; lost updates do no harm

        private volatile boolean cancelled; // written by the canceller after cancel() has returned
        private int escaped;
        private final ThreadlessRun<List<Integer>> run = new ThreadlessRun<>(
                FanOut.unlimited(),
                ThreadlessRun.list(TASKS),
                task -> {
                    if (cancelled && !Thread.currentThread().isInterrupted()) {
                        escaped++;
                    }
                    return task;
                },
                ListFanIn.of(OptionalLong.empty()));

        @Actor
        public void thread() {
            run.host.runThread();
        }

        @Actor
        public void canceller() {
            for (int i = turn++ & 127; i > 0; i--) {
                Thread.onSpinWait();
            }
            run.actual.context().cancel(new CancellationException());
            cancelled = true;
        }

        @Arbiter
        public void arbiter(I_Result r) {
            r.r1 = escaped;
        }
    }

    /** P3: a run that starts while its parent is being cancelled is cancelled too. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "the child is cancelled")
    @Outcome(expect = FORBIDDEN, desc = "the cancel did not reach the child")
    @State
    public static class CancelReachesNewChild {
        private final ContextNode parent = new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        private final ContextNode child = new ContextNode(parent, ContextNode.NO_DEADLINE, false);

        @Actor
        public void canceller() {
            parent.cancel(new CancellationException());
        }

        @Actor
        public void run() {
            child.link();
        }

        @Arbiter
        public void arbiter(Z_Result r) {
            r.r1 = child.ownCause() != null; // the cause must be recorded in the child, not just inherited
        }
    }

    /** P3: a listener that is added while its context is being cancelled is called once. */
    @JCStressTest
    @Outcome(id = "1", expect = ACCEPTABLE, desc = "called once")
    @Outcome(expect = FORBIDDEN, desc = "not called, or called twice")
    @State
    public static class ListenerIsCalledOnce {
        private final ContextNode context = new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        private volatile int calls; // written by the thread that calls the listener

        @Actor
        public void canceller() {
            context.cancel(new CancellationException());
        }

        @Actor
        @SuppressWarnings("NonAtomicVolatileUpdate") // only one thread may call the listener
        public void listener() {
            var _ = context.onCancel(cause -> calls++);
        }

        @Arbiter
        public void arbiter(I_Result r) {
            r.r1 = calls;
        }
    }

    /**
     * If removing a listener races with cancelling the context, the listener is either called or removed. The result of {@code remove}
     * tells which happened.
     */
    @JCStressTest
    @Outcome(id = {"1, false", "0, true"}, expect = ACCEPTABLE, desc = "either called or removed")
    @Outcome(expect = FORBIDDEN, desc = "called although it was removed, or neither")
    @State
    public static class ListenerIsCalledOrRemoved {
        private final ContextNode context = new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        private final AtomicInteger ran = new AtomicInteger();
        private final Context.Registration registration = context.onCancel(cause -> ran.incrementAndGet());

        @Actor
        public void canceller() {
            context.cancel(new CancellationException());
        }

        @Actor
        public void remover(IZ_Result r) {
            r.r2 = registration.remove();
        }

        @Arbiter
        public void arbiter(IZ_Result r) {
            r.r1 = ran.get();
        }
    }

    /** If completion races with cancellation, exactly one wins, and the listener is called only if cancellation won. */
    @JCStressTest
    @Outcome(id = {"1, true, true", "0, false, false"}, expect = ACCEPTABLE, desc = "cancelled and the listener was called, or neither")
    @Outcome(expect = FORBIDDEN, desc = "cancelled without a call of the listener, or the reverse")
    @State
    public static class EndsOrIsCancelled {
        private final ContextNode context = new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        private final AtomicInteger ran = new AtomicInteger();
        private final Context.Registration registration = context.onCancel(cause -> ran.incrementAndGet());

        @Actor
        public void canceller(IZZ_Result r) {
            r.r2 = context.cancel(new CancellationException());
        }

        @Actor
        public void end() {
            context.complete();
        }

        @Arbiter
        public void arbiter(IZZ_Result r) {
            r.r1 = ran.get();
            r.r3 = context.isCancelled() && !registration.remove();
        }
    }

    /** A child context that registers with its parent just as the parent completes is still cancelled when the grandparent is cancelled. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "the child is cancelled")
    @Outcome(expect = FORBIDDEN, desc = "the cancel did not reach the child")
    @State
    public static class CancelReachesPastCompletedParent {
        private static int turn; // varies when the parent completes; lost updates do no harm

        private final ContextNode outer = new CancellableContextNode(new ContextNode(new ThreadlessHost()));
        private final ContextNode ending = new ContextNode(outer, ContextNode.NO_DEADLINE, false);
        private final ContextNode child = new ContextNode(ending, ContextNode.NO_DEADLINE, false);

        @Actor
        public void end() {
            for (int i = turn++ & 127; i > 0; i--) {
                Thread.onSpinWait();
            }
            ending.complete();
        }

        @Actor
        public void listener() {
            child.link();
        }

        @Arbiter
        public void arbiter(Z_Result r) {
            outer.cancel(new CancellationException());
            r.r1 = child.ownCause() != null; // the cause must be recorded in the child, not just inherited
        }
    }

    /** P2: exactly one of two concurrent cancellations wins, and the context records the winner's cause. */
    @JCStressTest
    @Outcome(id = {"true, false, true", "false, true, true"}, expect = ACCEPTABLE, desc = "one cancel won")
    @Outcome(expect = FORBIDDEN, desc = "both won, or none, or the cause is the loser's")
    @State
    public static class OneCancelWins {
        private final ContextNode context = new ContextNode(new ThreadlessHost());
        private final Throwable one = new StacklessException("one");
        private final Throwable other = new StacklessException("other");

        @Actor
        public void one(ZZZ_Result r) {
            r.r1 = context.cancel(one);
        }

        @Actor
        public void other(ZZZ_Result r) {
            r.r2 = context.cancel(other);
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = context.ownCause() == (r.r1 ? one : other);
        }
    }
}
