package dev.braid.channel;

import static dev.braid.channel.UninterruptedCall.callUninterrupted;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZZ_Result;

/**
 * A waiting thread is interrupted or times out just as the other side arrives. Both threads must agree on the outcome, and neither may
 * remain in a queue.
 */
public final class AbandonedWaitStress {

    private AbandonedWaitStress() {}

    /** A receiver is interrupted while an element is being sent. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received and not sent, or an entry stays queued")
    @State
    public static class InterruptAgainstSend extends WaitingThread {
        private final Channel<Integer> channel = Channel.rendezvous();

        @Actor
        public void receiver(ZZZ_Result r) {
            r.r1 = awaitInterruptibly(() -> channel.receive() == 1);
        }

        @Actor
        public void other(ZZZ_Result r) {
            r.r2 = interruptBeforeOrAfter(() -> channel.trySend(1));
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = hasWaiter(channel);
        }
    }

    /** A sender is interrupted while its element is being received. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received and not sent, or an entry stays queued")
    @State
    public static class InterruptAgainstReceive extends WaitingThread {
        private final Channel<Integer> channel = Channel.rendezvous();

        @Actor
        public void sender(ZZZ_Result r) {
            r.r1 = awaitInterruptibly(() -> {
                channel.send(1);
                return true;
            });
        }

        @Actor
        public void other(ZZZ_Result r) {
            r.r2 = interruptBeforeOrAfter(() -> channel.tryReceive().isPresent());
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = hasWaiter(channel);
        }
    }

    /** A select over two cases is interrupted just as one case becomes ready. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "performed on both sides, or on neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "performed on one side, or an entry stays queued")
    @State
    public static class InterruptAgainstSelect extends WaitingThread {
        private final Channel<Integer> a = Channel.rendezvous();
        private final Channel<Integer> b = Channel.rendezvous();
        private final Select<Boolean, RuntimeException> select =
                Select.of(Case.receive(a, element -> element == 1), Case.send(b, 2, () -> true));

        @Actor
        public void selector(ZZZ_Result r) {
            r.r1 = awaitInterruptibly(select::select);
        }

        @Actor
        public void other(ZZZ_Result r) {
            r.r2 = interruptBeforeOrAfter(() -> b.tryReceive().isPresent());
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = hasWaiter(a) || hasWaiter(b);
        }
    }

    /** A receiver times out while an element is being sent. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received and not sent, or an entry stays queued")
    @State
    public static class TimeOutAgainstSend extends WaitingThread {
        private final Channel<Integer> channel = Channel.rendezvous();

        @Actor
        public void receiver(ZZZ_Result r) {
            r.r1 = callUninterrupted(() -> channel.tryReceive(shortTimeout()).equals(Optional.of(1)));
        }

        @Actor
        public void sender(ZZZ_Result r) {
            r.r2 = channel.trySend(1);
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = hasWaiter(channel);
        }
    }

    /** A sender times out just as a receiver frees space in the buffer. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received and not sent, or an entry stays queued")
    @State
    public static class TimeOutAgainstReceive extends WaitingThread {
        private final Channel<Integer> channel = Channel.buffered(1);

        public TimeOutAgainstReceive() {
            channel.trySend(0);
        }

        @Actor
        public void sender(ZZZ_Result r) {
            r.r1 = callUninterrupted(() -> channel.trySend(1, shortTimeout()));
        }

        @Actor
        public void receiver() {
            channel.tryReceive();
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r2 = channel.tryReceive().isPresent();
            r.r3 = channel.tryReceive().isPresent();
        }
    }

    /** A select times out just as one of its cases becomes ready. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "performed on both sides, or on neither; nothing stays queued")
    @Outcome(expect = FORBIDDEN, desc = "performed on one side, or an entry stays queued")
    @State
    public static class TimeOutAgainstSelect extends WaitingThread {
        private final Channel<Integer> a = Channel.rendezvous();
        private final Channel<Integer> b = Channel.rendezvous();

        @Actor
        public void selector(ZZZ_Result r) {
            r.r1 = callUninterrupted(() -> Select.<Boolean, RuntimeException>select(
                    Case.receive(a, element -> element == 1), Case.send(b, 2, () -> true), Case.after(shortTimeout(), () -> false)));
        }

        @Actor
        public void sender(ZZZ_Result r) {
            r.r2 = a.trySend(1);
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = hasWaiter(a) || hasWaiter(b);
        }
    }

    /**
     * Coordinates a blocked thread and an interrupting thread. The interrupt arrives either before or after the operation that would wake
     * the blocked thread.
     */
    abstract static class WaitingThread {
        private static int round; // varies the order and the timing; not atomic, because a lost update does no harm

        private volatile @Nullable Thread waiting;
        private volatile boolean interrupted;

        /** An operation that may wait. Returns whether it was performed. */
        interface Wait {
            boolean done() throws InterruptedException;
        }

        /** An operation that does not wait. Returns whether it was performed. */
        interface Try {
            boolean done();
        }

        boolean awaitInterruptibly(Wait wait) {
            waiting = Thread.currentThread();
            boolean done;
            try {
                done = wait.done();
            } catch (InterruptedException e) {
                done = false;
            }
            while (!interrupted) {
                Thread.yield(); // wait for the interrupt, so that it cannot leak into the next test
            }
            Thread.interrupted();
            return done;
        }

        boolean interruptBeforeOrAfter(Try other) {
            Thread waiter = waiting;
            while (waiter == null) {
                Thread.onSpinWait();
                waiter = waiting;
            }
            pause();
            boolean first = (round & 1) == 0;
            boolean done = first && other.done();
            waiter.interrupt();
            interrupted = true;
            return done || (!first && other.done());
        }

        /** Pauses for up to a few microseconds, to vary whether the other thread is about to wait, is spinning, or has parked. */
        private static void pause() {
            for (int i = (round++ & 15) * 20; i > 0; i--) {
                Thread.onSpinWait();
            }
        }

        /**
         * Returns whether either wait queue of the rendezvous channel has an entry, including a stale entry that should have been removed.
         */
        static boolean hasWaiter(Channel<Integer> rendezvous) {
            return rendezvous.exchange().maySend() || rendezvous.exchange().mayReceive();
        }

        static Duration shortTimeout() {
            return Duration.ofNanos((round++ & 15) * 1_000 + 1);
        }
    }
}
