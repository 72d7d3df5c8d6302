package dev.braid.channel;

import static dev.braid.channel.UninterruptedCall.callUninterrupted;
import static org.openjdk.jcstress.annotations.Expect.ACCEPTABLE;
import static org.openjdk.jcstress.annotations.Expect.FORBIDDEN;

import java.util.concurrent.CancellationException;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.IZ_Result;
import org.openjdk.jcstress.infra.results.ZZZ_Result;
import org.openjdk.jcstress.infra.results.ZZ_Result;
import org.openjdk.jcstress.infra.results.Z_Result;

/**
 * Races closing a channel against sends, receives, selects and another close. Either an element is received or its send throws. These tests
 * also check that the cause is visible, that closing the last sender closes the channel, and that a drained channel is empty.
 */
public final class CloseStress {

    private CloseStress() {}

    /** Races a close against a send to a buffer that has free space. */
    @JCStressTest
    @Outcome(id = {"true, true, false", "false, false, false"}, expect = ACCEPTABLE, desc = "sent and available after the close, or neither")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received although the send threw, or received too late")
    @State
    public static class CloseAgainstSend extends ClosingChannel {
        private final Channel<Integer> channel = Channel.buffered(1);

        @Actor
        public void sender(ZZZ_Result r) {
            r.r1 = isSent(channel);
        }

        @Actor
        public void closer(ZZZ_Result r) {
            channel.close();
            r.r2 = isReceived(channel);
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            r.r3 = isReceived(channel);
        }
    }

    /** Races a close against a sender that is blocked, or about to block, on a full buffer. */
    @JCStressTest
    @Outcome(id = {"true, true", "false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received although the send threw")
    @State
    public static class CloseAgainstWaitingSend extends ClosingChannel {
        private final Channel<Integer> channel = Channel.buffered(1);

        public CloseAgainstWaitingSend() {
            channel.trySend(0);
        }

        @Actor
        public void sender(ZZ_Result r) {
            r.r1 = isSent(channel);
        }

        @Actor
        public void closer() {
            channel.tryReceive();
            channel.close();
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r2 = isReceived(channel);
        }
    }

    /** Races a close against a sender that is blocked, or about to block, on an unbuffered channel. */
    @JCStressTest
    @Outcome(id = {"true, true", "false, false"}, expect = ACCEPTABLE, desc = "sent and received, or neither")
    @Outcome(expect = FORBIDDEN, desc = "sent and lost, or received although the send threw")
    @State
    public static class CloseAgainstRendezvous extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();

        @Actor
        public void sender(ZZ_Result r) {
            r.r1 = isSent(channel);
        }

        @Actor
        public void closer(ZZ_Result r) {
            r.r2 = isReceived(channel);
            channel.close();
        }
    }

    /** The receiver gets every element sent before the channel was closed, and then sees the closing thread's earlier writes. */
    @JCStressTest
    @Outcome(id = "2, true", expect = ACCEPTABLE, desc = "all elements are received, then the closer's write is visible")
    @Outcome(expect = FORBIDDEN, desc = "drained although there was an element, or the write is not visible")
    @State
    public static class CloseAgainstReceive extends ClosingChannel {
        private final Channel<Integer> channel = Channel.unlimited();
        private int written;

        @Actor
        public void receiver(IZ_Result r) {
            while (callUninterrupted(channel::receiveOrEmpty).isPresent()) {
                r.r1++;
            }
            r.r2 = written == 1;
        }

        @Actor
        public void closer() {
            channel.trySend(1);
            channel.trySend(1);
            written = 1;
            channel.close();
        }
    }

    /** Races a close against {@code tryReceive}, which must not report that the channel is closed while an element remains. */
    @JCStressTest
    @Outcome(id = {"true, true", "false, false"}, expect = ACCEPTABLE, desc = "received before the channel is drained")
    @Outcome(expect = FORBIDDEN, desc = "drained although there is an element")
    @State
    public static class CloseAgainstTryReceive extends ClosingChannel {
        private final Channel<Integer> channel = Channel.buffered(1);

        @Actor
        public void receiver(ZZ_Result r) {
            for (int i = 0; i < 50 && !r.r2; i++) {
                try {
                    r.r1 |= channel.tryReceive().isPresent();
                } catch (ChannelClosedException e) {
                    r.r2 = true;
                }
            }
            r.r2 |= r.r1; // The close might not happen until after the last attempt, so receiving the element is enough.
        }

        @Actor
        public void closer() {
            channel.trySend(1);
            channel.close();
        }
    }

    /** A select is blocked, or about to block, on two channels. An element is sent to one of them, and then both are closed. */
    @JCStressTest
    @Outcome(id = {"true, false", "false, true"}, expect = ACCEPTABLE, desc = "one case is selected, and the element is received once")
    @Outcome(expect = FORBIDDEN, desc = "the element is lost, or received twice")
    @State
    public static class CloseAgainstSelect extends ClosingChannel {
        private final Channel<Integer> a = Channel.buffered(1);
        private final Channel<Integer> b = Channel.rendezvous();

        @Actor
        public void selector(ZZ_Result r) {
            r.r1 = callUninterrupted(() -> Select.<Boolean, RuntimeException>select(
                    Case.receive(a, element -> true, closed -> false), Case.receive(b, element -> false, closed -> false)));
        }

        @Actor
        public void closer() {
            a.trySend(1);
            a.close();
            b.close();
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r2 = isReceived(a);
        }
    }

    /** A receiver that finds the channel closed also sees the cause. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "closed with its cause")
    @Outcome(expect = FORBIDDEN, desc = "closed, but without its cause")
    @State
    public static class CauseAgainstReceive extends ClosingChannel {
        private final Channel<Integer> channel = Channel.buffered(1);
        private final Throwable cause = new CancellationException();

        @Actor
        public void receiver(Z_Result r) {
            try {
                callUninterrupted(channel::receive);
            } catch (ChannelClosedException e) {
                r.r1 = e.getCause() == cause;
            }
        }

        @Actor
        public void closer() {
            channel.close(cause);
        }
    }

    /** Although {@code isClosed} takes no lock, the cause is visible once that method has returned true. */
    @JCStressTest
    @Outcome(id = "true", expect = ACCEPTABLE, desc = "closed with its cause")
    @Outcome(expect = FORBIDDEN, desc = "closed, but without its cause")
    @State
    public static class CauseAgainstIsClosed extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();
        private final Throwable cause = new CancellationException();

        @Actor
        public void checker(Z_Result r) {
            while (!channel.isClosed()) {
                Thread.onSpinWait();
            }
            r.r1 = channel.closedException("").getCause() == cause;
        }

        @Actor
        public void closer() {
            channel.close(cause);
        }
    }

    /** When two threads close a channel concurrently, one cause wins and both threads see that cause. */
    @JCStressTest
    @Outcome(id = {"true, true, true", "false, false, true"}, expect = ACCEPTABLE, desc = "both see the same cause")
    @Outcome(expect = FORBIDDEN, desc = "the cause changes, or there is none")
    @State
    public static class CloseAgainstClose extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();
        private final Throwable one = new CancellationException();
        private final Throwable other = new CancellationException();

        @Actor
        public void one(ZZZ_Result r) {
            channel.close(one);
            r.r1 = channel.closedException("").getCause() == one;
        }

        @Actor
        public void other(ZZZ_Result r) {
            channel.close(other);
            r.r2 = channel.closedException("").getCause() != other;
        }

        @Arbiter
        public void arbiter(ZZZ_Result r) {
            Throwable cause = channel.closedException("").getCause();
            r.r3 = cause == (r.r1 ? one : other);
        }
    }

    /** When two of three senders are closed concurrently, the channel stays open until the third is closed. */
    @JCStressTest
    @Outcome(id = "false, true", expect = ACCEPTABLE, desc = "closed with the last")
    @Outcome(expect = FORBIDDEN, desc = "still open, or closed before the last")
    @State
    public static class LastSenders extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();
        private final Sender<Integer> one = channel.sender();
        private final Sender<Integer> other = channel.sender();
        private final Sender<Integer> last = channel.sender();

        @Actor
        public void one() {
            one.close();
        }

        @Actor
        public void other() {
            other.close();
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r1 = channel.isClosed();
            last.close();
            r.r2 = channel.isClosed();
        }
    }

    /** Closing the same sender from two threads decrements the count of open senders only once. */
    @JCStressTest
    @Outcome(id = "false, true", expect = ACCEPTABLE, desc = "the other sender keeps it open")
    @Outcome(expect = FORBIDDEN, desc = "closed although a sender is open, or never closed")
    @State
    public static class SenderClosedTwice extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();
        private final Sender<Integer> sender = channel.sender();
        private final Sender<Integer> last = channel.sender();

        @Actor
        public void one() {
            sender.close();
        }

        @Actor
        public void other() {
            sender.close();
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r1 = channel.isClosed();
            last.close();
            r.r2 = channel.isClosed();
        }
    }

    /**
     * The last sender is closed while another thread requests a new sender. Either the request fails, or the new sender keeps the channel
     * open.
     */
    @JCStressTest
    @Outcome(id = {"true, true", "false, false"}, expect = ACCEPTABLE, desc = "new sender and open, or refused and closed")
    @Outcome(expect = FORBIDDEN, desc = "new sender, but closed; or refused, and open forever")
    @State
    public static class LastSenderAgainstNext extends ClosingChannel {
        private final Channel<Integer> channel = Channel.rendezvous();
        private final Sender<Integer> last = channel.sender();

        @Actor
        public void next(ZZ_Result r) {
            try {
                channel.sender();
                r.r1 = true;
            } catch (ChannelClosedException e) {
                r.r1 = false;
            }
        }

        @Actor
        public void last() {
            last.close();
        }

        @Arbiter
        public void arbiter(ZZ_Result r) {
            r.r2 = !channel.isClosed();
        }
    }

    /** Operations on a channel that another thread closes. */
    abstract static class ClosingChannel {

        static boolean isSent(Channel<Integer> channel) {
            try {
                return callUninterrupted(() -> {
                    channel.send(1);
                    return true;
                });
            } catch (ChannelClosedException e) {
                return false;
            }
        }

        static boolean isReceived(Channel<Integer> channel) {
            try {
                return channel.tryReceive().filter(element -> element == 1).isPresent();
            } catch (ChannelClosedException e) {
                return false;
            }
        }
    }
}
