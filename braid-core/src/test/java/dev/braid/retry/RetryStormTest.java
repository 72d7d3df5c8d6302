package dev.braid.retry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Calls that share a retry budget never exceed it, no matter how many of them fail at once. */
class RetryStormTest {

    private static final List<Integer> TASKS = IntStream.range(0, 100).boxed().toList();

    private final AtomicInteger attempts = new AtomicInteger();

    private Integer fail(int task) throws IOException {
        attempts.incrementAndGet();
        throw new IOException("down");
    }

    /** Makes 100 calls with 100 tasks each, and allows every task up to 11 attempts. */
    @RepeatedTest(3)
    void calls_that_fail_together_do_not_exceed_their_shared_retry_budget() throws InterruptedException {
        RetryBudget budget = RetryBudget.of(0.1, 50);
        FanOut call = FanOut.unlimited().withRetry(Retry.times(10).within(budget));

        List<List<Outcome<Integer>>> all = FanOut.unlimited().map(TASKS, caller -> call.outcomes(TASKS, this::fail));

        long tries = all.stream().flatMap(List::stream).mapToLong(Outcome::attempts).sum();
        assertThat(tries).as("attempts counted by the outcomes").isEqualTo(attempts.get());
        assertThat(attempts.get() - 10_000).as("retries").isBetween(50, 50 + 1_000);
        assertThat(budget.available()).isZero();
    }

    @Test
    void nested_calls_that_share_a_budget_do_not_multiply_their_retries() throws InterruptedException {
        FanOut call = FanOut.unlimited().withRetry(Retry.times(10).within(RetryBudget.of(0, 20)));

        call.outcomes(TASKS, outer -> call.outcomes(TASKS, middle -> call.map(List.of(1), this::fail)));

        assertThat(attempts.get() - 10_000)
                .as("retries of the innermost calls, without a budget up to 11 × 11 × 11 for each")
                .isEqualTo(20);
    }

    @Test
    void a_budget_is_full_again_after_a_service_has_recovered() throws InterruptedException {
        RetryBudget budget = RetryBudget.of(0.5, 10);
        FanOut call = FanOut.unlimited().withRetry(Retry.times(10).within(budget));
        call.outcomes(TASKS, this::fail);
        assertThat(budget.available()).isZero();

        call.outcomes(TASKS, task -> task);

        assertThat(budget.available()).isEqualTo(10);
    }

    @Test
    void three_levels_of_retries_multiply_the_calls_by_64_unless_they_share_a_budget() throws InterruptedException {
        assertThat(callsThroughThreeLevels(Retry.times(3))).isEqualTo(6_400);
        assertThat(callsThroughThreeLevels(Retry.times(3).within(RetryBudget.of(0.1, 10)))).isEqualTo(139);
    }

    private int callsThroughThreeLevels(Retry retry) throws InterruptedException {
        FanOut level = FanOut.limit(1).withRetry(retry);
        level.outcomes(TASKS, request -> level.call(() -> level.call(() -> fail(request))));
        return attempts.getAndSet(0);
    }
}
