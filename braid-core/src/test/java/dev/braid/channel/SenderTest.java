package dev.braid.channel;

import static dev.braid.channel.Case.sendRun;
import static dev.braid.channel.Select.select;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A channel closes itself when the last sender from {@link Channel#sender()} is closed. */
class SenderTest {

    private final IOException cause = new IOException("disk on fire");

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void the_last_sender_to_be_closed_closes_the_channel(ChannelKind kind) throws InterruptedException {
        Channel<String> channel = kind.open();
        Sender<String> one = channel.sender();
        Sender<String> two = channel.sender();

        two.close();
        assertThat(two.isClosed()).isTrue();
        assertThat(one.isClosed()).isFalse();
        assertThat(channel.isClosed()).isFalse();

        one.close();
        assertThat(channel.isClosed()).isTrue();
        assertThat(channel.receiveOrEmpty()).isEmpty();
    }

    @Test
    void a_sender_that_is_closed_twice_counts_once() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> one = channel.sender();
        Sender<String> two = channel.sender();
        Sender<String> three = channel.sender();

        one.close();
        one.close();
        one.close();
        assertThat(channel.isClosed()).isFalse();
        two.close();
        two.close();
        assertThat(channel.isClosed()).isFalse();

        assertThat(three.trySend("one")).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void closing_a_sender_does_not_abort_its_waiting_send_while_other_senders_are_open(ThreadKind thread) throws InterruptedException {
        Channel<String> channel = Channel.rendezvous();
        Sender<String> one = channel.sender();
        Sender<String> two = channel.sender();
        TestThread<Boolean> sends = TestThread.run(thread, () -> one.send("one")).awaitParked();

        one.close();

        assertThat(channel.receive()).isEqualTo("one");
        assertThat(sends.result()).isTrue();
        two.close();
    }

    @Test
    void new_senders_can_be_created_while_any_sender_is_open() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> last = channel.sender();
        for (int i = 0; i < 10; i++) {
            Sender<String> next = channel.sender();
            last.close();
            assertThat(channel.isClosed()).isFalse();
            last = next;
        }

        last.close();

        assertThat(channel.isClosed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void requesting_a_sender_from_a_closed_channel_throws(ChannelKind kind) {
        Channel<String> channel = kind.open();
        channel.close(cause);
        assertThatThrownBy(channel::sender).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);

        Channel<String> another = kind.open();
        another.sender().close();
        assertThatThrownBy(another::sender).isInstanceOf(ChannelClosedException.class).hasNoCause();
    }

    @Test
    void a_closed_sender_sends_nothing_even_though_the_channel_is_open() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> closed = channel.sender();
        Sender<String> open = channel.sender();
        closed.close();

        assertThatThrownBy(() -> closed.send("one")).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThatThrownBy(() -> closed.trySend("one")).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThatThrownBy(() -> closed.trySend("one", Duration.ofDays(1))).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThatThrownBy(() -> select(sendRun(closed, "one", () -> {}))).isInstanceOf(ChannelClosedException.class).hasNoCause();

        assertThat(channel.size()).isZero();
        assertThat(open.trySend("two")).isTrue();
        assertThat(channel.tryReceive()).contains("two");
    }

    @Test
    void one_sender_may_close_the_channel_with_a_cause_while_others_are_open() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> failing = channel.sender();
        Sender<String> other = channel.sender();
        other.trySend("one");

        failing.close(cause);

        assertThat(failing.isClosed()).isTrue();
        assertThat(other.isClosed()).isTrue();
        assertThatThrownBy(() -> other.trySend("two")).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        other.close();
        assertThat(channel.tryReceive()).contains("one");
        assertThatThrownBy(channel::tryReceive).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
    }

    @Test
    void closing_with_a_cause_has_no_effect_after_the_last_sender_was_closed() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> only = channel.sender();

        only.close();
        only.close(cause);

        assertThatThrownBy(channel::tryReceive).isInstanceOf(ChannelClosedException.class).hasNoCause();
    }

    @Test
    void closing_the_channel_closes_its_senders() {
        Channel<String> channel = Channel.unlimited();
        Sender<String> sender = channel.sender();

        channel.close(cause);

        assertThat(sender.isClosed()).isTrue();
        assertThatThrownBy(() -> sender.trySend("one")).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        sender.close();
    }

    @Test
    void a_channel_stays_open_if_no_counted_sender_is_ever_created() {
        Channel<String> channel = Channel.unlimited();

        assertThat(channel.trySend("one")).isTrue();

        assertThat(channel.isClosed()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void closing_the_last_sender_wakes_threads_that_are_waiting_to_send(ChannelKind kind, ThreadKind thread) {
        Channel<String> channel = kind.full();
        Sender<String> own = channel.sender();
        TestThread<Boolean> waiting = TestThread.run(thread, () -> own.send("waits")).awaitParked();

        own.close();

        assertThat(waiting.thrown()).isInstanceOf(ChannelClosedException.class);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void a_channel_closes_after_all_its_concurrent_senders_are_done(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        for (int round = 0; round < 20; round++) {
            Channel<Integer> channel = kind.open();
            List<TestThread<Boolean>> senders = new ArrayList<>();
            Sender<Integer> first = channel.sender();
            first.closeAfter(() -> {
                for (int s = 0; s < 8; s++) {
                    Sender<Integer> own = channel.sender();
                    senders.add(TestThread.run(thread, () -> {
                        own.closeAfter(() -> {
                            for (int i = 0; i < 20; i++) {
                                own.send(i);
                            }
                        });
                    }));
                }
                assertThat(first.isClosed()).isFalse();
            });

            var received = new AtomicInteger();
            channel.receiveEach(element -> received.incrementAndGet());

            assertThat(received).hasValue(8 * 20);
            TestThread.joinAll(senders);
            assertThat(senders).allMatch(TestThread::returned);
        }
    }
}
