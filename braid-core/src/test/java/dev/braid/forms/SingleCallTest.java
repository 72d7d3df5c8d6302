package dev.braid.forms;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests {@code call} and {@code run}, which execute a single block under a policy. */
class SingleCallTest {

    private static final FanOut CALLS = FanOut.limit(1).withName("calls");

    private final AtomicInteger attempts = new AtomicInteger();

    private String failing() throws IOException {
        throw new IOException("attempt " + attempts.incrementAndGet());
    }

    /** Blocks until interrupted. */
    private static String untilCancelled() throws InterruptedException {
        new CountDownLatch(1).await();
        throw new AssertionError("await() returned on a latch that is never released");
    }

    @Test
    void the_result_is_returned_even_if_it_is_null() throws InterruptedException {
        assertThat(CALLS.call(() -> "page")).isEqualTo("page");
        assertThat(CALLS.<@Nullable String, RuntimeException>call(() -> null)).isNull();
    }

    @Test
    void P2_an_exception_from_the_block_keeps_its_type_and_records_the_call_site() throws InterruptedException {
        try {
            CALLS.call(this::failing);
            throw new AssertionError("nothing was thrown");
        } catch (IOException e) { // compiles only because call() declares the block's exception type
            assertThat(e.getSuppressed()).extracting(Throwable::getMessage).containsExactly("calls: call was called here");
        }
        assertThatThrownBy(() -> CALLS.run(this::failing))
                .isInstanceOf(IOException.class)
                .satisfies(thrown -> assertThat(thrown.getSuppressed())
                        .extracting(Throwable::getMessage)
                        .containsExactly("calls: run was called here"));
    }

    @Test
    void P4_a_block_that_times_out_is_interrupted_and_retried() throws Exception {
        Simulation.inManySchedules(_ -> {
            attempts.set(0);
            FanOut policy = CALLS.withTaskTimeout(ofMillis(1)).withRetry(Retry.times(2).on(IOException.class).onTimeout());

            String result = policy.call(() -> switch (attempts.incrementAndGet()) {
                case 1 -> untilCancelled();
                case 2 -> throw new IOException("connection reset");
                default -> "third";
            });

            assertThat(result).isEqualTo("third");
        });
    }

    @Test
    void a_hedged_call_returns_the_first_result() throws Exception {
        FanOut policy = CALLS.withHedge(ofMillis(1));

        assertThat(policy.call(() -> attempts.incrementAndGet() == 1 ? untilCancelled() : "second")).isEqualTo("second");
    }

    @Test
    void P8_a_block_waits_for_the_rate_limit_and_holds_a_permit_while_it_runs() {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(2);
            FanOut policy = CALLS.withPermits(permits).withRate(Rate.of(1, ofSeconds(1)));

            for (int second = 0; second < 3; second++) {
                assertThat(policy.call(permits::available)).isEqualTo(1);
                assertThat(simulation.seconds()).isEqualTo(second);
            }
            assertThat(permits.available()).isEqualTo(2);
        });
    }

    /** If the failure were tolerated, there would be no result to return. */
    @Test
    void a_failure_is_thrown_even_if_the_policy_tolerates_failures() {
        for (FanOut policy : new FanOut[] {CALLS.toleratingAll(), CALLS.tolerating(5), CALLS.toleratingFraction(1)}) {
            assertThatThrownBy(() -> policy.call(this::failing)).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> policy.run(this::failing)).isInstanceOf(IOException.class);
        }
    }

    /** A single call has no key, but it needs none, because one task cannot exceed any limit. */
    @Test
    void a_limit_per_key_has_no_effect() throws InterruptedException {
        assertThat(CALLS.withLimitPer(String::length, 1).call(() -> "page")).isEqualTo("page");
    }

    @Test
    void P9_a_missed_deadline_throws_even_if_the_policy_allows_partial_results() {
        assertThatThrownBy(() -> CALLS.withTimeout(ofMillis(1)).withPartialOnDeadline().call(SingleCallTest::untilCancelled))
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessageStartingWith("calls: deadline of 1 ms passed with 0 of 1 tasks done");
    }
}
