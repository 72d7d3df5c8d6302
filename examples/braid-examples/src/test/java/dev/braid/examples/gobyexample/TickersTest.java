package dev.braid.examples.gobyexample;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.VirtualTime;
import org.junit.jupiter.api.Test;

class TickersTest {

    @Test
    void a_fast_reader_receives_every_tick() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            assertThat(Tickers.tickAndHear(5, ofMinutes(1), ZERO)).containsExactly(1, 2, 3, 4, 5);
            assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(5));
        });
    }

    @Test
    void a_slow_reader_gets_one_buffered_tick_and_misses_the_rest() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            // The reads happen at 1, 3.4, 5.8 and 8.2 minutes. Each returns the first tick sent since the previous read.
            assertThat(Tickers.tickAndHear(4, ofMinutes(1), ofSeconds(144))).containsExactly(1, 2, 4, 6);
            assertThat(VirtualTime.elapsed()).isEqualTo(ofSeconds(4 * 144 + 60));
        });
    }
}
