package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the job sources that combine, pair and split input lines. */
class JobSourcesTest {

    private final List<String> warnings = new ArrayList<>();

    @Test
    void each_line_is_combined_with_each_line_of_another_source() {
        assertThat(shown(new CrossProductSource(text("a\n\nb\n"), text("1\n\n2\n")))).containsExactly("1 a 1", "2 a 2", "5 b 1", "6 b 2");
        assertThat(shown(new CrossProductSource(new CrossProductSource(list("a", "b"), list("1", "2")), list("x", "y")))).hasSize(8).endsWith("8 b 2 y");
        assertThat(shown(new CrossProductSource(list("a"), list()))).isEmpty();
    }

    @Test
    void pairing_matches_lines_by_position_and_ignores_trailing_empty_lines() {
        assertThat(shown(new PairedSource(text("a\n\nc\n\n"), text("1\n\n3")))).containsExactly("1 a 1", "3 c 3");
    }

    @Test
    void no_pair_is_returned_once_the_lengths_are_known_to_differ() {
        assertThatThrownBy(new PairedSource(list("a", "b"), list("1", "2", "3"))::next)
                .hasMessageStartingWith("line 3 (\"3\") cannot be paired: the other list is shorter");
    }

    @Test
    void a_list_that_is_closed_early_does_not_count_as_shorter() throws IOException {
        try (var producer = new PipedOutputStream()) {
            var lines = new StreamSource(new PipedInputStream(producer), Separator.NEWLINE, Header.NONE, InputGuard.NONE);
            var pairs = new PairedSource(lines, list("1"));

            pairs.close();

            assertThat(pairs.next()).isNull();
        }
    }

    @Test
    void no_pair_is_lost_if_a_list_finishes_loading_while_the_lengths_are_compared() {
        assertThat(shown(new PairedSource(new LateSource(true, "a"), new LateSource(false, "1")))).containsExactly("1 a 1");
    }

    /**
     * Simulates a list that is still loading. Its job count is 0 until the first call to {@code next}, or to {@code isCountFinal} if
     * {@code finishesWhenAsked} is set.
     */
    private static final class LateSource extends DerivedSource {

        private final boolean finishesWhenAsked;
        private boolean isRead;

        LateSource(boolean finishesWhenAsked, String line) {
            super(list(line));
            this.finishesWhenAsked = finishesWhenAsked;
        }

        @Override
        public @Nullable Job next() {
            isRead = true;
            return source.next();
        }

        @Override
        public long jobCount() {
            return isRead ? source.jobCount() : 0;
        }

        @Override
        public boolean isCountFinal() {
            isRead |= finishesWhenAsked;
            return isRead;
        }
    }

    @Test
    void pairing_an_empty_line_with_a_non_empty_line_is_an_error() {
        assertThatThrownBy(() -> all(new PairedSource(text("a\n\nc\n"), text("1\n2\n3\n")))).isInstanceOf(InputException.class)
                .hasMessageStartingWith("line 2 cannot be paired: it is empty in only one of the lists");
    }

    @Test
    void lines_are_split_into_columns() {
        assertThat(columns(new LineFormat.Columns(Separator.NEWLINE, Pattern.compile(",")), "a, b\nc\n,d,\n"))
                .containsExactly(List.of("a", "b"), List.of("c"), List.of("", "d", ""));
        assertThat(warnings).isEmpty();
    }

    @Test
    void quoted_columns_cause_one_warning() {
        columns(new LineFormat.Columns(Separator.NEWLINE, Pattern.compile(";")), "a\nb;\"c d\"\n\"e\";f\n");

        assertThat(warnings).hasSize(1).first().asString().startsWith("line 2 (").contains("has quoted columns").endsWith("add --csv");
    }

    @Test
    void linked_inputs_wrap_around_until_the_longest_is_exhausted() {
        assertThat(shown(linked(text("a\nb\n"), list("1", "2", "3", "4", "5"), list("x"))))
                .containsExactly("1 a 1 x", "2 b 2 x", "3 a 3 x", "4 b 4 x", "5 a 5 x");
        assertThat(shown(linked(text("a\nb\n"), list()))).isEmpty();
    }

    @Test
    void a_header_line_provides_the_column_names() {
        var format = new LineFormat.Columns(Separator.NEWLINE, Pattern.compile(","));
        List<Job> jobs = all(new HeaderSource(format.read(stream("name,price\na,1\nb,2\n"), Header.NONE, warnings::add)));

        assertThat(jobs).extracting(Job::number).containsExactly(1L, 2L);
        assertThat(jobs).extracting(Job::columnNames).containsOnly(List.of(Bytes.of("name"), Bytes.of("price")));
    }

    @Test
    void the_job_count_is_final_once_the_input_is_exhausted() {
        for (JobSource source : List.of(
                new CrossProductSource(text("a\nb\n"), text("1\n\n2\n3\n")), new PairedSource(text("a\n\n"), list("1")))) {
            Input input = new Input(source);
            long count = Stream.generate(input::hasNext).takeWhile(hasNext -> hasNext).peek(_ -> input.next()).count();

            assertThat(input.isCountFinal()).isTrue();
            assertThat(input.jobCount()).isEqualTo(count).isPositive();
            assertThat(input.emptyLineCount()).isEqualTo(1);
        }
    }

    @Test
    void jobs_completed_by_an_earlier_run_are_skipped() {
        BitSet done = new BitSet();
        done.set(1, 3);
        done.set(4);
        Input input = new Input(list("a", "b", "c", "d", "e"), job -> done.get((int) job.number()));

        assertThat(input.next().number()).isEqualTo(3);
        assertThat(input.next().number()).isEqualTo(5);
        assertThat(input.hasNext()).isFalse();
        assertThat(input.jobCount()).isEqualTo(2);
        assertThat(input.doneJobCount()).isEqualTo(3);
    }

    private static JobSource linked(JobSource... sources) {
        return new LinkedSource(List.of(sources), new SpillStore(MemoryLimits.ofLinux(), Bytes.of("/tmp")));
    }

    private static JobSource list(String... lines) {
        return ListSource.of(Stream.of(lines).map(Bytes::of).toList());
    }

    private static JobSource text(String text) {
        return new StreamSource(stream(text), Separator.NEWLINE, Header.NONE, InputGuard.NONE);
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private List<List<String>> columns(LineFormat format, String text) {
        return all(format.read(stream(text), Header.NONE, warnings::add)).stream()
                .map(job -> job.arguments().stream().map(Bytes::latin1).toList()).toList();
    }

    private static List<Job> all(JobSource source) {
        List<Job> jobs = new ArrayList<>();
        new Input(source).forEachRemaining(jobs::add);
        return jobs;
    }

    private static List<String> shown(JobSource source) {
        return all(source).stream().map(job -> job.number() + " " + job.content()).toList();
    }
}
