package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A closed channel rejects new elements, delivers its buffered elements, and then reports why it was closed. */
class CloseSpecTest {

    private final IOException cause = new IOException("disk on fire");
    private final IOException another = new IOException("and another");

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndSending")
    void sending_to_a_closed_channel_throws_and_sends_nothing(
            ChannelKind kind, ThreadKind thread, SendMethod method) throws InterruptedException {
        Channel<String> channel = kind.open();
        channel.close();

        assertThat(TestThread.run(thread, () -> method.send(channel, "one")).thrown())
                .isInstanceOf(ChannelClosedException.class)
                .hasMessageContaining("closed")
                .hasNoCause();
        assertThatThrownBy(() -> channel.trySend("one")).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThatThrownBy(() -> channel.trySend("one", Duration.ZERO)).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThat(channel.size()).isZero();
        assertThat(channel.receiveOrEmpty()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndSending")
    void sending_to_a_channel_closed_with_a_cause_reports_that_cause(ChannelKind kind, ThreadKind thread, SendMethod method) {
        Channel<String> channel = kind.open();
        channel.close(cause);

        assertThat(TestThread.run(thread, () -> method.send(channel, "one")).thrown())
                .isInstanceOf(ChannelClosedException.class)
                .hasMessageContaining("disk on fire")
                .cause().isSameAs(cause);
        assertThatThrownBy(() -> channel.trySend("one")).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void receivers_get_all_elements_before_they_see_that_the_channel_is_closed(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        int sent = Math.min(kind.capacity, 20);
        Channel<String> channel = kind.open();
        for (int i = 0; i < sent; i++) {
            channel.trySend("before " + i);
        }
        channel.close();
        assertThat(channel.isClosed()).isTrue();
        assertThat(channel.size()).isEqualTo(sent);

        for (int i = 0; i < sent; i++) {
            assertThat(TestThread.call(thread, () -> method.receive(channel)).result()).isEqualTo("before " + i);
        }

        for (int again = 0; again < 2; again++) {
            Throwable thrown = TestThread.call(thread, () -> method.receive(channel)).thrown();
            if (method.throwsWhenDrained()) {
                assertThat(thrown).isInstanceOf(ChannelClosedException.class).hasMessageContaining("closed").hasNoCause();
            } else {
                assertThat(thrown).isInstanceOf(ReceiveMethod.DrainedException.class);
            }
            assertThatThrownBy(channel::tryReceive).isInstanceOf(ChannelClosedException.class).hasNoCause();
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void receivers_get_all_elements_before_they_see_the_cause(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        int sent = Math.min(kind.capacity, 20);
        Channel<String> channel = kind.open();
        for (int i = 0; i < sent; i++) {
            channel.trySend("before " + i);
        }
        channel.close(cause);

        for (int i = 0; i < sent; i++) {
            assertThat(TestThread.call(thread, () -> method.receive(channel)).result()).isEqualTo("before " + i);
        }

        for (int again = 0; again < 2; again++) {
            assertThat(TestThread.call(thread, () -> method.receive(channel)).thrown())
                    .isInstanceOf(ChannelClosedException.class)
                    .hasMessageContaining("disk on fire")
                    .cause().isSameAs(cause);
            assertThatThrownBy(channel::tryReceive).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
            assertThatThrownBy(() -> channel.tryReceive(Duration.ZERO)).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThreadAndSending")
    void closing_wakes_waiting_senders_without_sending_their_elements(ChannelKind kind, ThreadKind thread, SendMethod method) {
        for (boolean withCause : new boolean[] {false, true}) {
            Channel<String> channel = kind.full();
            List<TestThread<Boolean>> senders = new ArrayList<>();
            for (int s = 0; s < 3; s++) {
                senders.add(TestThread.run(thread, () -> method.send(channel, "waits")));
            }
            senders.forEach(TestThread::awaitParked);

            close(channel, withCause);

            assertThat(senders).extracting(TestThread::thrown).allSatisfy(thrown -> assertThat(thrown)
                    .isInstanceOf(ChannelClosedException.class)
                    .extracting(Throwable::getCause)
                    .isSameAs(withCause ? cause : null));
            for (int i = 0; i < kind.capacity; i++) {
                assertThat(channel.tryReceive()).contains("before " + i);
            }
            assertThatThrownBy(channel::tryReceive).isInstanceOf(ChannelClosedException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThreadAndReceiving")
    void closing_wakes_waiting_receivers(ChannelKind kind, ThreadKind thread, ReceiveMethod method) {
        for (boolean withCause : new boolean[] {false, true}) {
            Channel<String> channel = kind.open();
            List<TestThread<String>> receivers = new ArrayList<>();
            for (int r = 0; r < 3; r++) {
                receivers.add(TestThread.call(thread, () -> method.receive(channel)));
            }
            receivers.forEach(TestThread::awaitParked);

            close(channel, withCause);

            assertThat(receivers).extracting(TestThread::thrown).allSatisfy(thrown -> {
                if (withCause || method.throwsWhenDrained()) {
                    assertThat(thrown)
                            .isInstanceOf(ChannelClosedException.class)
                            .extracting(Throwable::getCause)
                            .isSameAs(withCause ? cause : null);
                } else {
                    assertThat(thrown).isInstanceOf(ReceiveMethod.DrainedException.class);
                }
            });
        }
    }

    private void close(Channel<?> channel, boolean withCause) {
        if (withCause) {
            channel.close(cause);
        } else {
            channel.close();
        }
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void only_the_first_call_to_close_takes_effect(ChannelKind kind) throws InterruptedException {
        Channel<String> first = kind.open();
        first.close(cause);
        first.close(another);
        first.close();
        assertThatThrownBy(first::receive).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);

        Channel<String> second = kind.open();
        second.close();
        second.close(cause);
        assertThat(second.receiveOrEmpty()).isEmpty();
        assertThatThrownBy(second::receive).isInstanceOf(ChannelClosedException.class).hasNoCause();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void a_channel_is_open_until_it_is_closed(ChannelKind kind) {
        Channel<String> channel = kind.open();
        assertThat(channel.isClosed()).isFalse();

        channel.close();

        assertThat(channel.isClosed()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void every_element_sent_before_a_concurrent_close_is_received(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        for (int round = 0; round < 20; round++) {
            Channel<Integer> channel = kind.open();
            List<Integer> sent = new ArrayList<>();
            TestThread<Boolean> sender = TestThread.run(thread, () -> {
                for (int i = 0; i < 1_000; i++) {
                    channel.send(i);
                    sent.add(i);
                }
                while (!channel.isClosed()) {
                    Polling.pause();
                }
                channel.send(-1);
            });
            List<Integer> received = new ArrayList<>();
            received.add(channel.receive());
            TestThread<Boolean> closer = TestThread.run(thread, channel::close);

            channel.receiveEach(received::add);

            closer.join();
            assertThat(sender.thrown()).isInstanceOf(ChannelClosedException.class);
            assertThat(received).isEqualTo(sent);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void all_threads_see_the_same_cause_after_concurrent_calls_to_close(ChannelKind kind, ThreadKind thread) {
        for (int round = 0; round < 20; round++) {
            Channel<String> channel = kind.open();
            List<IOException> causes = new ArrayList<>();
            List<TestThread<Boolean>> closers = new ArrayList<>();
            for (int c = 0; c < 4; c++) {
                var cause = new IOException("closer " + c);
                causes.add(cause);
                closers.add(TestThread.run(thread, () -> channel.close(cause)));
            }
            TestThread.joinAll(closers);

            Throwable seen = TestThread.call(thread, channel::receive).thrown().getCause();

            assertThat(causes).anySatisfy(cause -> assertThat(cause).isSameAs(seen));
            assertThatThrownBy(() -> channel.trySend("one")).cause().isSameAs(seen);
        }
    }

    /** A value that is written without synchronization before the channel is closed. */
    private static final class PlainField {
        int value;
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void writes_before_closing_are_visible_to_a_thread_that_sees_the_channel_closed(
            ChannelKind kind, ThreadKind thread) throws InterruptedException {
        for (int round = 1; round <= 50; round++) {
            Channel<String> channel = kind.open();
            var field = new PlainField();
            int number = round;
            TestThread<Boolean> closer = TestThread.run(thread, () -> {
                field.value = number;
                channel.close();
            });

            assertThat(channel.receiveOrEmpty()).isEmpty();

            assertThat(field.value).isEqualTo(number);
            closer.join();
        }
    }
}
