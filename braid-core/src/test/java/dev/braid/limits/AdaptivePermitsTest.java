package dev.braid.limits;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests adaptive permits in runs and direct calls. {@code AdaptiveLimitTest} covers the sizing algorithm. */
class AdaptivePermitsTest {

    private static final int MAX_PERMITS = 100;

    private final Permits permits = Permits.adaptive(1, MAX_PERMITS);

    /** Simulates a service that handles a limited number of requests at once and queues the rest. */
    private final Permits workers = Permits.of(20);

    private final FanOut calls = FanOut.limit(2 * MAX_PERMITS).withPermits(permits);

    private void request(int number) throws InterruptedException {
        workers.run(() -> Context.sleep(ofMillis(100)));
    }

    @Test
    void the_number_of_permits_follows_the_capacity_of_the_service() {
        Simulation.withSchedule(1, simulation -> {
            calls.forEach(IntStream.range(0, 3_000).boxed(), this::request);
            assertThat(simulation.seconds()).as("elapsed seconds (15 at the service's full capacity)").isLessThan(18);
            assertThat(permits.total()).isBetween(15, 40);

            workers.resize(5);
            calls.forEach(IntStream.range(0, 1_000).boxed(), this::request);
            assertThat(permits.total()).isBetween(3, 14);

            workers.resize(20);
            calls.forEach(IntStream.range(0, 3_000).boxed(), this::request);
            assertThat(permits.total()).isBetween(15, 40);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void a_service_that_rejects_surplus_calls_gets_few_of_them(int weight) {
        var rejections = new AtomicInteger();
        FanOut retried = FanOut.limit(MAX_PERMITS)
                .withPermits(permits.weighing(weight))
                .withRetry(Retry.times(4).backoff(ofMillis(100), 2).onResult(Boolean.FALSE::equals));

        Simulation.withSchedule(1, simulation -> {
            retried.map(nCopies(3_000, "request"), _ -> workers.tryCall(
                    () -> {
                        Context.sleep(ofMillis(100));
                        return true;
                    },
                    () -> {
                        rejections.incrementAndGet();
                        Context.sleep(ofMillis(2));
                        return false;
                    }));

            assertThat(simulation.seconds()).as("elapsed seconds (15 at the service's full capacity)").isLessThan(18);
        });

        assertThat(rejections).hasValueBetween(1, 150);
    }

    @Test
    void attempts_that_exceed_their_timeout_reduce_the_permits() {
        Simulation.withSchedule(1, simulation -> {
            calls.forEach(IntStream.range(0, 2_000).boxed(), this::request);
            int before = permits.total();

            calls.withTaskTimeout(ofMillis(50)).toleratingAll().forEach(IntStream.range(0, 500).boxed(), this::request);

            assertThat(permits.total()).isLessThan(before / 2);
        });
    }

    @Test
    void cancelled_attempts_do_not_affect_the_number_of_permits() {
        Simulation.withSchedule(1, simulation -> {
            calls.forEach(IntStream.range(0, 500).boxed(), this::request);
            int before = permits.total();

            for (int i = 0; i < 100; i++) {
                FanOut.unlimited().withTimeout(ofSeconds(1)).firstSuccess(List.of(true, false), usesPool -> {
                    if (usesPool) {
                        calls.forEach(List.of(1, 2, 3), this::request);
                    }
                    Context.sleep(ofMillis(50));
                    return usesPool;
                });
            }

            assertThat(permits.total()).isEqualTo(before).isGreaterThan(3);
            assertThat(permits.inUse()).isZero();
        });
    }

    @Test
    void an_outage_shrinks_even_an_underused_pool_until_a_call_succeeds_at_the_usual_speed() {
        Simulation.withSchedule(1, simulation -> {
            calls.forEach(IntStream.range(0, 500).boxed(), this::request);
            int before = permits.total();

            for (int i = 0; i < 128; i++) {
                assertThatThrownBy(() -> calls.withTimeout(ofSeconds(1)).run(() -> Simulation.sleep(2)))
                        .isInstanceOf(DeadlineExceededException.class);
            }
            assertThat(permits.total()).isEqualTo(1);

            calls.run(() -> request(0));
            assertThat(permits.total()).isEqualTo(before).isGreaterThan(1);
        });
    }

    @Test
    void quick_failures_do_not_shrink_an_underused_pool() {
        Simulation.withSchedule(1, simulation -> {
            calls.forEach(IntStream.range(0, 500).boxed(), this::request);
            int before = permits.total();

            calls.withLimit(1).toleratingAll().forEach(IntStream.range(0, 200).boxed(), _ -> {
                throw new IOException("connection refused");
            });

            assertThat(permits.total()).isGreaterThan(before / 2);
        });
    }

    @Test
    void direct_calls_also_adjust_the_number_of_permits() throws InterruptedException {
        for (int i = 0; i < 8; i++) {
            permits.run(() -> {});
        }
        assertThat(permits.total()).isEqualTo(2);
    }

    @Test
    void the_weight_of_an_attempt_may_be_as_large_as_the_maximum_pool_size() throws InterruptedException {
        assertThat(calls.withPermits(permits.weighing(MAX_PERMITS)).map(List.of(1, 2), task -> permits.inUse()))
                .containsExactly(MAX_PERMITS, MAX_PERMITS);
        assertThatThrownBy(() -> permits.weighing(MAX_PERMITS + 1))
                .hasMessage("Permits.weighing(101): the weight must be between 1 and 100, the largest size of the pool");
    }

    @Test
    void invalid_sizes_are_rejected_and_shown_in_the_message() {
        assertThatThrownBy(() -> Permits.adaptive(0, 5))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Permits.adaptive(0, 5): the minimum must be at least 1 and must not exceed the maximum");
        assertThatThrownBy(() -> Permits.adaptive(6, 5))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Permits.adaptive(6, 5): the minimum must be at least 1 and must not exceed the maximum");
        assertThatThrownBy(() -> permits.withName("search").resize(5))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("Permits.resize(5): permits \"search\" are adaptive and cannot be resized;"
                        + " use Permits.of to set the size yourself");
    }
}
