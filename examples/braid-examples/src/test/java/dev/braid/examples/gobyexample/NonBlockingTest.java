package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.channel.Channel;
import org.junit.jupiter.api.Test;

class NonBlockingTest {

    private final Channel<String> desk = Channel.buffered(1);
    private final Channel<String> shelf = Channel.buffered(1);

    @Test
    void trySend_succeeds_only_if_the_channel_has_room() {
        assertThat(NonBlocking.leave(desk, "a")).isEqualTo("left a");
        assertThat(NonBlocking.leave(desk, "b")).isEqualTo("no room for b");
        assertThat(desk.tryReceive()).contains("a");
        assertThat(NonBlocking.leave(Channel.rendezvous(), "c")).isEqualTo("no room for c");
    }

    @Test
    void tryReceive_returns_an_element_only_if_one_is_available() throws InterruptedException {
        assertThat(NonBlocking.look(desk)).isEqualTo("nothing there");
        desk.send("a");
        assertThat(NonBlocking.look(desk)).isEqualTo("found a");
        assertThat(NonBlocking.look(desk)).isEqualTo("nothing there");
    }

    @Test
    void a_select_receives_from_a_ready_channel_or_takes_the_default_case() throws InterruptedException {
        assertThat(NonBlocking.lookAt(desk, shelf)).isEqualTo("nothing on either");
        desk.send("a");
        assertThat(NonBlocking.lookAt(desk, shelf)).isEqualTo("found a on the desk");
        shelf.send("b");
        assertThat(NonBlocking.lookAt(desk, shelf)).isEqualTo("found b on the shelf");
        assertThat(NonBlocking.lookAt(desk, shelf)).isEqualTo("nothing on either");
    }
}
