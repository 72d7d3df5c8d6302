package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import org.junit.jupiter.api.Test;

/** Even with interrupts disabled, cancellation stops pipeline tasks that are waiting for each other. */
class WithoutInterruptsTest {

    @Test
    void P4_an_early_stop_does_not_hang_when_a_buffer_is_full() throws InterruptedException {
        assertThat(Pipeline.range(0, Long.MAX_VALUE)
                        .buffer(4)
                        .take(1)
                        .under(FanOut.unlimited().withoutInterrupts())
                        .toList())
                .containsExactly(0L);
    }

    @Test
    void P4_an_early_stop_does_not_hang_when_a_merge_is_blocked_on_a_full_buffer() throws InterruptedException {
        assertThat(Pipeline.range(0, Long.MAX_VALUE)
                        .merge(Pipeline.range(0, Long.MAX_VALUE))
                        .take(1)
                        .under(FanOut.unlimited().withoutInterrupts())
                        .count())
                .isEqualTo(1);
    }
}
