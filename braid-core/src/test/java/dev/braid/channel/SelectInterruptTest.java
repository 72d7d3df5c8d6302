package dev.braid.channel;

import static dev.braid.channel.Case.after;
import static dev.braid.channel.Case.otherwise;
import static dev.braid.channel.Case.receive;
import static dev.braid.channel.Case.send;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** An interrupt aborts a select without sending or receiving anything, unless a case has already been selected. */
class SelectInterruptTest {

    private static final Duration LONG = Duration.ofHours(1);

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_on_an_interrupted_thread_throws_even_if_all_cases_are_ready(ThreadKind thread) {
        Channel<String> filled = Channel.buffered(1);
        filled.trySend("one");
        Channel<String> room = Channel.unlimited();
        Channel<String> drained = Channel.rendezvous();
        drained.close();

        TestThread<String> selects = TestThread.call(thread, () -> {
            Thread.currentThread().interrupt();
            return Select.<String, RuntimeException>select(
                    receive(filled, element -> element),
                    send(room, "two", () -> "sent"),
                    receive(drained, element -> element, closed -> "drained"),
                    after(Duration.ZERO, () -> "late"));
        });

        assertThat(selects.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(selects.wasInterrupted()).isFalse();
        assertThat(filled.size()).isEqualTo(1);
        assertThat(room.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_with_an_otherwise_case_ignores_an_interrupt_and_keeps_the_flag(ThreadKind thread) {
        Channel<String> filled = Channel.buffered(1);
        filled.trySend("one");
        Select<String, RuntimeException> select = Select.of(receive(filled, element -> element), otherwise(() -> "nothing"));

        TestThread<String> selects = TestThread.call(thread, () -> {
            Thread.currentThread().interrupt();
            return select.select() + ", " + select.select();
        });

        assertThat(selects.result()).isEqualTo("one, nothing");
        assertThat(selects.wasInterrupted()).isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#boundedByThread")
    void a_select_that_is_interrupted_while_it_waits_leaves_all_channels_as_they_were(ChannelKind kind, ThreadKind thread) {
        Channel<String> empty = kind.open();
        Channel<String> full = kind.full();
        TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                        receive(empty, element -> element),
                        send(full, "not to be sent", () -> "sent"),
                        receive(empty, element -> element),
                        after(LONG, () -> "late")))
                .awaitParked();

        selects.interrupt();

        assertThat(selects.thrown()).isInstanceOf(InterruptedException.class);
        assertThat(selects.wasInterrupted()).isFalse();
        assertThat(empty.trySend("one")).as("trySend with no receiver left waiting").isEqualTo(kind != ChannelKind.RENDEZVOUS);
        assertThat(empty.tryReceive().isPresent()).isEqualTo(kind != ChannelKind.RENDEZVOUS);
        for (int i = 0; i < kind.capacity; i++) {
            assertThat(full.tryReceive()).contains("before " + i);
        }
        assertThat(full.tryReceive()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_with_only_a_timeout_can_be_interrupted(ThreadKind thread) {
        TestThread<String> selects =
                TestThread.call(thread, () -> Select.<String, RuntimeException>select(after(LONG, () -> "late"))).awaitParked();

        selects.interrupt();

        assertThat(selects.thrown()).isInstanceOf(InterruptedException.class);
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void a_select_interrupted_after_choosing_a_case_returns_normally_and_keeps_the_interrupt_status(ThreadKind thread) {
        for (int round = 0; round < 50; round++) {
            Channel<String> one = Channel.rendezvous();
            Channel<String> two = Channel.rendezvous();
            TestThread<String> selects = TestThread.call(thread, () -> {
                        String result = Select.<String, RuntimeException>select(
                                receive(one, element -> element), send(two, "two", () -> "sent"));
                        while (!Thread.currentThread().isInterrupted()) {
                            Thread.yield();
                        }
                        return result;
                    })
                    .awaitParked();

            boolean receives = round % 2 == 0;
            assertThat(receives ? one.trySend("one") : two.tryReceive().isPresent()).isTrue();
            selects.interrupt();

            assertThat(selects.result()).isEqualTo(receives ? "one" : "sent");
            assertThat(selects.wasInterrupted()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void when_an_interrupt_a_send_and_a_receive_race_to_complete_a_select_exactly_one_wins(ThreadKind thread) {
        for (int round = 0; round < 200; round++) {
            Channel<String> in = Channel.rendezvous();
            Channel<String> out = Channel.rendezvous();
            TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                            receive(in, element -> element), send(out, "two", () -> "sent")))
                    .awaitParked();
            TestThread<Boolean> interrupter = TestThread.run(thread, selects::interrupt);
            TestThread<Boolean> sender = TestThread.call(thread, () -> in.trySend("one"));
            TestThread<Optional<String>> receiver = TestThread.call(thread, () -> out.tryReceive());
            interrupter.join();

            List<Boolean> done = List.of(sender.result(), receiver.result().isPresent(), !selects.returned());

            assertThat(done).containsOnlyOnce(true);
            switch (done.indexOf(true)) {
                case 0 -> assertThat(selects.result()).isEqualTo("one");
                case 1 -> assertThat(selects.result()).isEqualTo("sent");
                default -> assertThat(selects.thrown()).isInstanceOf(InterruptedException.class);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ThreadKind.class)
    void when_a_send_races_with_the_timeout_exactly_one_case_is_selected(ThreadKind thread) {
        for (int round = 0; round < 200; round++) {
            Channel<String> channel = Channel.rendezvous();
            Duration moment = Duration.ofNanos(round * 500L);
            TestThread<String> selects = TestThread.call(thread, () -> Select.<String, RuntimeException>select(
                    receive(channel, element -> element), after(moment, () -> "late")));

            boolean sent = false;
            while (!sent && selects.isAlive()) {
                sent = channel.trySend("one");
            }

            assertThat(selects.result()).isEqualTo(sent ? "one" : "late");
        }
    }
}
