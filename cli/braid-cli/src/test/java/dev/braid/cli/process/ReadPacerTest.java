package dev.braid.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadPacerTest {

    private final ReadPacer pacer = new ReadPacer(0);
    private long now;

    @ParameterizedTest
    @CsvSource({"100, 60, 10000, true", "10, 60, 10000, false", "100, 4096, 10000, false", "100, 60, 50000000, false"})
    void only_a_burst_of_small_reads_starts_the_timer(int reads, int bytes, long gapNanos, boolean isTimed) {
        read(reads, bytes, gapNanos);

        assertThat(pacer.isTimed()).isEqualTo(isTimed);
    }

    @Test
    void an_empty_pipe_stops_the_timer() {
        read(100, 60, 10_000);

        assertThat(pacer.update(now)).isTrue();
        assertThat(pacer.isTimed()).isFalse();
    }

    @Test
    void a_writer_that_keeps_filling_the_pipe_is_delayed_only_briefly() {
        long delay = 0;
        for (int round = 0; round < 1_000; round++) {
            read(100, 60, 10_000);
            delay += pacer.isTimed() ? pacer.intervalNanos() : 0;
            read(1, 65_536, 10_000);
        }

        assertThat(delay).isBetween(1L, 32_000_000L);
    }

    private void read(int reads, int bytes, long gapNanos) {
        for (int i = 0; i < reads; i++) {
            now += gapNanos;
            pacer.onRead(bytes);
            pacer.update(now);
        }
    }
}
