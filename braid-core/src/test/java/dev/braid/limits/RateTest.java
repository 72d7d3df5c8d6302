package dev.braid.limits;

import static dev.braid.support.TestInternals.limiter;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.support.AutoAdvancingHost;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import dev.braid.support.SkewedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests rate limits with nanosecond precision, using a manual clock. */
class RateTest {

    private final ManualHost host = new ManualHost();
    private final List<Long> begunAt = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void no_timer_remains() {
        assertThat(host.pendingTimers()).isZero();
    }

    /** Runs {@code attempts} attempts in sequence, advancing the clock until each gets its token, and records their start times. */
    private void runAttempts(Rate rate, int attempts) throws InterruptedException {
        runAttempts(rate, host, attempts);
    }

    private void runAttempts(Rate rate, ManualHost on, int attempts) throws InterruptedException {
        on.run(() -> {
            for (int i = 0; i < attempts; i++) {
                Thread attempt = start(rate);
                while (attempt.isAlive()) {
                    advanceToTimer(on);
                }
            }
        });
    }

    private Thread start(Rate rate) {
        ContextNode context = CurrentContext.node();
        return Thread.ofVirtual().start(() -> {
            try {
                context.run(() -> {
                    rate.run(() -> {});
                    begunAt.add(context.host().nanoTime());
                });
            } catch (InterruptedException e) {
                begunAt.add(-1L);
            }
        });
    }

    private static void advanceToTimer(ManualHost on) {
        long next = on.nextTimer();
        if (next != Long.MAX_VALUE) {
            on.advance(ofNanos(next - on.nanoTime()));
        }
    }

    private static List<Long> every(Duration interval, int times) {
        return LongStream.range(0, times).map(i -> i * interval.toNanos()).boxed().toList();
    }

    @Test
    void attempts_are_spread_evenly() throws InterruptedException {
        runAttempts(Rate.of(100, ofSeconds(1)), 5);

        assertThat(begunAt).isEqualTo(every(ofMillis(10), 5));
    }

    @Test
    void a_direct_call_outside_a_run_also_waits_for_a_token() throws Exception {
        var leaping = new AutoAdvancingHost();
        Rate rate = Rate.of(100, ofSeconds(1));

        leaping.run(() -> {
            assertThat(rate.call(() -> "first")).isEqualTo("first");
            rate.run(() -> begunAt.add(leaping.nanoTime()));
            assertThat(rate.call(leaping::nanoTime)).isEqualTo(ofMillis(20).toNanos());
        });

        assertThat(begunAt).containsExactly(ofMillis(10).toNanos());
    }

    @Test
    void P3_a_call_in_a_cancelled_context_does_not_run_and_consumes_no_token() throws Exception {
        Rate rate = Rate.of(1, ofSeconds(1));

        host.run(() -> {
            CancellableContext context = Context.current().withCancel();
            context.cancel();
            assertThatThrownBy(() -> context.run(() -> rate.run(() -> begunAt.add(0L)))).isInstanceOf(CancelledException.class);
            assertThat(begunAt).isEmpty();
            assertThat(rate.call(host::nanoTime)).isZero();
        });
    }

    @Test
    void unused_tokens_accumulate_up_to_the_burst_size() throws InterruptedException {
        Rate rate = Rate.of(100, ofSeconds(1)).burst(3);

        runAttempts(rate, 5);
        assertThat(begunAt).containsExactly(0L, 0L, 0L, 10_000_000L, 20_000_000L);
        begunAt.clear();
        host.advance(ofDays(1));
        long start = host.nanoTime();
        runAttempts(rate, 4);
        assertThat(begunAt).containsExactly(start, start, start, start + 10_000_000);
    }

    @Test
    void a_whole_burst_starts_immediately_even_if_the_period_is_very_long() throws Exception {
        for (Duration period : List.of(ofDays(36_500), ofDays(365 * 140), ofSeconds(Long.MAX_VALUE))) {
            Rate rate = Rate.of(1, period).burst(10);
            long start = host.nanoTime();

            runAttempts(rate, 10);
            assertThat(begunAt).as("%s", period).hasSize(10).containsOnly(start);
            begunAt.clear();
            assertThatThrownBy(() -> host.run(() -> Context.current().withTimeout(ofNanos(1)).run(() -> {
                host.advance(ofNanos(1));
                rate.run(() -> {});
            }))).isInstanceOf(DeadlineExceededException.class);
        }
    }

    @Test
    void an_interval_with_fractions_of_a_nanosecond_is_exact_on_average() throws InterruptedException {
        runAttempts(Rate.of(7, ofNanos(50)), 71);

        assertThat(begunAt.get(70)).isEqualTo(500);
    }

    @Test
    void attempts_start_in_arrival_order_across_all_calls() throws Exception {
        Rate rate = Rate.of(1, ofSeconds(1));
        List<Thread> threads = new ArrayList<>();

        host.run(() -> {
            rate.run(() -> {});
            for (int i = 1; i <= 5; i++) {
                threads.add(start(rate));
                awaitWaiting(rate, i);
            }
        });
        for (int i = 1; i <= 5; i++) {
            host.advance(ofMillis(999));
            assertThat(begunAt).hasSize(i - 1);
            host.advance(ofMillis(1));
            threads.get(i - 1).join();
            assertThat(begunAt).hasSize(i);
        }
    }

    private static void awaitWaiting(Rate rate, int number) {
        while (limiter(rate).waiting() != number) {
            Polling.pause();
        }
    }

    @Test
    void P4_interrupted_waiters_do_not_delay_the_waiters_behind_them() throws Exception {
        Rate rate = Rate.of(1, ofSeconds(1));
        List<Thread> threads = new ArrayList<>();

        host.run(() -> {
            rate.run(() -> {});
            for (int i = 1; i <= 50; i++) {
                threads.add(start(rate));
                awaitWaiting(rate, i);
            }
        });
        for (Thread thread : threads.subList(0, 49)) {
            thread.interrupt();
            thread.join();
        }
        host.advance(ofSeconds(1));
        threads.getLast().join();

        assertThat(begunAt).hasSize(50).endsWith(1_000_000_000L);
    }

    @Test
    void P4_tasks_cancelled_while_waiting_consume_no_tokens() throws Exception {
        Rate rate = Rate.of(1, ofSeconds(1));
        Thread clock = Thread.ofVirtual().start(() -> {
            awaitWaiting(rate, 999);
            while (begunAt.isEmpty()) {
                Polling.pause();
            }
            host.advance(ofMillis(500));
        });

        Throwable thrown = catchThrowable(() -> host.run(() -> FanOut.unlimited()
                .withRate(rate)
                .withTimeout(ofMillis(500))
                .forEach(IntStream.range(0, 1_000).boxed(), task -> begunAt.add(host.nanoTime()))));
        clock.join();
        assertThat(host.pendingTimers()).isZero();
        runAttempts(rate, 1);

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(begunAt).containsExactly(0L, 1_000_000_000L);
    }

    @Test
    void P4_a_token_granted_to_a_waiter_that_is_being_cancelled_is_returned() throws Exception {
        Rate rate = Rate.of(1, ofSeconds(1));
        CancellableContextNode context = host.call(() -> new CancellableContextNode(CurrentContext.node()));
        host.run(() -> rate.run(() -> {}));
        // Grants the token on the cancelling thread, after the context's cause is set but before the waiter is woken.
        Context.Registration registration = context.onCancelled(() -> host.advance(ofSeconds(1)));

        Thread waiter = Thread.ofVirtual().start(() -> {
            if (catchThrowable(() -> context.run(() -> rate.run(() -> {}))) instanceof CancelledException) {
                begunAt.add(-1L);
            }
        });
        awaitWaiting(rate, 1);
        context.cancel();
        waiter.join();
        registration.close();
        runAttempts(rate, 1);

        assertThat(begunAt).as("the returned token must be usable immediately").containsExactly(-1L, 1_000_000_000L);
    }

    /** The limiter must not try to make up for the delay, because two attempts would then start almost simultaneously. */
    @Test
    void attempts_stay_a_full_interval_apart_when_the_timer_fires_late() throws InterruptedException {
        Rate rate = Rate.of(10, ofSeconds(1));
        var skewed = new SkewedHost();
        List<Thread> threads = startWaiting(rate, skewed, 3);

        skewed.skew(ofMillis(30));
        skewed.advance(ofMillis(100));
        threads.get(0).join();
        skewed.advance(ofMillis(99));
        assertThat(limiter(rate).waiting()).as("waiters 99 ms after the first waiter started its attempt").isEqualTo(2);
        skewed.skew(ofSeconds(10));
        skewed.advance(ofMillis(1));
        threads.get(1).join();
        skewed.advance(ofMillis(99));
        assertThat(limiter(rate).waiting()).as("waiters 99 ms after the second waiter started its attempt").isEqualTo(1);
        skewed.advance(ofMillis(1));
        threads.get(2).join();

        assertThat(begunAt).containsExactly(130_000_000L, 10_230_000_000L, 10_330_000_000L);
    }

    private List<Thread> startWaiting(Rate rate, ManualHost on, int attempts) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        on.run(() -> {
            rate.run(() -> {});
            for (int i = 1; i <= attempts; i++) {
                threads.add(start(rate));
                awaitWaiting(rate, i);
            }
        });
        return threads;
    }

    @Test
    void attempts_stay_a_full_interval_apart_when_a_thread_starts_late() throws InterruptedException {
        Rate rate = Rate.of(10, ofSeconds(1));
        List<Thread> threads = startWaiting(rate, host, 2);
        Thread first = threads.getFirst();

        synchronized (limiter(rate)) { // the first thread gets its token, but this lock keeps it from starting
            host.advance(ofMillis(100));
            host.advance(ofMillis(70));
        }
        first.join();
        host.advance(ofMillis(99));
        assertThat(limiter(rate).waiting()).as("waiters 99 ms after the first waiter started its attempt").isEqualTo(1);
        host.advance(ofMillis(1));
        threads.getLast().join();

        assertThat(begunAt).containsExactly(170_000_000L, 270_000_000L);
    }

    @Test
    void a_late_timer_does_not_release_more_attempts_than_the_burst_allows() throws InterruptedException {
        Rate rate = Rate.of(10, ofSeconds(1)).burst(2);
        host.run(() -> rate.run(() -> {}));
        List<Thread> threads = startWaiting(rate, host, 5);

        synchronized (limiter(rate)) {
            host.advance(ofMillis(450));
        }
        threads.get(0).join();
        threads.get(1).join();
        assertThat(limiter(rate).waiting()).isEqualTo(3);
        for (int left = 2; left >= 0; left--) {
            host.advance(ofMillis(99));
            assertThat(limiter(rate).waiting()).isEqualTo(left + 1);
            host.advance(ofMillis(1));
            awaitWaiting(rate, left);
            threads.get(4 - left).join();
        }

        assertThat(begunAt).containsExactly(450_000_000L, 450_000_000L, 550_000_000L, 650_000_000L, 750_000_000L);
    }

    /** A whole interval can pass while the limiter reads the clock. The limiter must not start over every time that happens. */
    @Test
    void P4_an_interval_shorter_than_a_clock_read_does_not_hang() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 10_000).boxed().toList();

        List<Integer> results = FanOut.limit(2).withRate(Rate.of(1_000_000_000, ofSeconds(1))).map(tasks, task -> task);

        assertThat(results).isEqualTo(tasks);
    }

    @Test
    void after_the_clock_has_gone_back_no_attempt_waits_longer_than_an_interval() throws InterruptedException {
        Rate rate = Rate.of(1, ofSeconds(1));
        var jumping = new SkewedHost();
        jumping.skew(ofDays(300));
        jumping.run(() -> {
            rate.run(() -> {});
            jumping.skew(ofDays(-200));
            Thread attempt = start(rate);
            awaitWaiting(rate, 1);
            jumping.advance(ofSeconds(1));
            attempt.join();
        });

        assertThat(begunAt).containsExactly(ofDays(100).plusSeconds(1).toNanos());
        assertThat(jumping.pendingTimers()).isZero();
    }

    @Test
    void a_rate_limit_is_reset_whenever_its_host_changes() throws InterruptedException {
        Rate rate = Rate.of(1, ofDays(1));
        var other = new ManualHost();
        long start = ofDays(30_000).toNanos();
        host.advance(ofNanos(start));

        for (int i = 0; i < 3; i++) {
            runAttempts(rate, 1);
            runAttempts(rate, other, 1);
        }

        assertThat(begunAt).containsExactly(start, 0L, start, 0L, start, 0L);
    }

    @Test
    void P4_extreme_periods_and_bursts_neither_overflow_nor_hang() throws InterruptedException {
        Duration huge = ofSeconds(Long.MAX_VALUE);
        for (Rate rate : List.of(
                Rate.of(Integer.MAX_VALUE, ofNanos(1)),
                Rate.of(1, huge).burst(2),
                Rate.of(Integer.MAX_VALUE, huge).burst(Integer.MAX_VALUE),
                Rate.of(1, ofNanos(1)).burst(Integer.MAX_VALUE))) {
            host.run(() -> {
                rate.run(() -> {});
            });
        }

        Throwable thrown = catchThrowable(() -> FanOut.unlimited()
                .withRate(Rate.of(1, huge))
                .withTimeout(ofMillis(1))
                .forEach(List.of(1, 2), task -> {}));
        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void a_sliding_window_rejects_a_burst_setting() {
        Rate window = Rate.slidingWindow(17, ofSeconds(30));

        assertThatThrownBy(() -> window.burst(17))
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessage("Rate.burst(17): a sliding window of 17 already allows a burst of that size; use burst only with Rate.of");
    }

    @Test
    void invalid_permits_bursts_and_periods_are_rejected_and_shown_in_the_message() {
        for (int wrong : new int[] {0, -1, Integer.MIN_VALUE}) {
            assertThatThrownBy(() -> Rate.of(wrong, ofSeconds(1)))
                    .hasMessage("Rate.of(" + wrong + ", PT1S): there must be at least 1 permit");
            assertThatThrownBy(() -> Rate.slidingWindow(wrong, ofSeconds(1)))
                    .hasMessage("Rate.slidingWindow(" + wrong + ", PT1S): there must be at least 1 permit");
            assertThatThrownBy(() -> Rate.of(1, ofSeconds(1)).burst(wrong))
                    .hasMessage("Rate.burst(" + wrong + "): the burst must be at least 1");
        }
        for (Duration wrong : List.of(Duration.ZERO, ofSeconds(-1))) {
            assertThatThrownBy(() -> Rate.of(1, wrong))
                    .hasMessage("Rate.of(" + wrong + "): the period must be positive");
            assertThatThrownBy(() -> Rate.slidingWindow(1, wrong))
                    .hasMessage("Rate.slidingWindow(" + wrong + "): the period must be positive");
        }
    }
}
