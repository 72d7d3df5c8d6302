package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClosingChannelsTest {

    @Test
    void the_receiver_processes_every_element_sent_before_the_channel_closes() throws InterruptedException {
        assertThat(ClosingChannels.pack(List.of("a", "b", "c", "d")))
                .containsExactly("a, packed", "b, packed", "c, packed", "d, packed");
        assertThat(ClosingChannels.pack(List.of())).isEmpty();
    }

    @Test
    void the_channel_closes_when_its_last_sender_closes() throws InterruptedException {
        VirtualTime.explore(50, () -> assertThat(ClosingChannels.pick(4, 5)).isEqualTo(20));
        VirtualTime.explore(50, () -> assertThat(ClosingChannels.pick(0, 5)).isZero());
    }

    @Test
    void a_channel_closed_with_an_exception_delivers_its_buffered_elements_first() throws InterruptedException {
        assertThat(ClosingChannels.hear("hello", new IOException("cable cut")))
                .containsExactly("hello", "closed by java.io.IOException: cable cut");
    }

    @Test
    void a_closed_channel_ignores_a_second_close_and_rejects_sends() {
        Channel<String> channel = Channel.buffered(1);
        channel.close();
        channel.close();

        assertThatThrownBy(() -> channel.send("late")).isInstanceOf(ChannelClosedException.class);
    }
}
