package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.RowRunner;
import dev.braid.benchmarks.measure.Sample;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManyMembersTest {

    @ParameterizedTest
    @ValueSource(strings = {"members-task", "members-call", "members-polling", "members-cancel", "members-unrelated", "members-resource"})
    void every_cluster_size_is_measured(String id) throws Exception {
        Row row = Sections.row(Size.QUICK, id);
        List<Sample> samples = new ArrayList<>();

        RowRunner.run(row, 0, 0, 1, samples::add);

        assertThat(samples).extracting(Sample::candidate).contains("10 members", "100 members", "1,000 members");
        assertThat(samples).allMatch(sample -> Double.isFinite(sample.value()));
    }
}
