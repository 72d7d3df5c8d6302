package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Case.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A select performs exactly one case, no matter how many are ready and whether or not it has to wait. */
class SelectAtomicityTest {

    private static final int ROUNDS = 50;

    private static <T> List<Channel<T>> three(ChannelKind kind) {
        return List.of(kind.open(), kind.open(), kind.open());
    }

    private static Select<String, RuntimeException> receiving(List<Channel<String>> channels) {
        return Select.of(channels.stream()
                .map(channel -> Case.<String, String, RuntimeException>receive(channel, element -> element))
                .toList());
    }

    private static Select<Integer, RuntimeException> sending(List<Channel<String>> channels) {
        List<Case<Integer, RuntimeException>> cases = new ArrayList<>();
        for (int c = 0; c < channels.size(); c++) {
            int index = c;
            cases.add(send(channels.get(c), "selected", () -> index));
        }
        return Select.of(cases);
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#withBuffer")
    void exactly_one_case_is_performed_when_several_are_ready(ChannelKind kind) throws InterruptedException {
        List<Channel<String>> channels = three(kind);
        for (int round = 0; round < ROUNDS; round++) {
            sending(channels).select();
            assertThat(channels.stream().mapToInt(Channel::size).sum()).isEqualTo(1);
            for (Channel<String> channel : channels) {
                channel.trySend("one");
            }
            int before = channels.stream().mapToInt(Channel::size).sum();

            receiving(channels).select();

            assertThat(channels.stream().mapToInt(Channel::size).sum()).isEqualTo(before - 1);
            channels.forEach(channel -> {
                while (channel.tryReceive().isPresent()) {
                    // drain the channel
                }
            });
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_that_waits_to_receive_from_several_channels_receives_one_element(ThreadKind thread) {
        for (int round = 0; round < ROUNDS; round++) {
            List<Channel<String>> channels = three(ChannelKind.RENDEZVOUS);
            TestThread<String> selects = TestThread.call(thread, () -> receiving(channels).select()).awaitParked();
            List<TestThread<Boolean>> senders = new ArrayList<>();
            for (Channel<String> channel : channels) {
                senders.add(TestThread.call(thread, () -> channel.trySend("to " + channels.indexOf(channel))));
            }

            List<Boolean> sent = senders.stream().map(TestThread::result).toList();

            assertThat(sent).containsOnlyOnce(true);
            assertThat(selects.result()).isEqualTo("to " + sent.indexOf(true));
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_select_that_waits_to_send_to_several_channels_sends_one_element(ChannelKind kind, ThreadKind thread) {
        for (int round = 0; round < ROUNDS; round++) {
            List<Channel<String>> channels = List.of(kind.full(), kind.full(), kind.full());
            TestThread<Integer> selects = TestThread.call(thread, () -> sending(channels).select()).awaitParked();
            List<TestThread<Optional<String>>> receivers = new ArrayList<>();
            for (Channel<String> channel : channels) {
                receivers.add(TestThread.call(thread, () -> channel.tryReceive()));
            }

            List<Boolean> isThere = new ArrayList<>();
            for (int c = 0; c < channels.size(); c++) {
                boolean isReceived = receivers.get(c).result().filter("selected"::equals).isPresent();
                isThere.add(isReceived || holds(channels.get(c)));
            }

            assertThat(isThere).containsOnlyOnce(true);
            assertThat(selects.result()).isEqualTo(isThere.indexOf(true));
        }
    }

    private static boolean holds(Channel<String> channel) {
        boolean found = false;
        for (Optional<String> next = channel.tryReceive(); next.isPresent(); next = channel.tryReceive()) {
            found |= next.get().equals("selected");
        }
        return found;
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_removes_itself_from_all_wait_queues_before_returning(ThreadKind thread) {
        List<Channel<String>> channels = three(ChannelKind.RENDEZVOUS);
        TestThread<String> receives = TestThread.call(thread, () -> receiving(channels).select()).awaitParked();
        assertThat(channels.get(1).trySend("one")).isTrue();
        assertThat(receives.result()).isEqualTo("one");
        assertThat(channels).noneMatch(channel -> channel.trySend("two"));

        TestThread<Integer> sends = TestThread.call(thread, () -> sending(channels).select()).awaitParked();
        assertThat(channels.get(2).tryReceive()).isPresent();
        assertThat(sends.result()).isEqualTo(2);
        assertThat(channels).noneMatch(channel -> channel.tryReceive().isPresent());
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_that_sends_and_receives_on_one_rendezvous_does_not_pair_with_itself(ThreadKind thread) throws InterruptedException {
        Channel<String> channel = Channel.rendezvous();
        Case<String, RuntimeException> in = send(channel, "own", () -> "sent");
        Case<String, RuntimeException> out = receive(channel, element -> "received " + element);
        for (int i = 0; i < 100; i++) {
            assertThat(Select.<String, RuntimeException>select(in, out, otherwise(() -> "nothing"))).isEqualTo("nothing");
            assertThat(Select.<String, RuntimeException>select(out, in, after(Duration.ofNanos(1_000), () -> "late"))).isEqualTo("late");
        }

        TestThread<String> one = TestThread.call(thread, () -> Select.<String, RuntimeException>select(in, out)).awaitParked();
        assertThat(channel.trySend("another's")).isTrue();
        assertThat(one.result()).isEqualTo("received another's");
        assertThat(channel.tryReceive()).isEmpty();

        TestThread<String> two = TestThread.call(thread, () -> Select.<String, RuntimeException>select(in, out)).awaitParked();
        assertThat(channel.tryReceive()).contains("own");
        assertThat(two.result()).isEqualTo("sent");
        assertThat(channel.trySend("nobody's")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void two_selects_that_send_and_receive_on_one_rendezvous_pair_with_each_other(ThreadKind thread) {
        Channel<String> channel = Channel.rendezvous();
        for (int round = 0; round < 200; round++) {
            List<TestThread<String>> both = Stream.of("a", "b")
                    .map(own -> TestThread.<String>call(thread, () -> Select.<String, RuntimeException>select(
                            send(channel, own, () -> own + " sent"), receive(channel, element -> own + " received " + element))))
                    .toList();

            List<String> results = both.stream().map(TestThread::result).toList();

            assertThat(results).isIn(List.of("a sent", "b received a"), List.of("a received b", "b sent"));
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#withBuffer")
    void a_select_that_sends_and_receives_on_one_buffered_channel_performs_a_ready_case(ChannelKind kind) throws InterruptedException {
        Channel<String> channel = kind.open();
        var select = Select.<String, RuntimeException>of(send(channel, "one", () -> "sent"), receive(channel, element -> "received"));
        int size = 0;
        for (int i = 0; i < 1_000; i++) {
            String done = select.select();
            if (size == 0) {
                assertThat(done).isEqualTo("sent");
            } else if (size == kind.capacity) {
                assertThat(done).isEqualTo("received");
            }
            size += done.equals("sent") ? 1 : -1;
            assertThat(channel.size()).isEqualTo(size);
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void two_selects_over_the_same_two_rendezvous_channels_transfer_exactly_one_element(ThreadKind thread) {
        for (int round = 0; round < ROUNDS; round++) {
            Channel<String> a = Channel.rendezvous();
            Channel<String> b = Channel.rendezvous();
            TestThread<String> sends = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                    send(a, "by a", () -> "by a"), send(b, "by b", () -> "by b")));
            TestThread<String> receives = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                    receive(b, element -> element), receive(a, element -> element)));

            assertThat(receives.result()).isEqualTo(sends.result());
            assertThat(List.of(a, b)).noneMatch(channel -> channel.trySend("more") || channel.tryReceive().isPresent());
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void selects_that_send_and_receive_on_two_channels_in_opposite_orders_do_not_deadlock(ChannelKind kind, ThreadKind thread) {
        Channel<Integer> a = kind.open();
        Channel<Integer> b = kind.open();
        var balanceOfA = new AtomicInteger();
        var balanceOfB = new AtomicInteger();
        List<Case<Integer, RuntimeException>> cases = List.of(
                send(a, 1, () -> balanceOfA.incrementAndGet()),
                receive(b, element -> balanceOfB.decrementAndGet()),
                send(b, 1, () -> balanceOfB.incrementAndGet()),
                receive(a, element -> balanceOfA.decrementAndGet()));
        Case<Integer, RuntimeException> late = after(Duration.ofNanos(50_000), () -> 0);
        List<TestThread<Boolean>> all = new ArrayList<>();
        for (int t = 0; t < 8; t++) {
            Case<Integer, RuntimeException> first = cases.get(t % 4);
            Case<Integer, RuntimeException> second = cases.get((t + 1) % 4);
            var select = t < 4 ? Select.<Integer, RuntimeException>of(first, second, late) : Select.<Integer, RuntimeException>of(second, first, late);
            all.add(TestThread.run(thread, () -> {
                for (int i = 0; i < 300; i++) {
                    select.select();
                }
            }));
        }

        TestThread.joinAll(all);

        assertThat(all).allMatch(TestThread::returned);
        assertThat(a.size()).isEqualTo(balanceOfA.get());
        assertThat(b.size()).isEqualTo(balanceOfB.get());
    }
}
