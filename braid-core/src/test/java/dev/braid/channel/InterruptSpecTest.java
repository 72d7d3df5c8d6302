package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An interrupt aborts a wait without sending or receiving an element. It does not undo a completed send or receive. */
class InterruptSpecTest {

    private static final int ROUNDS = 10;

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndSending")
    void a_send_on_an_interrupted_thread_throws_and_sends_nothing(ChannelKind kind, ThreadKind thread, SendMethod method) {
        Channel<String> channel = kind.open();
        // A receiver is waiting, so the send below would complete immediately if its thread were not interrupted.
        TestThread<String> receiver = TestThread.call(thread, channel::receive).awaitParked();

        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            Thread.currentThread().interrupt();
            method.send(channel, "one");
        });

        assertThat(sender.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(sender.wasInterrupted()).as("the sender's interrupt status after InterruptedException").isFalse();
        assertThat(channel.size()).isZero();
        assertThat(channel.trySend("two")).isTrue();
        assertThat(receiver.result()).isEqualTo("two");
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_receive_on_an_interrupted_thread_throws_and_takes_nothing(ChannelKind kind, ThreadKind thread, ReceiveMethod method)
            throws InterruptedException {
        Channel<String> channel = kind.open();
        TestThread<Boolean> sender = TestThread.run(thread, () -> channel.send("one"));
        if (kind == ChannelKind.RENDEZVOUS) {
            sender.awaitParked();
        } else {
            sender.join();
        }

        TestThread<String> receiver = TestThread.call(thread, () -> {
            Thread.currentThread().interrupt();
            return method.receive(channel);
        });

        assertThat(receiver.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(receiver.wasInterrupted()).isFalse();
        assertThat(channel.tryReceive()).contains("one");
        assertThat(sender.result()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void methods_with_a_zero_or_negative_timeout_throw_on_an_interrupted_thread(ThreadKind thread) {
        Channel<String> channel = Channel.buffered(2);
        channel.trySend("one");

        TestThread<Boolean> sender = TestThread.call(thread, () -> {
            Thread.currentThread().interrupt();
            return channel.trySend("two", Duration.ZERO);
        });
        TestThread<Optional<String>> receiver = TestThread.call(thread, () -> {
            Thread.currentThread().interrupt();
            return channel.tryReceive(Duration.ofNanos(-1));
        });

        assertThat(sender.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(receiver.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(channel.size()).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void a_sender_that_is_interrupted_while_it_waits_has_sent_nothing(ChannelKind kind, ThreadKind thread, SendMethod method)
            throws InterruptedException {
        Channel<String> channel = kind.full();
        TestThread<Boolean> sender = TestThread.run(thread, () -> method.send(channel, "interrupted")).awaitParked();
        TestThread<Boolean> next = TestThread.run(thread, () -> method.send(channel, "next")).awaitParked();

        sender.interrupt();

        assertThat(sender.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(sender.wasInterrupted()).isFalse();
        for (int i = 0; i < kind.capacity; i++) {
            assertThat(channel.tryReceive()).contains("before " + i);
        }
        assertThat(channel.tryReceive()).contains("next");
        assertThat(channel.tryReceive()).isEmpty();
        assertThat(next.result()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_receiver_that_is_interrupted_while_it_waits_has_taken_nothing(ChannelKind kind, ThreadKind thread, ReceiveMethod method)
            throws InterruptedException {
        Channel<String> channel = kind.open();
        TestThread<String> receiver = TestThread.call(thread, () -> method.receive(channel)).awaitParked();
        TestThread<String> next = TestThread.call(thread, () -> method.receive(channel)).awaitParked();

        receiver.interrupt();

        assertThat(receiver.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(receiver.wasInterrupted()).isFalse();
        assertThat(channel.trySend("one")).isTrue();
        assertThat(next.result()).isEqualTo("one");
        assertThat(channel.trySend("two")).as("trySend with no receiver left waiting").isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(channel.tryReceive()).isEqualTo(kind == ChannelKind.RENDEZVOUS ? Optional.empty() : Optional.of("two"));
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void a_late_interrupt_does_not_undo_a_send_and_the_thread_stays_interrupted(
            ChannelKind kind, ThreadKind thread, SendMethod method) throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.full();
            TestThread<Boolean> sender = TestThread.run(thread, () -> {
                        method.send(channel, "one");
                        untilInterrupted();
                    })
                    .awaitParked();

            assertThat(channel.tryReceive()).isPresent(); // makes room for the sender's element, which is then sent
            sender.interrupt();

            assertThat(sender.result()).isTrue();
            assertThat(sender.wasInterrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_late_interrupt_does_not_undo_a_receive_and_the_thread_stays_interrupted(
            ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.open();
            TestThread<String> receiver = TestThread.call(thread, () -> {
                        String element = method.receive(channel);
                        untilInterrupted();
                        return element;
                    })
                    .awaitParked();

            assertThat(channel.trySend("one")).isTrue();
            receiver.interrupt();

            assertThat(receiver.result()).isEqualTo("one");
            assertThat(receiver.wasInterrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_receiver_interrupted_during_a_send_either_gets_the_element_or_throws_without_taking_it(
            ChannelKind kind, ThreadKind thread, ReceiveMethod method)
            throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.open();
            var received = new AtomicReference<>("nothing");
            TestThread<String> receiver = TestThread.call(thread, () -> {
                        received.set(method.receive(channel));
                        untilInterrupted();
                        return received.get();
                    })
                    .awaitParked();
            TestThread<Boolean> interrupter = TestThread.run(thread, receiver::interrupt);

            boolean sent = channel.trySend("one"); // on a rendezvous channel, this succeeds only if the receiver is still waiting

            interrupter.join();
            if (receiver.returned()) {
                assertThat(sent).isTrue();
                assertThat(receiver.result()).isEqualTo("one");
                assertThat(channel.tryReceive()).as("a duplicate of the received element").isEmpty();
            } else {
                assertThat(receiver.thrown()).isInstanceOf(InterruptedException.class);
                assertThat(channel.tryReceive()).isEqualTo(sent ? Optional.of("one") : Optional.empty());
                assertThat(received).hasValue("nothing");
            }
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void a_sender_interrupted_during_a_receive_either_sends_its_element_or_throws_without_sending(
            ChannelKind kind, ThreadKind thread, SendMethod method)
            throws InterruptedException {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> channel = kind.full();
            TestThread<Boolean> sender = TestThread.run(thread, () -> {
                        method.send(channel, "one");
                        untilInterrupted();
                    })
                    .awaitParked();
            TestThread<Boolean> interrupter = TestThread.run(thread, sender::interrupt);

            int found = channel.tryReceive().filter("one"::equals).isPresent() ? 1 : 0;

            interrupter.join();
            boolean sent = sender.returned();
            if (!sent) {
                assertThat(sender.thrown()).isInstanceOf(InterruptedException.class);
            }
            for (Optional<String> next = channel.tryReceive(); next.isPresent(); next = channel.tryReceive()) {
                found += next.filter("one"::equals).isPresent() ? 1 : 0;
            }
            assertThat(found).isEqualTo(sent ? 1 : 0);
        }
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void methods_that_do_not_block_ignore_interrupts(ChannelKind kind) {
        Channel<String> channel = kind.open();
        Thread.currentThread().interrupt();

        boolean sent = channel.trySend("one");
        Optional<String> received = channel.tryReceive();
        channel.size();
        channel.sender().close();
        channel.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(sent).isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(received.isPresent()).isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(channel.isClosed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void an_interrupt_takes_precedence_over_a_closed_channel(ChannelKind kind) {
        Channel<String> channel = kind.open();
        channel.close();

        Thread.currentThread().interrupt();
        assertThatThrownBy(channel::receiveOrEmpty).isInstanceOf(InterruptedException.class);
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> channel.send("one")).isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }

    private static void untilInterrupted() {
        while (!Thread.currentThread().isInterrupted()) {
            Thread.yield();
        }
    }
}
