package dev.braid.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A write-only view cannot receive, and a read-only view cannot send. Otherwise, views behave like their channel. */
class ViewTest {

    private final IOException cause = new IOException("disk on fire");

    @Test
    void a_view_cannot_be_cast_back_to_a_channel() {
        Channel<String> channel = Channel.buffered(1);

        assertThat((Object) channel.readOnly()).isNotInstanceOfAny(Channel.class, Sender.class, AutoCloseable.class);
        assertThat((Object) channel.writeOnly()).isNotInstanceOfAny(Channel.class, Receiver.class, Iterable.class);
        assertThat((Object) channel.sender()).isNotInstanceOfAny(Channel.class, Receiver.class, Iterable.class);
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void elements_sent_into_one_view_are_received_from_the_other(ChannelKind kind) throws InterruptedException {
        Channel<String> channel = kind.open();
        Sender<String> in = channel.writeOnly();
        Receiver<String> out = channel.readOnly();

        for (ThreadKind thread : ThreadKind.values()) {
            TestThread<List<String>> receiver = TestThread.call(thread, () -> {
                List<String> received = new ArrayList<>();
                received.add(out.receive());
                received.add(out.receiveOrEmpty().orElseThrow());
                received.add(out.tryReceive(Duration.ofHours(1)).orElseThrow());
                received.add(out.iterator().next());
                return received;
            });
            in.send("one");
            assertThat(in.trySend("two", Duration.ofHours(1))).isTrue();
            channel.send("three");
            channel.send("four");
            assertThat(receiver.result()).containsExactly("one", "two", "three", "four");
        }
        assertThat(out.tryReceive()).isEmpty();
        assertThat(out.tryReceive(Duration.ofNanos(1))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void non_blocking_methods_behave_the_same_on_a_view_as_on_its_channel(ChannelKind kind) {
        Channel<String> channel = kind.open();
        boolean holds = kind != ChannelKind.RENDEZVOUS;

        assertThat(channel.writeOnly().trySend("one")).isEqualTo(holds);
        assertThat(channel.size()).isEqualTo(holds ? 1 : 0);
        assertThat(channel.readOnly().tryReceive().isPresent()).isEqualTo(holds);
        assertThat(channel.size()).isZero();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void closing_a_view_closes_the_channel(ChannelKind kind) throws InterruptedException {
        Channel<String> channel = kind.open();
        Sender<String> in = channel.writeOnly();
        Sender<String> handedOut = channel.sender();
        assertThat(in.isClosed()).isFalse();

        in.close();

        assertThat(in.isClosed()).isTrue();
        assertThat(channel.isClosed()).isTrue();
        assertThat(handedOut.isClosed()).as("closing the view must also close the open sender").isTrue();
        assertThatThrownBy(() -> in.send("one")).isInstanceOf(ChannelClosedException.class).hasNoCause();
        assertThat(channel.readOnly().receiveOrEmpty()).isEmpty();
        assertThat(channel.readOnly().iterator().hasNext()).isFalse();
        assertThatThrownBy(channel.readOnly()::receive).isInstanceOf(ChannelClosedException.class).hasNoCause();
    }

    @ParameterizedTest
    @EnumSource(ChannelKind.class)
    void the_close_cause_propagates_through_views(ChannelKind kind) {
        Channel<String> channel = kind.open();

        channel.writeOnly().close(cause);

        assertThatThrownBy(() -> channel.writeOnly().trySend("one")).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        assertThatThrownBy(channel.readOnly()::tryReceive).isInstanceOf(ChannelClosedException.class).cause().isSameAs(cause);
        assertThatThrownBy(() -> channel.readOnly().receiveEach(element -> {}))
                .isInstanceOf(ChannelClosedException.class)
                .cause().isSameAs(cause);
    }

    @Test
    void toString_distinguishes_a_channel_from_its_views() {
        Channel<String> channel = Channel.buffered(3);
        List<Object> all = List.of(channel, channel.readOnly(), channel.writeOnly(), channel.sender());
        assertThat(all).extracting(Object::toString).doesNotHaveDuplicates().allMatch(text -> !text.contains("closed"));

        channel.close();

        assertThat(all).extracting(Object::toString).doesNotHaveDuplicates().allMatch(text -> text.contains("closed"));
    }

    @Test
    void toString_shows_whether_a_sender_is_closed() {
        Channel<String> channel = Channel.buffered(3);
        Sender<String> closed = channel.sender();
        Sender<String> open = channel.sender();

        closed.close();

        assertThat(closed.toString()).contains("closed");
        assertThat(open.toString()).doesNotContain("closed");
    }

    @Test
    void the_exception_for_a_closed_channel_names_the_channel_and_the_operation() {
        Channel<String> pages = Channel.<String>buffered(3).withName("pages");
        Sender<String> own = pages.sender();
        Sender<String> other = pages.sender();
        own.close();

        assertThatThrownBy(() -> own.send("one")).hasMessage("Channel[pages, buffered(3), size 0]: this sender is closed");
        other.close(new IllegalStateException("no more"));
        assertThatThrownBy(() -> pages.send("one"))
                .isInstanceOf(ChannelClosedException.class)
                .hasMessage("Channel[pages, buffered(3), size 0, closed] does not accept any more elements: "
                        + "java.lang.IllegalStateException: no more");
        assertThatThrownBy(pages.readOnly()::receive)
                .isInstanceOf(ChannelClosedException.class)
                .hasMessage("Channel[pages, buffered(3), size 0, closed] has no more elements: java.lang.IllegalStateException: no more");
    }

    @Test
    void withName_returns_a_view_that_shares_state_with_the_channel() throws InterruptedException {
        Channel<String> channel = Channel.buffered(3);
        Channel<String> named = channel.withName("pages");

        channel.sender().closeAfter(() -> {
            Sender<String> own = named.sender();
            own.closeAfter(() -> own.send("one"));
        });

        assertThat(channel.receive()).isEqualTo("one");
        assertThat(channel.isClosed()).as("closing the senders of both the channel and its view must close the channel").isTrue();
        assertThat(named.isClosed()).isTrue();
        assertThatThrownBy(() -> channel.withName(" "))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Channel.withName(\" \"): the name must not be blank");
    }
}
