package dev.braid.examples.gobyexample;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.channel.Channel;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimersTest {

    private final Channel<String> off = Channel.buffered(1);

    @Test
    void a_select_based_timer_fires_after_its_delay() throws InterruptedException {
        assertThat(Timers.bySelect(ofMillis(1), off)).isEqualTo("rings");
    }

    @Test
    void a_select_based_timer_does_not_fire_once_stopped() throws Exception {
        BackgroundCall<String> alarm = BackgroundCall.start(() -> Timers.bySelect(ofDays(1), off)).awaitWaiting();
        off.send("awake");

        assertThat(alarm.join()).isEqualTo("off: awake");
    }

    @Test
    void a_fork_based_timer_fires_after_its_delay() throws InterruptedException {
        VirtualTime.run(() -> {
            List<Duration> rung = new ArrayList<>();

            Timers.byFork(ofHours(1), () -> rung.add(VirtualTime.elapsed()), () -> Context.sleep(ofHours(2)));

            assertThat(rung).containsExactly(ofHours(1));
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(2));
        });
    }

    @Test
    void a_cancelled_timer_neither_fires_nor_delays_the_caller() throws InterruptedException {
        VirtualTime.run(() -> {
            List<Duration> rung = new ArrayList<>();

            Timers.byFork(ofHours(2), () -> rung.add(VirtualTime.elapsed()), () -> Context.sleep(ofHours(1)));

            assertThat(rung).isEmpty();
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(1));
        });
    }
}
