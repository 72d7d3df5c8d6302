package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests receiving until the channel is drained, with a loop, an iterator or {@code receiveEach}. */
class ReceiveUntilDrainedTest {

    private final IOException cause = new IOException("disk on fire");

    private static Channel<Integer> ofThree() {
        Channel<Integer> channel = Channel.buffered(3);
        for (int i = 1; i <= 3; i++) {
            channel.trySend(i);
        }
        return channel;
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void a_for_loop_exits_when_the_channel_is_drained(ChannelKind kind, ThreadKind thread) {
        Channel<Integer> channel = kind.open();
        TestThread<List<Integer>> receiver = TestThread.call(thread, () -> {
            List<Integer> received = new ArrayList<>();
            for (Integer element : channel) {
                received.add(element);
            }
            return received;
        });
        TestThread<Boolean> sender = TestThread.run(thread, () -> {
            channel.closeAfter(() -> {
                for (int i = 0; i < 50; i++) {
                    channel.send(i);
                }
            });
        });

        assertThat(receiver.result()).hasSize(50).isSorted();
        assertThat(sender.result()).isTrue();
    }

    @Test
    void repeated_calls_to_hasNext_take_only_one_element() {
        Channel<Integer> channel = ofThree();
        Iterator<Integer> iterator = channel.iterator();

        assertThat(iterator.hasNext()).isTrue();
        assertThat(iterator.hasNext()).isTrue();

        assertThat(channel.size()).isEqualTo(2);
        assertThat(iterator.next()).isEqualTo(1);
        assertThat(channel.size()).isEqualTo(2);
        assertThat(iterator.next()).as("next() without a prior hasNext()").isEqualTo(2);
    }

    @Test
    void creating_an_iterator_takes_no_element() {
        Channel<Integer> channel = ofThree();

        Iterator<Integer> iterator = channel.iterator();

        assertThat(channel.size()).isEqualTo(3);
        assertThat(iterator.hasNext()).isTrue();
        assertThat(channel.size()).isEqualTo(2);
    }

    @Test
    void an_element_fetched_by_hasNext_is_reserved_for_that_iterator() {
        Channel<Integer> channel = ofThree();
        Iterator<Integer> one = channel.iterator();
        Iterator<Integer> another = channel.iterator();

        assertThat(one.hasNext()).isTrue();
        assertThat(another.next()).isEqualTo(2);
        channel.close(cause);
        assertThat(channel.tryReceive()).contains(3);

        assertThat(one.hasNext()).isTrue();
        assertThat(one.next()).as("the element that hasNext() fetched before the channel was drained").isEqualTo(1);
        assertThatThrownBy(one::hasNext).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void an_iterator_over_a_drained_channel_has_no_element(ChannelKind kind) {
        Channel<Integer> channel = kind.open();
        channel.close();
        Iterator<Integer> iterator = channel.iterator();

        assertThat(iterator.hasNext()).isFalse();
        assertThat(iterator.hasNext()).isFalse();
        assertThatThrownBy(iterator::next).isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(channel.iterator()::next).as("next() without a prior hasNext()").isInstanceOf(NoSuchElementException.class);
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void an_iterator_reports_the_close_cause_of_a_drained_channel_on_every_call(ChannelKind kind) {
        Channel<Integer> channel = kind.open();
        channel.close(cause);
        Iterator<Integer> iterator = channel.iterator();

        for (int again = 0; again < 2; again++) {
            assertThatThrownBy(iterator::hasNext).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
            assertThatThrownBy(iterator::next).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.braid.channel.ChannelKind#byThread")
    void an_interrupted_iterator_throws_without_taking_an_element_or_clearing_the_interrupt(ChannelKind kind, ThreadKind thread)
            throws InterruptedException {
        Channel<Integer> channel = kind.open();
        Iterator<Integer> iterator = channel.iterator();
        TestThread<Boolean> receiver = TestThread.call(thread, iterator::hasNext).awaitParked();

        receiver.interrupt();

        assertThat(receiver.thrown()).isInstanceOf(CancellationException.class);
        assertThat(receiver.wasInterrupted()).isTrue();
        TestThread<Boolean> sender = TestThread.run(thread, () -> channel.send(1));
        assertThat(iterator.next()).as("the iterator's next element after the interrupted call").isEqualTo(1);
        assertThat(sender.result()).isTrue();
    }

    @Test
    void next_returns_an_element_fetched_by_hasNext_even_on_an_interrupted_thread() {
        Iterator<Integer> iterator = ofThree().iterator();
        assertThat(iterator.hasNext()).isTrue();
        Thread.currentThread().interrupt();

        assertThat(iterator.hasNext()).isTrue();
        assertThat(iterator.next()).isEqualTo(1);
        assertThatThrownBy(iterator::hasNext).isInstanceOf(CancellationException.class);
        assertThatThrownBy(iterator::next).isInstanceOf(CancellationException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(iterator.next()).isEqualTo(2);
    }

    @Test
    void the_iterator_does_not_support_remove() {
        Iterator<Integer> iterator = ofThree().iterator();
        iterator.next();

        assertThatThrownBy(iterator::remove).isInstanceOf(UnsupportedOperationException.class);
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void receiveOrEmpty_returns_empty_on_a_drained_channel_unless_it_was_closed_with_a_cause(ChannelKind kind) throws InterruptedException {
        Channel<Integer> channel = kind.open();
        channel.close();
        assertThat(channel.receiveOrEmpty()).isEmpty();
        assertThat(channel.receiveOrEmpty()).isEmpty();

        Channel<Integer> failed = kind.open();
        failed.close(cause);
        assertThatThrownBy(failed::receiveOrEmpty).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
    }

    @Test
    void receiveEach_reports_the_close_cause_after_the_last_element() throws InterruptedException {
        List<Integer> received = new ArrayList<>();
        Channel<Integer> empty = Channel.rendezvous();
        empty.close();
        empty.receiveEach(received::add);
        assertThat(received).isEmpty();

        Channel<Integer> failed = ofThree();
        failed.close(cause);
        assertThatThrownBy(() -> failed.receiveEach(received::add)).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        assertThat(received).containsExactly(1, 2, 3);
    }

    @Test
    void receiveEach_rethrows_an_exception_from_the_action_and_leaves_the_remaining_elements() {
        Channel<Integer> channel = ofThree();

        assertThatThrownBy(() -> channel.receiveEach(element -> {
                    if (element == 2) {
                        throw cause;
                    }
                }))
                .isSameAs(cause);

        assertThat(channel.tryReceive()).contains(3);
        assertThat(channel.isClosed()).isFalse();
    }

    @Test
    void an_interrupt_during_the_action_is_noticed_before_the_next_element_is_taken() {
        Channel<Integer> channel = ofThree();

        assertThatThrownBy(() -> channel.receiveEach(element -> Thread.currentThread().interrupt()))
                .isInstanceOf(InterruptedException.class);

        assertThat(Thread.interrupted()).isFalse();
        assertThat(channel.size()).isEqualTo(2);
    }
}
