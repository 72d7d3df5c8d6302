package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests timed sends and receives. */
class TimeoutSpecTest {

    private static final Duration HUGE = Duration.ofSeconds(Long.MAX_VALUE);

    static Stream<Duration> zeroOrNegative() {
        return Stream.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofDays(-1), Duration.ofSeconds(Long.MIN_VALUE), HUGE.negated());
    }

    private static Stream<Arguments> withTimeouts(Stream<ChannelKind> kinds) {
        return kinds.flatMap(kind -> zeroOrNegative().map(timeout -> Arguments.of(kind, timeout)));
    }

    static Stream<Arguments> boundedWithTimeouts() {
        return withTimeouts(ChannelKind.bounded());
    }

    static Stream<Arguments> withBufferWithTimeouts() {
        return withTimeouts(ChannelKind.withBuffer());
    }

    static Stream<Arguments> allWithTimeouts() {
        return withTimeouts(Stream.of(ChannelKind.values()));
    }

    @ParameterizedTest
    @MethodSource("boundedWithTimeouts")
    void a_send_with_a_zero_or_negative_timeout_does_not_wait(ChannelKind kind, Duration timeout) throws InterruptedException {
        Channel<String> channel = kind.full();

        assertThat(channel.trySend("too much", timeout)).isFalse();

        assertThat(channel.size()).isEqualTo(kind.capacity);
    }

    @ParameterizedTest
    @MethodSource("allWithTimeouts")
    void a_receive_with_a_zero_or_negative_timeout_does_not_wait(ChannelKind kind, Duration timeout) throws InterruptedException {
        assertThat(kind.open().tryReceive(timeout)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("withBufferWithTimeouts")
    void an_operation_with_a_zero_or_negative_timeout_succeeds_if_it_need_not_wait(ChannelKind kind, Duration timeout)
            throws InterruptedException {
        Channel<String> channel = kind.open();

        assertThat(channel.trySend("one", timeout)).isTrue();
        assertThat(channel.tryReceive(timeout)).contains("one");
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_rendezvous_with_a_zero_or_negative_timeout_succeeds_if_the_other_side_is_waiting(ThreadKind thread) throws InterruptedException {
        Channel<String> channel = Channel.rendezvous();
        TestThread<String> receiver = TestThread.call(thread, channel::receive).awaitParked();
        assertThat(channel.trySend("one", Duration.ZERO)).isTrue();
        assertThat(receiver.result()).isEqualTo("one");

        TestThread<Boolean> sender = TestThread.run(thread, () -> channel.send("two")).awaitParked();
        assertThat(channel.tryReceive(Duration.ofSeconds(-1))).contains("two");
        assertThat(sender.result()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_send_that_times_out_has_not_sent_its_element(ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<String> channel = kind.full();
        Duration timeout = Duration.ofMillis(20);

        long start = System.nanoTime();
        assertThat(TestThread.call(thread, () -> channel.trySend("too late", timeout)).result()).isFalse();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(timeout);

        for (int i = 0; i < kind.capacity; i++) {
            assertThat(channel.tryReceive()).contains("before " + i);
        }
        assertThat(channel.tryReceive()).isEmpty();
        assertThat(channel.trySend("next", Duration.ZERO)).isEqualTo(kind != ChannelKind.RENDEZVOUS);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void a_receive_that_times_out_takes_no_element(ChannelKind kind, ThreadKind thread) {
        Channel<String> channel = kind.open();
        Duration timeout = Duration.ofMillis(20);

        long start = System.nanoTime();
        assertThat(TestThread.call(thread, () -> channel.tryReceive(timeout)).result()).isEmpty();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(timeout);

        assertThat(channel.trySend("next")).as("trySend after the only receiver timed out").isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(channel.tryReceive()).isEqualTo(kind == ChannelKind.RENDEZVOUS ? Optional.empty() : Optional.of("next"));
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_send_with_a_timeout_returns_as_soon_as_there_is_room(ChannelKind kind, ThreadKind thread) {
        Channel<String> channel = kind.full();
        TestThread<Boolean> sender = TestThread.call(thread, () -> channel.trySend("in time", Duration.ofMinutes(10))).awaitParked();

        assertThat(channel.tryReceive()).contains(kind == ChannelKind.RENDEZVOUS ? "in time" : "before 0");

        assertThat(sender.result()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void threads_that_timed_out_do_not_block_threads_that_are_still_waiting(
            ChannelKind kind, ThreadKind thread) throws InterruptedException {
        Channel<String> channel = kind.open();
        Duration moment = Duration.ofNanos(1);
        for (int i = 0; i < 10; i++) {
            assertThat(channel.tryReceive(moment)).isEmpty();
        }
        TestThread<String> receiver = TestThread.call(thread, channel::receive).awaitParked();
        for (int i = 0; i < 10; i++) {
            assertThat(TestThread.call(thread, () -> channel.tryReceive(moment)).result()).isEmpty();
        }
        assertThat(channel.trySend("one")).isTrue();
        assertThat(receiver.result()).isEqualTo("one");

        if (kind != ChannelKind.UNLIMITED) {
            Channel<String> full = kind.full();
            assertThat(full.trySend("given up", moment)).isFalse();
            TestThread<Boolean> sender = TestThread.run(thread, () -> full.send("waited")).awaitParked();
            assertThat(full.trySend("given up", moment)).isFalse();
            for (int i = 0; i < kind.capacity; i++) {
                assertThat(full.tryReceive()).contains("before " + i);
            }
            assertThat(full.tryReceive()).contains("waited");
            assertThat(full.tryReceive()).isEmpty();
            assertThat(sender.result()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void a_null_timeout_is_rejected_and_leaves_the_channel_unchanged(ChannelKind kind) {
        Channel<String> channel = kind.open();

        assertThatThrownBy(() -> channel.trySend("one", nothing())).isInstanceOf(NullPointerException.class);
        assertThatThrownBy(() -> channel.tryReceive(nothing())).isInstanceOf(NullPointerException.class);

        assertThat(channel.size()).isZero();
    }

    @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"})
    private static <T> T nothing() {
        return null;
    }
}
