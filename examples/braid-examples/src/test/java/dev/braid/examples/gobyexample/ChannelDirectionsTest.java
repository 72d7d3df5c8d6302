package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.channel.Receiver;
import dev.braid.channel.Sender;
import org.junit.jupiter.api.Test;

class ChannelDirectionsTest {

    @Test
    void the_sender_closes_the_channel_after_the_last_element() throws InterruptedException {
        Channel<Integer> belt = Channel.buffered(3);

        ChannelDirections.mint(3, belt);

        assertThat(belt).containsExactly(1, 2, 3);
        assertThat(belt.isClosed()).isTrue();
    }

    @Test
    void a_sender_that_fails_closes_the_channel_with_its_failure() {
        Channel<Integer> belt = Channel.rendezvous();
        BackgroundCall<Boolean> minting = BackgroundCall.start(() -> {
            ChannelDirections.mint(3, belt);
            return true;
        }).awaitWaiting();

        minting.interrupt();

        assertThatThrownBy(minting::join).isInstanceOf(InterruptedException.class);
        assertThatThrownBy(belt::receiveOrEmpty).isInstanceOf(ChannelClosedException.class).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void the_receiver_sums_elements_until_the_channel_is_closed() throws InterruptedException {
        assertThat(ChannelDirections.mintAndCount(100)).isEqualTo(5050);
        assertThat(ChannelDirections.mintAndCount(0)).isZero();
    }

    @Test
    void a_one_way_view_cannot_be_cast_to_the_opposite_direction() {
        Channel<Integer> belt = Channel.rendezvous();

        assertThat((Object) belt.readOnly()).isNotInstanceOf(Sender.class);
        assertThat((Object) belt.writeOnly()).isNotInstanceOf(Receiver.class);
    }
}
