package dev.braid.channel;

import static dev.braid.channel.UninterruptedCall.callUninterrupted;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.III_Result;
import org.openjdk.jcstress.infra.results.IIZ_Result;
import org.openjdk.jcstress.infra.results.II_Result;

/**
 * Races selects against other selects, sends and receives, and checks that each select performs exactly one case. In some tests, two
 * selects list the same channels in opposite orders. In others, a select waits in two queues, and two threads try to complete that select
 * simultaneously.
 */
public final class SelectStress {

    private static final int TIMES = 4;

    private SelectStress() {}

    /**
     * Two selects list the same two channels in opposite orders. The selects exchange elements without deadlocking on the channels' locks.
     */
    @JCStressTest
    @Outcome(id = "4, 4", expect = ACCEPTABLE, desc = "all elements are received, with their contents visible")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost, or its contents are not visible")
    @State
    public static class SelectAgainstSelect extends HandOverStress.Transfer {
        private final Channel<HandOverStress.Element> a = Channel.rendezvous();
        private final Channel<HandOverStress.Element> b = Channel.rendezvous();

        @Actor
        public void sender(II_Result r) {
            for (int i = 0; i < TIMES; i++) {
                HandOverStress.Element element = newElement(i);
                r.r1 += callUninterrupted(() ->
                        Select.<Integer, RuntimeException>select(Case.send(a, element, () -> 1), Case.send(b, element, () -> 1)));
            }
        }

        @Actor
        public void receiver(II_Result r) {
            for (int i = 0; i < TIMES; i++) {
                int number = i + 1;
                r.r2 += callUninterrupted(() -> Select.<Integer, RuntimeException>select(
                        Case.receive(b, element -> element.number == number ? 1 : 0),
                        Case.receive(a, element -> element.number == number ? 1 : 0)));
            }
        }
    }

    /** Two threads each use a select to send and receive, and they list the same two buffered channels in opposite orders. */
    @JCStressTest
    @Outcome(id = "0, 0", expect = ACCEPTABLE, desc = "the received elements are those that were sent, and both threads end")
    @Outcome(expect = FORBIDDEN, desc = "an element is lost or duplicated")
    @State
    public static class CrossedSelects {
        private final Channel<Integer> a = Channel.buffered(1);
        private final Channel<Integer> b = Channel.buffered(1);
        private int first;
        private int second;

        @Actor
        public void one() {
            for (int i = 1; i <= TIMES; i++) {
                int element = i;
                first += callUninterrupted(() -> Select.<Integer, RuntimeException>select(
                        Case.send(a, element, () -> element), Case.receive(b, received -> -received), Case.otherwise(() -> 0)));
            }
        }

        @Actor
        public void other() {
            for (int i = 1; i <= TIMES; i++) {
                int element = 100 * i;
                second += callUninterrupted(() -> Select.<Integer, RuntimeException>select(
                        Case.send(b, element, () -> element), Case.receive(a, received -> -received), Case.otherwise(() -> 0)));
            }
        }

        @Arbiter
        public void arbiter(II_Result r) {
            r.r1 = first + second - a.tryReceive().orElse(0) - b.tryReceive().orElse(0);
            r.r2 = a.size() + b.size();
        }
    }

    /** A select waiting to receive from two channels gets exactly one element, even if two senders arrive simultaneously. */
    @JCStressTest
    @Outcome(id = {"1, 0, 1", "0, 1, 2"}, expect = ACCEPTABLE, desc = "one element is sent, and the select receives it")
    @Outcome(expect = FORBIDDEN, desc = "both or neither are sent, or the select receives the other element")
    @State
    public static class TwoSendersAtOneSelect extends WaitingSelect {
        private final Exchange a = Exchange.rendezvous();
        private final Exchange b = Exchange.over(new RingBuffer(1));
        private final WaitEntry inA = new WaitEntry(waiter, 0, null);
        private final WaitEntry inB = new WaitEntry(waiter, 1, null);

        public TwoSendersAtOneSelect() {
            a.receiveOrQueue(inA);
            b.receiveOrQueue(inB);
        }

        @Actor
        public void one(III_Result r) {
            r.r1 = trySend(a, 1);
        }

        @Actor
        public void other(III_Result r) {
            r.r2 = b.trySend(2) == Exchange.SendResult.SENT && b.size() == 0 ? 1 : 0;
        }

        @Arbiter
        public void arbiter(III_Result r) {
            r.r3 = (Integer) Exchange.outcome(waiter.claimedCase() == 0 ? inA : inB);
        }
    }

    /** A select waiting to send to two channels sends only once, even if two receivers arrive simultaneously. */
    @JCStressTest
    @Outcome(id = {"1, 0, true", "0, 1, true"}, expect = ACCEPTABLE, desc = "one has received it")
    @Outcome(expect = FORBIDDEN, desc = "both or neither have received it")
    @State
    public static class TwoReceiversAtOneSelect extends WaitingSelect {
        private final Exchange a = Exchange.rendezvous();
        private final Exchange b = Exchange.rendezvous();

        public TwoReceiversAtOneSelect() {
            a.sendOrQueue(new WaitEntry(waiter, 0, 1));
            b.sendOrQueue(new WaitEntry(waiter, 1, 1));
        }

        @Actor
        public void one(IIZ_Result r) {
            r.r1 = a.tryReceive() == Exchange.NOTHING ? 0 : 1;
        }

        @Actor
        public void other(IIZ_Result r) {
            r.r2 = b.tryReceive() == Exchange.NOTHING ? 0 : 1;
        }

        @Arbiter
        public void arbiter(IIZ_Result r) {
            r.r3 = waiter.claimedCase() >= 0;
        }
    }

    /** A select that is queued and has not yet checked its outcome. */
    abstract static class WaitingSelect {
        final ChannelWaiter waiter = new ChannelWaiter();

        static int trySend(Exchange exchange, int element) {
            return exchange.trySend(element) == Exchange.SendResult.SENT ? 1 : 0;
        }
    }
}
