package dev.braid;

import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import dev.braid.internal.context.ContextNode;
import dev.braid.verification.support.ThreadlessHost;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.LZ_Result;
import org.openjdk.jcstress.infra.results.ZII_Result;
import org.openjdk.jcstress.infra.results.ZZI_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/** Stress tests that race forking, joining, cancelling and closing a scope. */
public final class ScopeStress {

    private ScopeStress() {}

    /** P12: after a join, the owner sees the writes and results of all forks, including forks of forks. */
    @JCStressTest
    @Outcome(id = "3, 3", expect = ACCEPTABLE, desc = "the owner sees all writes and results")
    @Outcome(expect = FORBIDDEN, desc = "the owner misses a fork's write")
    @State
    public static class JoinSeesWhatForksWrote extends ScopeState {
        private final int[] written = new int[3];

        @Actor
        public void owner(II_Result r) {
            scope(scope -> {
                Fork<Integer> zero = scope.fork(() -> {
                    scope.forkRun(() -> write(2));
                    return write(0);
                });
                Fork<Integer> one = scope.fork(() -> write(1));
                scope.join();
                r.r1 = IntStream.of(written).sum();
                r.r2 = zero.get() + one.get() + written[2];
            });
        }

        private int write(int fork) {
            written[fork] = 1;
            return 1;
        }

        @Actor
        public void thread() {
            runThreads();
        }
    }

    /**
     * P1, P3: if cancellation races with a join, the join still waits for all forks to finish, and throws only if the scope was cancelled.
     */
    @JCStressTest
    @Outcome(id = "true, true, 2", expect = ACCEPTABLE, desc = "cancelled, and the join throws")
    @Outcome(id = "true, false, 2", expect = ACCEPTABLE, desc = "cancelled after the join")
    @Outcome(id = "false, false, 2", expect = ACCEPTABLE, desc = "the cancel came after the scope's end")
    @Outcome(expect = FORBIDDEN, desc = "the join throws without a cancel, or returns before all forks have succeeded")
    @State
    public static class CancelAgainstJoin extends ScopeState {

        @Actor
        public void owner(ZZI_Result r) {
            scope(scope -> {
                List<Fork<?>> forks = List.of(scope.forkRun(() -> {}), scope.forkRun(() -> {}));
                r.r2 = isJoinCancelled(scope);
                r.r3 = ended(forks, r.r2);
            });
            r.r3 += thrown == null ? 0 : 10;
        }

        @Actor
        public void thread(ZZI_Result r) {
            Scope<RuntimeException> scope = awaitScope();
            work();
            host.runThread();
            r.r1 = scope.cancel(new CancellationException());
            runThreads();
        }
    }

    /**
     * P1, P3: if a scope is cancelled while its forks are running, all forks finish before the join completes, and no fork runs afterward.
     */
    @JCStressTest
    @Outcome(id = "true, 2, 0", expect = ACCEPTABLE, desc = "the join throws, and all forks have ended")
    @Outcome(expect = FORBIDDEN, desc = "a fork has not ended at the join, or runs after it")
    @State
    public static class CancelAgainstForks extends ScopeState {
        private int steps;
        private int stepsAtTheEnd;

        @Actor
        public void owner(ZII_Result r) {
            scope(scope -> {
                List<Fork<?>> forks = List.of(scope.forkRun(this::run), scope.forkRun(this::run));
                work();
                scope.cancel(new CancellationException());
                r.r1 = isJoinCancelled(scope);
                r.r2 = ended(forks, true);
                stepsAtTheEnd = steps;
            });
        }

        private void run() {
            for (int i = 0; i < 10; i++) {
                steps++;
                Thread.onSpinWait();
            }
        }

        @Actor
        public void thread() {
            runThreads();
        }

        @Arbiter
        public void arbiter(ZII_Result r) {
            host.runAllThreads();
            r.r3 = steps - stepsAtTheEnd;
        }
    }

    /**
     * P1: if a user thread forks a task while the scope is closing, the fork is cancelled, is rejected, or runs before the scope closes.
     * The fork never stays queued forever.
     */
    @JCStressTest
    @Outcome(id = {"SUCCEEDED, false", "CANCELLED, false", "refused, false"}, expect = ACCEPTABLE, desc = "it has ended or was refused")
    @Outcome(expect = FORBIDDEN, desc = "the fork still waits, or ran after the scope's end")
    @State
    public static class ExternalForkAgainstClose extends ScopeState {
        private volatile @Nullable Context inside;
        private volatile boolean late;
        private @Nullable Fork<?> fork;

        @Actor
        public void owner() {
            scope(scope -> {
                inside = Context.current();
                for (int i = 0; i < 8; i++) {
                    work(); // the whole loop takes about as long as a call to fork
                }
            });
        }

        @Actor
        public void user() {
            Scope<RuntimeException> scope = awaitScope();
            Context context = inside;
            for (int spins = 0; context == null; spins++) {
                pause(spins);
                context = inside;
            }
            work();
            try {
                context.run(() -> fork = scope.forkRun(() -> late |= hasReturned()));
            } catch (IllegalStateException e) {
                // The scope rejected the fork.
            } catch (InterruptedException e) {
                throw new AssertionError("unexpected interrupt", e);
            }
            runThreads();
        }

        @Arbiter
        public void arbiter(LZ_Result r) {
            host.runAllThreads();
            r.r1 = fork == null ? "refused" : fork.state().toString();
            r.r2 = late;
        }
    }

    /** P12: if a thread sees that a fork has failed, the fork's exception is also visible to that thread. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "the fork's exception")
    @Outcome(expect = FORBIDDEN, desc = "no exception, or another one")
    @State
    public static class FailureAgainstTheState extends ScopeState {
        private final IllegalStateException failure = new IllegalStateException();

        @Actor
        public void owner(Z_Result r) {
            scope(scope -> {
                Fork<?> fork = scope.forkRun(() -> {
                    throw failure;
                });
                for (int spins = 0; !fork.state().isEnded(); spins++) {
                    pause(spins);
                }
                r.r1 = fork.cause().orElse(null) == failure;
            });
        }

        @Actor
        public void thread() {
            runThreads();
        }
    }

    /** P4: the scope waits for a nested fork, even if the fork is made after the block has returned and while other workers are exiting. */
    @JCStressTest
    @Outcome(id = "2, false", expect = ACCEPTABLE, desc = "both forks ran")
    @Outcome(expect = FORBIDDEN, desc = "the scope ended before the second fork ran")
    @State
    public static class NestedForkAgainstWorkerExit extends ScopeState {
        private int ran;

        @Actor
        public void owner(IZ_Result r) {
            scope(scope -> {
                scope.forkRun(() -> {
                    ran++;
                    work();
                    scope.forkRun(() -> ran++);
                });
                host.runThread(); // runs one of the scope's two worker threads, if one has been started by now
            });
            r.r1 = ran;
            r.r2 = thrown != null;
        }

        @Actor
        public void thread() {
            runThreads();
        }
    }

    /** A scope whose block runs in one jcstress actor and whose worker threads are run by the other actors. */
    abstract static class ScopeState {
        private static final FanOut POLICY = FanOut.limit(2);
        private static final int SPINS = 1_000;

        private static int turn; // varies the duration of work(); lost updates do no harm

        final ThreadlessHost host = new ThreadlessHost();
        private volatile @Nullable Scope<RuntimeException> scope; // written by the owner when it enters the scope
        private volatile boolean returned; // written by the owner when the scope has closed

        /** The exception that the scope threw, if any; written by the owner. */
        @Nullable Throwable thrown;

        /** Runs {@code block} in a scope. */
        final void scope(ScopeConsumer<RuntimeException> block) {
            try {
                new ContextNode(host).run(() -> POLICY.<RuntimeException>scopeRun(opened -> {
                    scope = opened;
                    block.accept(opened);
                }));
            } catch (Throwable t) {
                thrown = t;
            }
            returned = true;
        }

        final boolean hasReturned() {
            return returned;
        }

        static boolean isJoinCancelled(Scope<RuntimeException> scope) throws InterruptedException {
            try {
                scope.join();
                return false;
            } catch (CancelledException e) {
                return true;
            }
        }

        /** Returns the number of finished forks if {@code cancelled} is true, and otherwise the number of successful forks. */
        static int ended(List<Fork<?>> forks, boolean cancelled) {
            int count = 0;
            for (Fork<?> fork : forks) {
                count += (cancelled ? fork.state().isEnded() : fork.state() == Fork.State.SUCCEEDED) ? 1 : 0;
            }
            return count;
        }

        final Scope<RuntimeException> awaitScope() {
            Scope<RuntimeException> known = scope;
            for (int spins = 0; known == null; spins++) {
                pause(spins);
                known = scope;
            }
            return known;
        }

        /** Runs the scope's worker threads until the scope has closed. */
        final void runThreads() {
            for (int spins = 0; !returned; spins++) {
                if (!host.runThread()) {
                    pause(spins + SPINS);
                }
            }
        }

        static void work() {
            for (int i = turn++ & 63; i > 0; i--) {
                Thread.onSpinWait();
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
