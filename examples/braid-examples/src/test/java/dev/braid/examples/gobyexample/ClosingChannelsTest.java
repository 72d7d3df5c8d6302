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
    void all_orders_are_packed_until_the_channel_closes() throws InterruptedException {
        assertThat(ClosingChannels.pack(List.of("a", "b", "c", "d")))
                .containsExactly("a, packed", "b, packed", "c, packed", "d, packed");
        assertThat(ClosingChannels.pack(List.of())).isEmpty();
    }

    @Test
    void the_last_picker_closes_the_basket_in_any_order() throws InterruptedException {
        VirtualTime.explore(50, () -> assertThat(ClosingChannels.pick(4, 5)).isEqualTo(20));
        VirtualTime.explore(50, () -> assertThat(ClosingChannels.pick(0, 5)).isZero());
    }

    @Test
    void the_cause_is_received_after_the_elements_before_it() throws InterruptedException {
        assertThat(ClosingChannels.hear("hello", new IOException("cable cut")))
                .containsExactly("hello", "closed by java.io.IOException: cable cut");
    }

    @Test
    void a_second_close_does_nothing_and_a_later_send_throws() {
        Channel<String> channel = Channel.buffered(1);
        channel.close();
        channel.close();

        assertThatThrownBy(() -> channel.send("late")).isInstanceOf(ChannelClosedException.class);
    }
}
