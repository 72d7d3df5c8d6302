package dev.braid.deadline;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** A margin makes a run time out before the enclosing deadline, so that the caller has time to respond. */
class MarginTest {

    private static final FanOut CALLS = FanOut.unlimited().withName("page").withMargin(ofMillis(50));

    private final ManualHost host = new ManualHost();

    private Duration remaining(FanOut policy, Duration around) throws InterruptedException {
        return host.call(() -> Context.current().withTimeout(around).call(
                () -> policy.call(() -> Context.current().remaining().orElseThrow())));
    }

    @Test
    void P9_a_margin_shortens_the_enclosing_deadline_by_at_most_half_the_remaining_time() throws Exception {
        assertThat(remaining(CALLS, ofSeconds(1))).isEqualTo(ofMillis(950));
        assertThat(remaining(CALLS, ofMillis(60))).isEqualTo(ofMillis(30));
    }

    @Test
    void P9_the_earlier_of_the_timeout_and_the_shortened_deadline_applies() throws Exception {
        assertThat(remaining(CALLS.withTimeout(ofMillis(800)), ofSeconds(1))).isEqualTo(ofMillis(800));
        assertThat(remaining(CALLS.withTimeout(ofMillis(980)), ofSeconds(1))).isEqualTo(ofMillis(950));
    }

    @Test
    void a_margin_has_no_effect_without_an_enclosing_deadline() throws Exception {
        assertThat(CALLS.call(() -> Context.current().remaining())).isEmpty();
        assertThat(host.<Duration, InterruptedException>call(
                () -> CALLS.withTimeout(ofSeconds(1)).call(() -> Context.current().remaining().orElseThrow()))).isEqualTo(ofSeconds(1));
    }

    @Test
    void P9_the_exception_mentions_the_margin() {
        assertThatThrownBy(() -> host.run(() -> Context.current().withTimeout(ofSeconds(1)).run(() -> CALLS.map(List.of("a"), task -> {
                    host.advance(ofMillis(950));
                    new CountDownLatch(1).await();
                    return task;
                }))))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("page: the enclosing deadline, minus a margin of 50 ms, passed with 0 of 1 tasks done");
    }

    @Test
    void P9_the_exception_mentions_the_timeout_of_the_run_if_that_timeout_expires_first() {
        FanOut calls = CALLS.withMargin(ofMillis(350)).withTimeout(ofMillis(100));

        assertThatThrownBy(() -> host.run(() -> Context.current().withTimeout(ofMillis(400)).run(() -> calls.map(List.of("a"), task -> {
                    host.advance(ofMillis(100));
                    new CountDownLatch(1).await();
                    return task;
                }))))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("page: deadline of 100 ms passed");
    }

    @Test
    void a_margin_must_be_positive() {
        assertThatThrownBy(() -> CALLS.withMargin(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("withMargin");
    }

    @Test
    void P9_a_margin_does_not_shorten_the_timeout_of_an_executor() {
        Simulation.inFewSchedules(_ -> {
            try (var executor = FanOut.limit(4).withTimeout(ofSeconds(4)).withMargin(ofSeconds(2)).executor()) {
                assertThat(executor.submit(() -> Context.current().remaining()).get()).contains(ofSeconds(4));
            }
        });
    }

    @Test
    void P9_an_executor_subtracts_the_margin_from_the_base_context_deadline_only_once() {
        Simulation.inFewSchedules(_ -> {
            Context base = Context.current().withTimeout(ofSeconds(60));
            FanOut policy = FanOut.limit(4).withBaseContext(() -> base).withMargin(ofSeconds(2)).withRetry(Retry.times(1));
            try (var executor = policy.executor()) {
                assertThat(executor.submit(() -> Context.current().remaining()).get()).contains(ofSeconds(58));
            }
        });
    }
}
