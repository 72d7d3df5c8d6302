package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that no input is read or split forever. */
class LimitsTest {

    private static final LineFormat TABLE = new LineFormat.Table(Optional.empty(), false);
    private static final String BACKTRACKING = "(.*a){20}b";

    @ParameterizedTest
    @EnumSource(names = {"NONE", "SKIPPED"})
    void an_endless_line_is_refused(Header header) {
        JobSource source = new LineFormat.Whole(Separator.NEWLINE_OR_CR).read(endless("", "a"), header, _ -> {});

        assertThatThrownBy(source::next).isInstanceOf(InputException.class).hasMessageContaining("has no end within 32 MB");
        source.close();
        assertThat(source.next()).as("the rest of the line").isNull();
    }

    @Test
    void an_endless_header_for_blocks_is_refused() {
        assertThatThrownBy(() -> Header.FIRST_LINE.read(endless("", "a"))).hasMessageContaining("has no end within 32 MB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            NONE    → a,b\\nx," → abc,def\\n → line 2
            NONE    → a,b\\n    → ,          → line 2
            SKIPPED → "         → a\\n       → line 1
            """)
    void an_endless_CSV_row_is_refused(Header header, String start, String repeated, String line) {
        var input = new Input(TABLE.read(endless(start.translateEscapes(), repeated.translateEscapes()), header, _ -> {}));

        assertThatThrownBy(() -> input.forEachRemaining(_ -> {}))
                .hasMessageStartingWith(line)
                .hasMessageContaining("starts a row of more than 2 MB");
    }

    @Test
    void a_row_may_have_half_a_million_columns_but_no_more() {
        String widest = "a" + ",".repeat(Limits.MAX_COLUMNS - 1);
        for (LineFormat format : List.of(TABLE, columns(","))) {
            var input = new Input(format.read(stream(widest + "\n" + widest + ",\n"), Header.NONE, _ -> {}));

            assertThat(input.next().arguments().size()).isEqualTo(500_000);
            assertThatThrownBy(input::next).hasMessageStartingWith("line 2").hasMessageContaining("has more than 500,000 columns");
        }
    }

    @Test
    void a_pattern_that_backtracks_is_refused() {
        assertThatThrownBy(split(BACKTRACKING, "a".repeat(60))::next).hasMessageContaining("--colsep pattern backtracks too much");
    }

    @Test
    void a_pattern_that_overflows_the_stack_is_refused_with_a_remedy() {
        String line = "a" + " ".repeat(1_000_000) + "b";

        assertThatThrownBy(split("( |,)+", line)::next).hasMessageContainingAll("overflows the stack", "'[ ,]+'");
        assertThat(new Input(split("[ ,]+", line)).next().arguments()).containsExactly(Bytes.of("a"), Bytes.of("b"));
    }

    @Test
    void closing_abandons_a_slow_match_but_not_an_ordinary_one() {
        JobSource source = columns(BACKTRACKING).read(List.of(Bytes.of("x"), Bytes.of("a".repeat(60))), Header.NONE, _ -> {});

        source.close();

        assertThat(source.next()).isNotNull();
        assertThatThrownBy(source::next).hasMessageContaining("when the run stopped");
    }

    @Test
    void an_interrupt_abandons_a_slow_match() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(split(BACKTRACKING, "a".repeat(60))::next).hasMessageContaining("when the run stopped");
        } finally {
            Thread.interrupted();
        }
    }

    private static JobSource split(String pattern, String line) {
        return columns(pattern).read(List.of(Bytes.of(line)), Header.NONE, _ -> {});
    }

    private static LineFormat columns(String pattern) {
        return new LineFormat.Columns(Separator.NEWLINE, Pattern.compile(pattern));
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(Bytes.of(text).toArray());
    }

    private static InputStream endless(String start, String repeated) {
        byte[] chunk = Bytes.of(repeated.repeat(65_536 / repeated.length())).toArray();
        return new SequenceInputStream(stream(start), new ChunkStream() {
            @Override
            void readChunk() {
                setChunk(chunk, chunk.length);
            }
        });
    }
}
