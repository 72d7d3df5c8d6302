package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.peer.Peer;
import dev.braid.benchmarks.pipeline.Digester;
import dev.braid.benchmarks.pipeline.Digests;
import dev.braid.benchmarks.pipeline.FileTree;
import dev.braid.benchmarks.pipeline.FiveStages;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import dev.braid.benchmarks.pipeline.Squares;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the pipeline benchmarks run and that every candidate computes the correct result. */
class PipelinesTest {

    @Test
    void section_titles_row_ids_and_row_titles_are_unique() {
        List<Section> sections = Stream.of(Page.CHANNELS, Page.PIPELINES)
                .flatMap(page -> page.sections(Size.FULL).stream())
                .toList();

        assertThat(sections).extracting(Section::title).doesNotHaveDuplicates();
        assertThat(sections).flatExtracting(Section::rows).extracting(Row::id).doesNotHaveDuplicates();
        assertThat(sections).flatExtracting(Section::rows).extracting(Row::title).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void every_row_includes_braid_and_the_variants_that_its_baselines_refer_to(Row row) {
        List<String> names = row.candidates().get().stream().map(Candidate::name).toList();

        assertThat(names).doesNotHaveDuplicates().contains(Braid.NAME);
        assertThat(row.baselines()).flatExtracting(Baseline::variants).isSubsetOf(names);
    }

    /** A measurement throws if the result is wrong, so any reported time implies a correct result. */
    @ParameterizedTest
    @MethodSource("rows")
    void every_candidate_computes_the_correct_result(Row row) {
        assertThat(row.candidates().get()).allSatisfy(candidate -> assertThat(candidate.measurement().call()).isPositive());
    }

    static Stream<Row> rows() {
        return Page.PIPELINES.sections(Size.QUICK).stream().flatMap(section -> section.rows().stream());
    }

    @ParameterizedTest
    @MethodSource("squaring")
    void the_sum_of_squares_is_correct_for_small_inputs(NumberPipeline pipeline) throws Exception {
        assertThat(pipeline.flow().sum(4)).isEqualTo(0 + 1 + 4 + 9).isEqualTo(Squares.expected(4));
        assertThat(pipeline.flow().sum(1)).isZero();
    }

    static Stream<Named<NumberPipeline>> squaring() {
        return SquaresInParallel.pipelines().stream().map(pipeline -> Named.of(pipeline.name(), pipeline));
    }

    @ParameterizedTest
    @MethodSource("fused")
    void every_five_stage_pipeline_computes_the_same_sum(NumberPipeline pipeline) throws Exception {
        assertThat(pipeline.flow().sum(1_000)).isEqualTo(FiveStages.expected(1_000)).isPositive();
    }

    static Stream<Named<NumberPipeline>> fused() {
        return FusedStages.pipelines().stream().map(pipeline -> Named.of(pipeline.name(), pipeline));
    }

    @Test
    void a_wrong_sum_fails_the_measurement() {
        var lossy = new NumberPipeline("lossy", elements -> elements - 1);

        assertThatThrownBy(() -> new SumMeasurement(10, 10).nanosPerElement(lossy).measurement().call())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("lossy: the sum of 10 elements is 9 instead of 10");
    }

    @Test
    void out_of_order_results_fail_the_measurement() {
        Peer reversing = new Peer() {
            @Override
            public String name() {
                return "reversing";
            }

            @Override
            public List<Integer> map(List<Integer> tasks, Body body) {
                return tasks.stream().map(body::applyUnchecked).toList().reversed();
            }
        };

        assertThatThrownBy(() -> new OrderedMapMeasurement(3, MapMeasurement::trivial).nanosPerTask(reversing).measurement().call())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("reversing: results are wrong or out of order: 3 for 3 tasks");
    }

    @Test
    void wrong_digests_fail_the_measurement() throws Exception {
        try (FileTree tree = FileTree.make(3, 10)) {
            var forgetful = new Digester("forgetful", _ -> new Digests(2, tree.expected().combined()));

            assertThatThrownBy(() -> TreeDigests.millis(forgetful, tree))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageStartingWith("forgetful: Digests[count=2,");
        }
    }

    @Test
    void a_file_tree_is_deterministic_and_is_deleted_on_close() throws Exception {
        Path root;
        try (FileTree tree = FileTree.make(150, 10);
                FileTree again = FileTree.make(150, 10)) {
            root = tree.root();
            assertThat(tree.expected()).isEqualTo(again.expected());
            assertThat(tree.expected().count()).isEqualTo(150);
            assertThat(root).isDirectory();
        }
        assertThat(root).doesNotExist();
    }
}
