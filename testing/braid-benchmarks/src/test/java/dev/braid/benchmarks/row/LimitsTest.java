package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.RowRunner;
import dev.braid.benchmarks.measure.Sample;
import dev.braid.benchmarks.measure.Target;
import dev.braid.benchmarks.measure.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LimitsTest {

    @Test
    void the_token_batch_stays_within_the_quota_and_meets_its_targets() throws Exception {
        Result result = measure(Sections.row(Size.FULL, "token-quota"));

        assertThat(result.verdicts()).hasSize(2).allMatch(Verdict::isMet);
    }

    @Test
    void every_goodput_candidate_completes_its_work() throws Exception {
        Result result = measure(Sections.row(Size.QUICK, "goodput-500"));

        assertThat(result.samples()).hasSize(5).allMatch(sample -> sample.value() >= 0);
    }

    @Test
    void goodput_below_the_minimum_misses_the_target() {
        assertThat(new Verdict(new Target.Minimum(90), 89).isMet()).isFalse();
        assertThat(new Verdict(new Target.Minimum(90), 90).isMet()).isTrue();
    }

    private static Result measure(Row row) throws Exception {
        List<Sample> samples = new ArrayList<>();
        RowRunner.run(row, 0, 0, 1, samples::add);
        return new Result(row, samples);
    }
}
