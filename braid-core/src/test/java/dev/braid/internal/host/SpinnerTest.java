package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.ManualHost;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how the spin time adapts to the outcomes of earlier spins. */
class SpinnerTest {

    private static final int MAX = 800;

    private final Spinner spinner = new Spinner(MAX, 64);

    /** A retry that spins for {@code nanos} after the given number of waits. */
    private record Retry(int waits, int nanos) {}

    @Test
    void a_success_restores_the_maximum_spin_time_and_each_failure_reduces_it() throws Exception {
        spinner.recordOutcome(true);

        assertThat(on(Thread.ofVirtual(), this::exhaust)).containsExactly(800, 700, 600, 500, 400, 300, 200, 100);
    }

    @Test
    void retries_back_off_exponentially_and_use_the_full_spin_time_only_at_maximum_backoff() throws Exception {
        spinner.recordOutcome(false);

        assertThat(on(Thread.ofVirtual(), () -> Stream.generate(this::failNextRetry).limit(6).toList()))
                .containsExactly(
                        new Retry(64, MAX / 4),
                        new Retry(128, MAX / 4),
                        new Retry(256, MAX / 4),
                        new Retry(512, MAX / 4),
                        new Retry(1024, MAX),
                        new Retry(1024, MAX));
    }

    @Test
    void a_success_resets_the_backoff() {
        spinner.recordOutcome(false);
        failNextRetry();
        failNextRetry();

        spinner.recordOutcome(true);
        exhaust();

        assertThat(failNextRetry().waits()).isEqualTo(64);
    }

    @Test
    void after_a_thousand_successful_spins_one_wait_skips_spinning_to_free_the_carrier() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            assertThat(spinner.spinUntil(() -> true, 0)).isTrue();
        }

        assertThat(on(Thread.ofVirtual(), () -> List.of(spinner.budgetNanos(), spinner.budgetNanos()))).containsExactly(0, MAX);
    }

    @Test
    void a_platform_thread_spins_eight_times_as_long() throws Exception {
        spinner.recordOutcome(true);

        assertThat(on(Thread.ofPlatform(), spinner::budgetNanos)).isEqualTo(8 * MAX);
    }

    @Test
    void a_spin_expires_even_if_the_host_clock_is_frozen() throws InterruptedException {
        boolean succeeded = new ManualHost().call(() -> spinner.spinUntil(() -> false, 100));

        assertThat(succeeded).isFalse();
        assertThat(spinner.budgetNanos()).as("the spin budget after an unsuccessful spin").isZero();
    }

    private List<Integer> exhaust() {
        List<Integer> budgets = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            budgets.add(spinner.budgetNanos());
            spinner.recordOutcome(false);
        }
        return budgets;
    }

    private Retry failNextRetry() {
        for (int waits = 1; waits < 10_000; waits++) {
            int nanos = spinner.budgetNanos();
            if (nanos > 0) {
                spinner.recordOutcome(false);
                return new Retry(waits, nanos);
            }
        }
        throw new AssertionError("spinning was never retried");
    }

    private static <R> R on(Thread.Builder threads, Callable<R> body) throws Exception {
        var call = new FutureTask<>(body);
        threads.start(call);
        return call.get();
    }
}
