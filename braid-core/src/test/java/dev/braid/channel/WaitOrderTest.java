package dev.braid.channel;

import static dev.braid.channel.Case.receiveRun;
import static dev.braid.channel.Case.sendRun;
import static dev.braid.channel.Select.select;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Waiting threads are served in FIFO order. */
class WaitOrderTest {

    private static final int WAITING = 6;

    /**
     * The number of times that each busy thread may overtake a waiting thread on an unbuffered channel. This leaves a margin above the
     * documented limit of 32.
     */
    private static final int MAX_OVERTAKES_PER_THREAD = 100;

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void parked_senders_are_served_in_arrival_order(ChannelKind kind, ThreadKind thread, SendMethod method) {
        Channel<String> channel = kind.full();
        List<TestThread<Boolean>> senders = new ArrayList<>();
        for (int s = 0; s < WAITING; s++) {
            String element = "waited " + s;
            senders.add(TestThread.run(thread, () -> method.send(channel, element)).awaitParked());
        }

        for (int i = 0; i < kind.capacity; i++) {
            assertThat(channel.tryReceive()).contains("before " + i);
        }
        for (int s = 0; s < WAITING; s++) {
            assertThat(channel.tryReceive()).contains("waited " + s);
        }
        TestThread.joinAll(senders);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void parked_receivers_are_served_in_arrival_order(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        Channel<Integer> channel = kind.open();
        List<TestThread<Integer>> receivers = new ArrayList<>();
        for (int r = 0; r < WAITING; r++) {
            receivers.add(TestThread.call(thread, () -> method.receive(channel)).awaitParked());
        }

        for (int r = 0; r < WAITING; r++) {
            assertThat(channel.trySend(r)).isTrue();
        }

        for (int r = 0; r < WAITING; r++) {
            assertThat(receivers.get(r).result()).isEqualTo(r);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void an_interrupted_receiver_does_not_change_the_order_of_the_others(ChannelKind kind, ThreadKind thread) {
        Channel<Integer> channel = kind.open();
        List<TestThread<Integer>> receivers = new ArrayList<>();
        for (int r = 0; r < WAITING; r++) {
            receivers.add(TestThread.call(thread, channel::receive).awaitParked());
        }
        for (int gone : new int[] {0, 2, WAITING - 1}) {
            receivers.get(gone).interrupt();
            assertThat(receivers.get(gone).thrown()).isInstanceOf(InterruptedException.class);
        }
        receivers.add(TestThread.call(thread, channel::receive).awaitParked());

        int[] left = {1, 3, 4, WAITING};
        for (int r : left) {
            assertThat(channel.trySend(r)).isTrue();
        }

        for (int r : left) {
            assertThat(receivers.get(r).result()).isEqualTo(r);
        }
        assertThat(channel.trySend(-1)).isEqualTo(kind != ChannelKind.RENDEZVOUS);
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void selects_and_plain_sends_wait_in_the_same_queue(ThreadKind thread) {
        Channel<String> channel = Channel.rendezvous();
        List<String> sent = List.of("0", "1", "2", "3");
        List<TestThread<Boolean>> senders = new ArrayList<>();
        senders.add(TestThread.run(thread, () -> channel.send("0")).awaitParked());
        senders.add(TestThread.run(thread, () -> select(sendRun(channel, "1", () -> {}))).awaitParked());
        senders.add(TestThread.run(thread, () -> channel.send("2")).awaitParked());
        senders.add(TestThread.run(thread, () -> select(
                        receiveRun(Channel.<String>rendezvous(), element -> {}),
                        sendRun(channel, "3", () -> {})))
                .awaitParked());

        for (String element : sent) {
            assertThat(channel.tryReceive()).contains(element);
        }
        TestThread.joinAll(senders);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_sender_that_waits_is_not_overtaken_forever(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        for (int busy = 1; busy <= 3; busy++) {
            Channel<String> channel = kind.open();
            var stop = new AtomicBoolean();
            List<TestThread<Boolean>> senders = new ArrayList<>();
            for (int s = 0; s < busy; s++) {
                senders.add(TestThread.run(thread, () -> {
                    while (!stop.get()) {
                        channel.send("busy");
                    }
                }));
            }

            for (int round = 0; round < 10; round++) {
                TestThread<Boolean> patient = TestThread.run(thread, () -> channel.send("patient"));
                int since = 0;
                boolean waits = false;
                while (!channel.receive().equals("patient")) {
                    waits |= patient.isWaiting();
                    since += waits ? 1 : 0;
                }
                assertThat(since).isLessThanOrEqualTo(kind.capacity + maxServedAhead(kind, busy));
                patient.join();
            }

            stop.set(true);
            while (senders.stream().anyMatch(TestThread::isAlive)) {
                channel.tryReceive();
                Thread.yield();
            }
            TestThread.joinAll(senders);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void a_receiver_that_waits_is_not_overtaken_forever(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        for (int busy = 1; busy <= 3; busy++) {
            Channel<Integer> channel = kind.open();
            List<TestThread<Boolean>> receivers = new ArrayList<>();
            for (int r = 0; r < busy; r++) {
                receivers.add(TestThread.run(thread, () -> channel.receiveEach(element -> {})));
            }

            for (int round = 0; round < 10; round++) {
                TestThread<Integer> patient = TestThread.call(thread, channel::receive);
                int sent = 0;
                int waitedAt = Integer.MAX_VALUE;
                while (patient.isAlive()) {
                    if (waitedAt == Integer.MAX_VALUE && patient.isWaiting()) {
                        waitedAt = sent;
                    }
                    if (kind == ChannelKind.RENDEZVOUS || channel.size() == 0) {
                        channel.send(sent++);
                    }
                }
                // Any number of elements may be sent before the receiver is seen waiting. After that, only a bounded number may go to other
                // receivers.
                assertThat(patient.result() - Math.min(waitedAt, patient.result())).isLessThanOrEqualTo(maxServedAhead(kind, busy));
            }

            channel.close();
            TestThread.joinAll(receivers);
        }
    }

    /** Returns how many operations may complete ahead of a waiting thread while {@code busy} other threads send or receive continuously. */
    private static int maxServedAhead(ChannelKind kind, int busy) {
        return kind == ChannelKind.RENDEZVOUS ? (busy + 1) * MAX_OVERTAKES_PER_THREAD : busy + 1;
    }
}
