package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.channel.Channel;
import org.junit.jupiter.api.Test;

class ChannelsTest {

    @Test
    void the_question_is_answered_on_another_thread() throws InterruptedException {
        Thread asking = Thread.currentThread();

        String answer = Channels.ask("1 + 1", question -> question + (Thread.currentThread() == asking ? " here" : " = 2"));

        assertThat(answer).isEqualTo("1 + 1 = 2");
    }

    @Test
    void an_exception_in_a_fork_propagates_to_the_caller() {
        assertThatThrownBy(() -> Channels.ask("1 / 0", question -> {
            throw new ArithmeticException(question);
        })).isInstanceOf(ArithmeticException.class).hasMessage("1 / 0");
    }

    @Test
    void sending_to_a_rendezvous_channel_blocks_until_the_element_is_received() throws Exception {
        Channel<String> channel = Channel.rendezvous();
        BackgroundCall<Boolean> sender = BackgroundCall.startRun(() -> channel.send("here")).awaitWaiting();

        assertThat(sender.isDone()).isFalse();
        assertThat(channel.receive()).isEqualTo("here");
        sender.join();
    }
}
