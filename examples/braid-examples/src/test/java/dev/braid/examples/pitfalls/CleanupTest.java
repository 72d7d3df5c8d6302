package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests the pitfalls of cleanup in a cancelled task. */
class CleanupTest {

    private static final FanOut POLICY = FanOut.limit(1);

    @Test
    void a_finally_block_cannot_use_the_network_after_an_interrupted_read() throws Exception {
        try (var locks = Loopback.connect()) {
            cancelReadAndCleanUp(() -> locks.send("unlock"));

            assertThat(locks.hangUp()).isEmpty();
        }
    }

    @Test
    void a_shield_lets_a_finally_block_use_the_network() throws Exception {
        try (var locks = Loopback.connect()) {
            cancelReadAndCleanUp(() -> Context.shielded().run(() -> locks.send("unlock")));

            assertThat(locks.hangUp()).isEqualTo("unlock");
        }
    }

    @Test
    @InVirtualTime
    void a_repeated_interrupt_aborts_a_slow_close() throws Exception {
        var producer = new SlowProducer();

        cancelWaitAndCleanUp(producer::close);

        assertThat(producer.flushed).isFalse();
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(1), ofSeconds(2));
    }

    @Test
    @InVirtualTime
    void a_shielded_close_completes_and_delays_the_call() throws Exception {
        var producer = new SlowProducer();

        cancelWaitAndCleanUp(() -> Context.shielded().run(producer::close));

        assertThat(producer.flushed).isTrue();
        assertThat(VirtualTime.elapsed()).isEqualTo(SlowProducer.FLUSH_TIME);
    }

    private static void cancelReadAndCleanUp(TaskRunnable<Exception> cleanup) throws Exception {
        try (var quiet = Loopback.connect()) {
            CancelledTask.run(POLICY, cancel -> {
                try {
                    cancel.run();
                    quiet.peer().getInputStream().readAllBytes(); // throws, and leaves the interrupt pending
                } finally {
                    cleanup.run();
                }
            });
        }
    }

    private static void cancelWaitAndCleanUp(TaskRunnable<Exception> cleanup) throws InterruptedException {
        CancelledTask.run(POLICY, cancel -> {
            try {
                cancel.run();
                new CountDownLatch(1).await(); // throws, and consumes the interrupt
            } finally {
                cleanup.run();
            }
        });
    }

    /** Flushes when it is closed. Like a real client, it responds to interrupts but not to the task's context. */
    private static final class SlowProducer {

        static final Duration FLUSH_TIME = ofSeconds(3);

        boolean flushed;

        void close() throws InterruptedException {
            Context.detached().run(() -> Context.sleep(FLUSH_TIME));
            flushed = true;
        }
    }
}
