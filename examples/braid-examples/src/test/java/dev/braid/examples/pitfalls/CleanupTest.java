package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests the pitfalls of cleanup after a cancellation or an interrupt. */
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
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(5), ofSeconds(6));
    }

    @Test
    @InVirtualTime
    void a_shielded_close_completes_and_delays_the_call() throws Exception {
        var producer = new SlowProducer();

        cancelWaitAndCleanUp(() -> Context.shielded().run(producer::close));

        assertThat(producer.flushed).isTrue();
        assertThat(VirtualTime.elapsed()).isEqualTo(SlowProducer.FLUSH_TIME);
    }

    @Test
    void cleanup_after_an_unchecked_call_needs_a_shield_in_a_task() throws Exception {
        assertThat(CancelledTask.run(POLICY, CleanupTest::assertOnlyShieldedCleanupSucceeds)).isEmpty();
    }

    @Test
    void cleanup_after_an_unchecked_call_needs_a_shield_outside_a_task() throws Exception {
        try {
            assertOnlyShieldedCleanupSucceeds(Thread.currentThread()::interrupt);
        } finally {
            Thread.interrupted();
        }
    }

    private static void assertOnlyShieldedCleanupSucceeds(Runnable interrupt) throws Exception {
        try (var locks = Loopback.connect()) {
            interrupt.run();
            assertThatThrownBy(() -> Context.runUnchecked(new CountDownLatch(1)::await)).isInstanceOf(CancelledException.class);

            Context.runUnchecked(() -> Context.shielded().run(() -> locks.send("shielded")));
            assertThatThrownBy(() -> locks.send("unshielded")).isInstanceOf(IOException.class);

            assertThat(Context.shielded().call(locks::hangUp)).isEqualTo("shielded");
        }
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

        static final Duration FLUSH_TIME = ofSeconds(8);

        boolean flushed;

        void close() throws InterruptedException {
            Context.detached().run(() -> Context.sleep(FLUSH_TIME));
            flushed = true;
        }
    }
}
