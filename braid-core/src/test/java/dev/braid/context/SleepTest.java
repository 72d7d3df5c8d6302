package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.AutoAdvancingHost;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class SleepTest {

    private final ManualHost host = new ManualHost();

    /** Runs {@code action} on another thread as soon as a sleep has started. */
    private void whenAsleep(Runnable action) {
        Thread.ofVirtual().start(() -> {
            while (host.pendingTimers() == 0) {
                Polling.pause();
            }
            action.run();
        });
    }

    @Test
    void sleep_returns_after_its_duration_and_leaves_no_timer() throws InterruptedException {
        whenAsleep(() -> host.advance(Duration.ofDays(1)));

        host.<Object, RuntimeException>call(() -> {
            Context.sleep(Duration.ofDays(1));
            return "";
        });

        assertThat(host.nanoTime()).isEqualTo(Duration.ofDays(1).toNanos());
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P4_sleep_throws_when_its_context_is_cancelled_even_without_an_interrupt() throws InterruptedException {
        CancellableContext context = host.call(() -> Context.current().withCancel());
        var reason = new IOException("enough slept");
        whenAsleep(() -> context.cancel(reason));

        context.run(() -> assertThatThrownBy(() -> Context.sleep(Duration.ofDays(1)))
                .isInstanceOf(CancelledException.class)
                .hasCause(reason));
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P9_sleep_throws_at_the_deadline() throws InterruptedException {
        whenAsleep(() -> host.advance(Duration.ofSeconds(1)));

        host.<Object, RuntimeException>call(() -> {
            Context.current().withTimeout(Duration.ofSeconds(1)).run(() -> assertThatThrownBy(
                            () -> Context.sleep(Duration.ofDays(1)))
                    .isInstanceOf(DeadlineExceededException.class));
            return "";
        });
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P5_cancellation_wakes_a_sleeping_task_even_if_interrupts_are_disabled() {
        var asleep = new CountDownLatch(1);

        assertThatThrownBy(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(0, 1), i -> {
                    if (i == 0) {
                        asleep.countDown();
                        Context.sleep(Duration.ofDays(1));
                    }
                    asleep.await();
                    throw new IOException("disk on fire");
                }))
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_sleep_of_zero_or_less_returns_immediately() throws InterruptedException {
        var leaping = new AutoAdvancingHost();

        leaping.run(() -> {
            for (Duration none : List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofSeconds(Long.MIN_VALUE))) {
                Context.sleep(none);
            }
        });

        assertThat(leaping.waits()).isEmpty();
    }

    @Test
    void a_sleep_of_zero_throws_if_cancelled() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        context.cancel();

        context.run(() -> assertThatThrownBy(() -> Context.sleep(Duration.ZERO)).isInstanceOf(CancelledException.class));
    }

    @Test
    void an_interrupt_aborts_even_the_longest_possible_sleep() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Context.sleep(Duration.ofSeconds(Long.MAX_VALUE)))
                .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
    }
}
