package dev.braid.internal.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryTokensTest {

    @Test
    void task_deposits_refill_the_retry_budget_up_to_its_capacity() {
        var budget = new RetryTokens(0.5, 2);

        assertThat(List.of(budget.withdraw(), budget.withdraw(), budget.withdraw())).containsExactly(true, true, false);
        budget.deposit();
        assertThat(budget.available()).isZero();
        budget.deposit();
        assertThat(budget.available()).isEqualTo(1);
        IntStream.range(0, 100).forEach(task -> budget.deposit());
        assertThat(budget.available()).isEqualTo(2);
        var uneven = new RetryTokens(0.3, 1);
        assertThat(uneven.withdraw()).isTrue();
        IntStream.range(0, 4).forEach(task -> uneven.deposit());
        assertThat(uneven.withdraw()).isTrue();
        IntStream.range(0, 3).forEach(task -> uneven.deposit());
        assertThat(uneven.withdraw()).as("a withdrawal after 3 deposits of 0.3; the earlier excess must not carry over").isFalse();
    }
}
