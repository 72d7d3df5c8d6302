package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.channel.Channel;
import dev.braid.channel.Receiver;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RangeOverChannelsTest {

    private final Channel<String> queue = Channel.buffered(2);

    /** A version of the example. */
    @FunctionalInterface
    interface Version {
        List<String> all(Receiver<String> queue) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(RangeOverChannels::byLoop, RangeOverChannels::byReceiveEach);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void elements_sent_before_the_close_are_received_after_it(Version version) throws InterruptedException {
        queue.send("a");
        queue.send("b");
        queue.close();

        assertThat(version.all(queue)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_receiver_waits_for_elements_until_the_close(Version version) throws Exception {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> version.all(queue)).awaitWaiting();
        queue.send("a");
        queue.send("b");
        queue.send("c");
        queue.close();

        assertThat(all.end()).containsExactly("a", "b", "c");
    }

    @Test
    void an_interrupt_ends_the_loop_with_an_unchecked_exception() {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> RangeOverChannels.byLoop(queue)).awaitWaiting();
        all.interrupt();

        assertThatThrownBy(all::end).isInstanceOf(CancellationException.class);
    }

    @Test
    void an_interrupt_ends_receiveEach_with_an_InterruptedException() {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> RangeOverChannels.byReceiveEach(queue)).awaitWaiting();
        all.interrupt();

        assertThatThrownBy(all::end).isInstanceOf(InterruptedException.class);
    }
}
