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

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        List<String> all(Receiver<String> queue) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(RangeOverChannels::byLoop, RangeOverChannels::byReceiveEach);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void buffered_elements_can_still_be_received_after_the_channel_is_closed(Version version) throws InterruptedException {
        queue.send("a");
        queue.send("b");
        queue.close();

        assertThat(version.all(queue)).containsExactly("a", "b");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_receiver_waits_for_elements_until_the_channel_is_closed(Version version) throws Exception {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> version.all(queue)).awaitWaiting();
        queue.send("a");
        queue.send("b");
        queue.send("c");
        queue.close();

        assertThat(all.join()).containsExactly("a", "b", "c");
    }

    @Test
    void a_for_loop_throws_CancellationException_when_interrupted() {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> RangeOverChannels.byLoop(queue)).awaitWaiting();
        all.interrupt();

        assertThatThrownBy(all::join).isInstanceOf(CancellationException.class);
    }

    @Test
    void receiveEach_throws_InterruptedException_when_interrupted() {
        BackgroundCall<List<String>> all = BackgroundCall.start(() -> RangeOverChannels.byReceiveEach(queue)).awaitWaiting();
        all.interrupt();

        assertThatThrownBy(all::join).isInstanceOf(InterruptedException.class);
    }
}
