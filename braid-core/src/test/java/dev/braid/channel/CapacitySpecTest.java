package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests how many elements each kind of channel accepts without a receiver, and when senders and receivers wait. */
class CapacitySpecTest {

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#bounded")
    void without_a_receiver_a_channel_accepts_elements_up_to_its_capacity(ChannelKind kind) {
        Channel<Integer> channel = kind.open();

        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < kind.capacity; i++) {
                assertThat(channel.trySend(i)).isTrue();
                assertThat(channel.size()).isEqualTo(i + 1);
            }
            assertThat(channel.trySend(-1)).isFalse();
            assertThat(channel.size()).isEqualTo(kind.capacity);

            for (int i = 0; i < kind.capacity; i++) {
                assertThat(channel.tryReceive()).contains(i);
                assertThat(channel.size()).isEqualTo(kind.capacity - i - 1);
            }
            assertThat(channel.tryReceive()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(SendMethod.class)
    void an_unlimited_channel_accepts_a_hundred_thousand_elements_without_a_receiver(SendMethod method)
            throws InterruptedException {
        Channel<Integer> channel = Channel.unlimited();

        for (int i = 0; i < 100_000; i++) {
            method.send(channel, i);
        }
        assertThat(channel.size()).isEqualTo(100_000);

        for (int i = 0; i < 100_000; i++) {
            assertThat(channel.receive()).isEqualTo(i);
        }
        assertThat(channel.size()).isZero();
        assertThat(channel.tryReceive()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void a_send_waits_only_when_the_channel_is_full(ChannelKind kind, ThreadKind thread, SendMethod method) throws InterruptedException {
        Channel<Integer> channel = kind.open();
        for (int i = 0; i < kind.capacity; i++) {
            method.send(channel, i); // runs on the test thread, so the test hangs if this send blocks
        }
        TestThread<Boolean> waiting = TestThread.run(thread, () -> method.send(channel, kind.capacity)).awaitParked();
        assertThat(channel.size()).as("the size, which must exclude the waiting sender's element").isEqualTo(kind.capacity);

        for (int i = 0; i <= kind.capacity; i++) {
            assertThat(channel.tryReceive()).as("each element, including the waiting sender's, must be available immediately").contains(i);
            assertThat(waiting.result()).as("one receive must unblock the sender").isTrue();
        }
        assertThat(channel.tryReceive()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void a_receive_waits_while_the_channel_is_empty(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        Channel<String> channel = kind.open();
        TestThread<String> waiting = TestThread.call(thread, () -> method.receive(channel)).awaitParked();

        assertThat(channel.trySend("one")).as("trySend to a waiting receiver").isTrue();
        assertThat(channel.size()).isZero();

        assertThat(waiting.result()).isEqualTo("one");
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void the_elements_of_all_waiting_senders_are_received(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<String> channel = kind.full();
        List<TestThread<Boolean>> senders = new ArrayList<>();
        for (int s = 0; s < 20; s++) {
            int number = s;
            senders.add(TestThread.run(thread, () -> channel.send("waited " + number)));
        }
        senders.forEach(TestThread::awaitParked);

        List<String> received = new ArrayList<>();
        for (int i = 0; i < kind.capacity + 20; i++) {
            received.add(channel.tryReceive().orElseThrow());
        }

        assertThat(received).doesNotHaveDuplicates();
        assertThat(received.subList(0, kind.capacity)).allMatch(element -> element.startsWith("before"));
        assertThat(received.subList(kind.capacity, received.size())).allMatch(element -> element.startsWith("waited"));
        TestThread.joinAll(senders);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void each_receive_from_a_full_channel_releases_one_waiting_sender(ChannelKind kind, ThreadKind thread) {
        Channel<String> channel = kind.full();
        List<TestThread<Boolean>> senders = new ArrayList<>();
        for (int s = 0; s < 3; s++) {
            senders.add(TestThread.run(thread, () -> channel.send("waited")).awaitParked());
        }

        assertThat(channel.tryReceive()).isPresent();

        assertThat(senders.get(0).result()).isTrue();
        channel.close();
        assertThat(senders.subList(1, 3)).extracting(TestThread::thrown).hasOnlyElementsOfType(ChannelClosedException.class);
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_rendezvous_send_returns_only_when_its_element_is_received(ThreadKind thread) {
        Channel<String> channel = Channel.rendezvous();
        TestThread<Boolean> sender = TestThread.run(thread, () -> channel.send("one")).awaitParked();

        assertThat(channel.size()).isZero();
        assertThat(sender.isAlive()).isTrue();
        assertThat(channel.tryReceive()).contains("one");

        assertThat(sender.result()).isTrue();
        assertThat(channel.tryReceive()).isEmpty();
    }

    @Test
    void a_rendezvous_needs_both_a_sender_and_a_receiver() {
        Channel<String> channel = Channel.rendezvous();

        assertThat(channel.trySend("one")).isFalse();
        assertThat(channel.tryReceive()).isEmpty();
        assertThat(channel.trySend("two")).isFalse();
        assertThat(channel.tryReceive()).isEqualTo(Optional.empty());
    }

    @Test
    void a_buffer_of_about_a_million_elements_enforces_its_exact_capacity() {
        Channel<Integer> channel = Channel.buffered(1_000_003);
        for (int i = 0; i < 1_000_003; i++) {
            channel.trySend(i);
        }

        assertThat(channel.size()).isEqualTo(1_000_003);
        assertThat(channel.trySend(-1)).isFalse();
        assertThat(channel.tryReceive()).contains(0);
        assertThat(channel.trySend(1_000_003)).isTrue();
        assertThat(channel.trySend(-1)).isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#withBuffer")
    void toString_shows_the_size_and_closed_state_but_not_the_elements(ChannelKind kind) {
        Channel<Integer> channel = kind.open();
        assertThat(channel.toString()).contains("0").doesNotContain("closed");

        channel.trySend(7777);

        assertThat(channel.toString()).contains("1").doesNotContain("7777");
        channel.close();
        assertThat(channel.toString()).contains("closed");
    }
}
