package dev.braid.internal.fanin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.internal.plan.Policy;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ToleranceTest {

    @ParameterizedTest
    @CsvSource({"0.1, 25, 2", "0.29, 100, 29", "0.1, 9, 0", "0, 100, 0", "1, 7, 7", "0.5, 1, 0", "0.3, 10, 3", "1e-9, 2000000000, 2"})
    void a_fraction_of_the_tasks_is_rounded_down(double part, long tasks, long failures) {
        var policy = Policy.planOf(FanOut.limit(1).toleratingFraction(part));

        Tolerance tolerance = policy.failures().tolerance();

        assertThat(tolerance).isNotNull();
        if (tolerance != null) {
            assertThat(tolerance.failuresOf(OptionalLong.of(tasks))).isEqualTo(failures);
        }
    }
}
