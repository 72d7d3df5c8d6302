package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.afterRun;
import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.otherwiseRun;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Case.receiveRun;
import static dev.braid.channel.Case.send;
import static dev.braid.channel.Case.sendRun;
import static dev.braid.channel.Select.select;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each kind of case, alone and in combination, both when the case is ready immediately and when the select has to wait. */
class SelectTest {

    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration HUGE = Duration.ofSeconds(Long.MAX_VALUE);

    static Stream<Duration> zeroOrNegative() {
        return TimeoutSpecTest.zeroOrNegative();
    }

    static Stream<Arguments> byThread() {
        return ChannelKind.byThread();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#withBuffer")
    void select_performs_a_ready_case_and_returns_the_result_of_its_function(ChannelKind kind) throws InterruptedException {
        Channel<String> channel = kind.open();

        assertThat(Select.<String, RuntimeException>select(send(channel, "one", () -> "sent"))).isEqualTo("sent");
        assertThat(channel.size()).isEqualTo(1);
        assertThat(Select.<String, RuntimeException>select(receive(channel, element -> "received " + element)))
                .isEqualTo("received one");
        assertThat(channel.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_case_is_ready_if_a_thread_waits_at_the_rendezvous(ThreadKind thread) throws InterruptedException {
        Channel<String> channel = Channel.rendezvous();
        TestThread<String> receiver = TestThread.call(thread, channel::receive).awaitParked();
        assertThat(Select.<String, RuntimeException>select(send(channel, "one", () -> "sent"), otherwise(() -> "nothing")))
                .isEqualTo("sent");
        assertThat(receiver.result()).isEqualTo("one");

        TestThread<Boolean> sender = TestThread.run(thread, () -> channel.send("two")).awaitParked();
        assertThat(Select.<String, RuntimeException>select(receive(channel, element -> element), otherwise(() -> "nothing")))
                .isEqualTo("two");
        assertThat(sender.result()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("byThread")
    void a_select_waits_for_an_element(ChannelKind kind, ThreadKind thread) {
        List<Channel<String>> channels = List.of(kind.open(), kind.open(), kind.open());
        for (Channel<String> chosen : channels) {
            TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                            receive(channels.get(0), element -> "0 " + element),
                            receive(channels.get(1).readOnly(), element -> "1 " + element),
                            receive(channels.get(2), element -> "2 " + element)))
                    .awaitParked();

            assertThat(chosen.trySend("element")).isTrue();

            assertThat(selects.result()).isEqualTo(channels.indexOf(chosen) + " element");
            assertThat(channels).allMatch(channel -> channel.size() == 0);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_select_waits_until_one_of_its_full_channels_can_accept_an_element(ChannelKind kind, ThreadKind thread) {
        List<Channel<String>> channels = List.of(kind.full(), kind.full(), kind.full());
        for (Channel<String> chosen : channels) {
            TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                            send(channels.get(0), "to 0", () -> "sent 0"),
                            send(channels.get(1).writeOnly(), "to 1", () -> "sent 1"),
                            send(channels.get(2).sender(), "to 2", () -> "sent 2")))
                    .awaitParked();

            assertThat(chosen.tryReceive()).isPresent();

            int index = channels.indexOf(chosen);
            assertThat(selects.result()).isEqualTo("sent " + index);
            assertThat(channels).allMatch(channel -> channel.size() == kind.capacity);
            assertThat(contents(chosen).endsWith("to " + index)).isEqualTo(kind != ChannelKind.RENDEZVOUS);
        }
    }

    private static String contents(Channel<String> channel) {
        List<String> all = new ArrayList<>();
        for (int left = channel.size(); left > 0; left--) {
            String element = channel.tryReceive().orElseThrow();
            all.add(element);
            channel.trySend(element); // put the element back, so that the channel is unchanged
        }
        return String.join(", ", all);
    }

    @ParameterizedTest
    @MethodSource("byThread")
    void a_select_waits_for_sends_and_receives_at_the_same_time(ChannelKind kind, ThreadKind thread) {
        Channel<String> in = kind.open();
        Channel<String> out = Channel.rendezvous();
        var either = Select.<String, RuntimeException>of(
                receive(in, element -> "received " + element),
                send(out, "two", () -> "sent"),
                after(LONG, () -> "nothing"));

        TestThread<String> receives = TestThread.call(thread, either::select).awaitParked();
        assertThat(in.trySend("one")).isTrue();
        assertThat(receives.result()).isEqualTo("received one");
        assertThat(out.tryReceive()).isEmpty();

        TestThread<String> sends = TestThread.call(thread, either::select).awaitParked();
        assertThat(out.tryReceive()).contains("two");
        assertThat(sends.result()).isEqualTo("sent");
        assertThat(out.tryReceive()).isEmpty();
    }

    @Test
    void otherwise_is_selected_if_no_other_case_is_ready() throws InterruptedException {
        Channel<String> empty = Channel.buffered(1);
        Channel<String> full = ChannelKind.BUFFERED_3.full();

        for (int again = 0; again < 100; again++) {
            assertThat(Select.<String, RuntimeException>select(
                            receive(empty, element -> element),
                            otherwise(() -> "nothing"),
                            send(full, "more", () -> "sent"),
                            after(LONG, () -> "late"),
                            receive(Channel.<String>rendezvous(), element -> element)))
                    .isEqualTo("nothing");
        }
        assertThat(full.size()).isEqualTo(3);
        assertThat(Select.<String, RuntimeException>select(otherwise(() -> "alone"))).isEqualTo("alone");
    }

    @Test
    void otherwise_is_never_selected_if_another_case_is_ready() throws InterruptedException {
        Channel<Integer> one = Channel.unlimited();
        for (int i = 0; i < 1_000; i++) {
            one.send(i);
        }
        Channel<Integer> many = Channel.unlimited();

        for (int i = 0; i < 1_000; i++) {
            assertThat(Select.<String, RuntimeException>select(
                            otherwise(() -> "nothing"),
                            receive(Channel.<String>rendezvous(), element -> element),
                            receive(one, element -> "ready")))
                    .isEqualTo("ready");
            assertThat(Select.<String, RuntimeException>select(send(many, i, () -> "ready"), otherwise(() -> "nothing")))
                    .isEqualTo("ready");
        }
    }

    @ParameterizedTest
    @MethodSource("zeroOrNegative")
    void a_zero_or_negative_timeout_is_selected_at_once_unless_another_case_is_ready(Duration timeout) throws InterruptedException {
        Channel<Integer> channel = Channel.unlimited();
        var select = Select.<String, RuntimeException>of(after(timeout, () -> "late"), receive(channel, element -> "received " + element));

        for (int i = 0; i < 100; i++) {
            assertThat(select.select()).isEqualTo("late");
            channel.send(i);
            assertThat(select.select()).isEqualTo("received " + i);
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_timeout_is_selected_if_no_other_case_becomes_ready_in_time(ThreadKind thread) {
        Channel<String> full = ChannelKind.BUFFERED_1.full();
        Duration timeout = Duration.ofMillis(20);

        long start = System.nanoTime();
        TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                receive(Channel.<String>rendezvous(), element -> element),
                send(full, "more", () -> "sent"),
                after(timeout, () -> "late")));

        assertThat(selects.result()).isEqualTo("late");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(timeout);
        assertThat(full.tryReceive()).contains("before 0");
        assertThat(full.tryReceive()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void the_shortest_of_several_timeouts_takes_effect(ThreadKind thread) {
        TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                after(HUGE, () -> "never"),
                after(Duration.ofMillis(5), () -> "soonest"),
                receive(Channel.<String>rendezvous(), element -> element),
                after(LONG, () -> "long")));
        assertThat(selects.result()).isEqualTo("soonest");

        TestThread<String> atOnce = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                after(LONG, () -> "long"), after(HUGE.negated(), () -> "at once")));
        assertThat(atOnce.result()).isEqualTo("at once");
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_with_only_a_timeout_sleeps_and_a_huge_timeout_never_expires(ThreadKind thread) {
        TestThread<String> sleeps = TestThread.call(
                thread, () -> Select.<String, RuntimeException>select(after(Duration.ofMillis(1), () -> "awake")));
        assertThat(sleeps.result()).isEqualTo("awake");

        Channel<String> channel = Channel.rendezvous();
        TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                        after(HUGE, () -> "late"), receive(channel, element -> element)))
                .awaitParked();
        assertThat(channel.trySend("one")).isTrue();
        assertThat(selects.result()).isEqualTo("one");
    }

    @Test
    void cases_without_results_run_their_actions() throws InterruptedException {
        Channel<String> channel = Channel.buffered(1);
        List<String> done = new ArrayList<>();

        select(sendRun(channel, "one", () -> done.add("sent")));
        select(receiveRun(channel, done::add));
        select(afterRun(Duration.ZERO, () -> done.add("late")));
        select(otherwiseRun(() -> done.add("nothing")));
        channel.close();
        select(receiveRun(channel, done::add, closed -> done.add("drained")));

        assertThat(done).containsExactly("sent", "one", "late", "nothing", "drained");
    }

    @Test
    void a_select_created_from_a_collection_copies_its_cases() throws InterruptedException {
        Channel<String> channel = Channel.buffered(1);
        List<Case<String, RuntimeException>> cases = new ArrayList<>();
        cases.add(receive(channel, element -> element));
        cases.add(otherwise(() -> "nothing"));
        var select = Select.<String, RuntimeException>of(cases);
        cases.clear();

        assertThat(select.select()).isEqualTo("nothing");
        channel.send("one");
        assertThat(select.select()).isEqualTo("one");
    }

    @Test
    void a_channel_may_be_in_several_cases() throws InterruptedException {
        Channel<Integer> channel = Channel.unlimited();
        int[] chosen = new int[2];
        for (int i = 0; i < 1_000; i++) {
            channel.send(i);
            int number = i;
            select(
                    receiveRun(channel, element -> {
                        assertThat(element).isEqualTo(number);
                        chosen[0]++;
                    }),
                    receiveRun(channel, element -> {
                        assertThat(element).isEqualTo(number);
                        chosen[1]++;
                    }));
            assertThat(channel.size()).isZero();
        }
        assertThat(chosen[0]).isBetween(200, 800);
    }

    @ParameterizedTest
    @MethodSource("byThread")
    void a_select_with_several_receives_from_one_channel_gets_one_element(ChannelKind kind, ThreadKind thread) {
        Channel<String> channel = kind.open();
        TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                        receive(channel, element -> element), receive(channel, element -> element)))
                .awaitParked();

        assertThat(channel.trySend("one")).isTrue();
        boolean second = channel.trySend("two");

        assertThat(selects.result()).isEqualTo("one");
        assertThat(second).isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(channel.tryReceive().isPresent()).isEqualTo(second);
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void one_select_may_be_used_by_many_threads_at_once(ThreadKind thread) throws InterruptedException {
        Channel<Integer> one = Channel.rendezvous();
        Channel<Integer> two = Channel.buffered(3);
        var select = Select.<Integer, RuntimeException>of(
                receive(one, element -> element, closed -> -1), receive(two, element -> element, closed -> -2));
        List<TestThread<List<Integer>>> all = new ArrayList<>();
        for (int t = 0; t < 6; t++) {
            all.add(TestThread.call(thread, () -> {
                List<Integer> received = new ArrayList<>();
                for (int next = select.select(); next >= 0; next = select.select()) {
                    received.add(next);
                }
                return received;
            }));
        }

        for (int i = 0; i < 1_000; i++) {
            (i % 2 == 0 ? one : two).send(i);
        }
        while (two.size() > 0) {
            Thread.yield();
        }
        one.close();

        List<Integer> received = new ArrayList<>();
        all.forEach(each -> received.addAll(each.result()));
        assertThat(received).hasSize(1_000).doesNotHaveDuplicates();
    }
}
