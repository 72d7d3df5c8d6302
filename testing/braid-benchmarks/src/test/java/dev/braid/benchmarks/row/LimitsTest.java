package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.RowRunner;
import dev.braid.benchmarks.measure.Sample;
import dev.braid.benchmarks.peer.Braid;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LimitsTest {

    @Test
    void the_token_batch_stays_within_the_quota_and_takes_at_most_5_percent_longer_than_necessary() throws Exception {
        Result result = measure(Sections.row(Size.FULL, "token-quota"));

        assertThat(result.median(Braid.NAME)).isLessThanOrEqualTo(1.05 * 1_355); // the seconds that the quota alone requires
        assertThat(result.ratio(Braid.NAME, "Bucket4j")).isLessThanOrEqualTo(1.05);
    }

    @Test
    void every_goodput_candidate_completes_its_work() throws Exception {
        Result result = measure(Sections.row(Size.QUICK, "goodput-500"));

        assertThat(result.samples()).hasSize(5).allMatch(sample -> sample.value() >= 0);
    }

    private static Result measure(Row row) throws Exception {
        List<Sample> samples = new ArrayList<>();
        RowRunner.run(row, 0, 0, 1, samples::add);
        return new Result(row, samples);
    }
}
