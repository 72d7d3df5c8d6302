package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.channel.Channel;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChannelBufferingTest {

    @Test
    void a_single_thread_can_fill_a_buffered_channel_and_drain_it_in_order() throws InterruptedException {
        assertThat(ChannelBuffering.throughBox(List.of("a", "b", "c"))).containsExactly("a", "b", "c");
    }

    @Test
    void a_channel_accepts_elements_up_to_its_capacity() {
        Channel<String> box = Channel.buffered(7);

        assertThat(ChannelBuffering.fill(box)).isEqualTo(7);
        assertThat(box.size()).isEqualTo(7);
        assertThat(ChannelBuffering.fill(Channel.rendezvous())).isZero();
    }

    @Test
    void sending_to_a_full_channel_blocks_until_an_element_is_received() throws Exception {
        Channel<String> box = Channel.buffered(2);
        ChannelBuffering.fill(box);
        BackgroundCall<Boolean> third = BackgroundCall.startRun(() -> box.send("third")).awaitWaiting();

        assertThat(third.isDone()).isFalse();
        assertThat(box.receive()).isEqualTo("letter 0");
        third.join();
        assertThat(box.size()).isEqualTo(2);
    }
}
