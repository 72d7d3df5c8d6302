package dev.braid.channel;

import static dev.braid.channel.UninterruptedCall.callUninterrupted;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.II_Result;
import org.openjdk.jcstress.infra.results.I_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/**
 * Checks that elements sent between threads arrive exactly once and in order, and that the sender's earlier writes are visible to the
 * receiver.
 */
public final class HandOverStress {

    private HandOverStress() {}

    /** Transfers elements through an unbuffered channel, where either the sender or the receiver must wait. */
    @JCStressTest
    @Outcome(id = "4", expect = ACCEPTABLE, desc = "all elements, in order, with their contents visible")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost or out of order, or its contents are not visible")
    @State
    public static class ThroughRendezvous extends Transfer {
        private final Channel<Element> channel = Channel.rendezvous();

        @Actor
        public void sender() {
            send(4, channel);
        }

        @Actor
        public void receiver(I_Result r) {
            r.r1 = receive(4, channel);
        }
    }

    /** Transfers elements through a small buffer that repeatedly fills and empties. */
    @JCStressTest
    @Outcome(id = "16", expect = ACCEPTABLE, desc = "all elements, in order, with their contents visible")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost or out of order, or its contents are not visible")
    @State
    public static class ThroughBuffer extends Transfer {
        private final Channel<Element> channel = Channel.buffered(2);

        @Actor
        public void sender() {
            send(16, channel);
        }

        @Actor
        public void receiver(I_Result r) {
            r.r1 = receive(16, channel);
        }
    }

    /** Transfers enough elements through an unbounded buffer to cross the boundaries between its arrays. */
    @JCStressTest
    @Outcome(id = "150", expect = ACCEPTABLE, desc = "all elements, in order, with their contents visible")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost or out of order, or its contents are not visible")
    @State
    public static class ThroughUnlimited extends Transfer {
        private final Channel<Element> channel = Channel.unlimited();

        @Actor
        public void sender() {
            send(150, channel);
        }

        @Actor
        public void receiver(I_Result r) {
            r.r1 = receive(150, channel);
        }
    }

    /** Both threads send and receive: no element is lost or duplicated. */
    @JCStressTest
    @Outcome(id = "0, 0", expect = ACCEPTABLE, desc = "the received elements are those that were sent")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost or duplicated")
    @State
    public static class BothWays {
        private static final int TIMES = 32;

        private final Channel<Integer> channel = Channel.buffered(3);
        private final Balance first = new Balance();
        private final Balance second = new Balance();

        @Actor
        public void one() {
            sendAndReceive(first, 1);
        }

        @Actor
        public void other() {
            sendAndReceive(second, 1000);
        }

        private void sendAndReceive(Balance balance, int first) {
            for (int i = 0; i < TIMES; i++) {
                if (channel.trySend(first + i)) {
                    balance.count++;
                    balance.sum += first + i;
                }
                receive(balance);
            }
        }

        private boolean receive(Balance balance) {
            Integer received = channel.tryReceive().orElse(null);
            if (received == null) {
                return false;
            }
            balance.count--;
            balance.sum -= received;
            return true;
        }

        @Arbiter
        public void arbiter(II_Result r) {
            while (receive(first)) {
                // empties the channel
            }
            r.r1 = first.count + second.count;
            r.r2 = first.sum + second.sum;
        }

        private static final class Balance {
            int count;
            int sum;
        }
    }

    /** {@code size} returns only values that the channel's size actually had at some point. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "none or one")
    @Outcome(expect = FORBIDDEN, desc = "a size that the channel never had")
    @State
    public static class SizeAgainstBoth {
        private static final int TIMES = 64;

        private final Channel<Integer> channel = Channel.buffered(2);

        @Actor
        public void both() {
            for (int i = 0; i < TIMES; i++) {
                channel.trySend(i);
                channel.tryReceive();
            }
        }

        @Actor
        public void size(Z_Result r) {
            r.r1 = true;
            for (int i = 0; i < TIMES; i++) {
                int size = channel.size();
                r.r1 &= size == 0 || size == 1;
            }
        }
    }

    /** An element with a plain field. The field is written without synchronization before the element is sent. */
    static final class Element {
        int number;
    }

    /** Sends numbered elements, and checks them on the other side. */
    abstract static class Transfer {

        static void send(int count, Channel<Element> channel) {
            callUninterrupted(() -> {
                for (int i = 0; i < count; i++) {
                    channel.send(newElement(i));
                }
                return count;
            });
        }

        static Element newElement(int number) {
            var element = new Element();
            element.number = number + 1;
            return element;
        }

        /** Returns how many elements arrived in order with their numbers visible. */
        static int receive(int count, Channel<Element> channel) {
            int correct = 0;
            for (int i = 0; i < count; i++) {
                correct += callUninterrupted(channel::receive).number == i + 1 ? 1 : 0;
            }
            return correct;
        }
    }
}
