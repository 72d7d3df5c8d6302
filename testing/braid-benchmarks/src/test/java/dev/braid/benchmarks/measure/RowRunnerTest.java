package dev.braid.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class RowRunnerTest {

    private final List<String> turns = new ArrayList<>();

    @Test
    void the_order_of_the_candidates_rotates_with_each_round() throws Exception {
        Row row = Rows.row(List.of(candidate("a", () -> 1.0), candidate("b", () -> 2.0), candidate("c", () -> 3.0)), Turns.ONE);

        RowRunner.run(row, 0, 0, 4, sample -> {});

        assertThat(turns).containsExactly("a", "b", "c", "b", "c", "a", "c", "a", "b", "a", "b", "c");
    }

    @Test
    void warmups_are_discarded_and_round_numbers_start_at_the_given_value() throws Exception {
        Iterator<Double> values = List.of(100.0, 100.0, 1.0, 2.0).iterator();
        List<Sample> samples = new ArrayList<>();

        RowRunner.run(Rows.row(List.of(candidate("a", values::next)), Turns.ONE), 2, 10, 2, samples::add);

        assertThat(samples).containsExactly(new Sample("a", 10, 1), new Sample("a", 11, 2));
    }

    @Test
    void a_sample_is_the_median_of_the_runs_that_follow_the_unmeasured_run() throws Exception {
        Iterator<Double> values = Arrays.asList(1_000.0, 5.0, 9.0, 1.0).iterator();
        List<Sample> samples = new ArrayList<>();

        RowRunner.run(Rows.row(List.of(candidate("a", values::next)), Turns.WITH_GARBAGE), 0, 0, 1, samples::add);

        assertThat(samples).containsExactly(new Sample("a", 0, 5));
    }

    @Test
    void a_single_round_row_runs_once_without_a_warmup() throws Exception {
        List<Sample> samples = new ArrayList<>();

        RowRunner.run(Rows.row(List.of(candidate("a", () -> 1.0)), Turns.SINGLE_ROUND), 1, 0, 3, samples::add);

        assertThat(turns).containsExactly("a");
        assertThat(samples).containsExactly(new Sample("a", 0, 1));
    }

    private Candidate candidate(String name, Callable<Double> measurement) {
        return new Candidate(name, () -> {
            turns.add(name);
            return measurement.call();
        });
    }
}
