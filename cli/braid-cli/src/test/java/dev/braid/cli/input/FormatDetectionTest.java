package dev.braid.cli.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that line endings and column separators are detected without reading far ahead. */
class FormatDetectionTest {

    private static final LineFormat LIST = new LineFormat.Whole(Separator.NEWLINE_OR_CR);
    private static final LineFormat TABLE = new LineFormat.Table(Optional.empty(), false);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 65_536})
    void read_sizes_do_not_change_the_result(int readSize) {
        assertThat(rows(LIST, stream("a\rb\r\rc", readSize))).containsExactly("a", "b", "c");
        assertThat(rows(LIST, stream("a\rb\rc\n", readSize))).containsExactly("a\rb\rc");
        assertThat(rows(LIST, stream("a\r\nb\rc", readSize))).containsExactly("a", "b\rc");
        assertThat(rows(TABLE, stream("1,5;a\n2;b", readSize))).containsExactly("1,5 a", "2 b");
        assertThat(rows(TABLE, stream("sep=:\ra:\"b\rc\"\r", readSize))).containsExactly("a b\rc");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void CR_is_detected_after_decoding(String charset) {
        byte[] text = "\ufeff上\r\ufeff不\r".getBytes(Charset.forName(charset)); // in UTF-16, these characters contain LF and CR bytes

        assertThat(rows(LIST, new ByteArrayInputStream(text))).containsExactly("上", "不");
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 65_536})
    void CR_becomes_a_line_ending_if_the_first_2_MB_contain_no_LF(int readSize) {
        String longest = ("x".repeat(1_023) + "\r").repeat(2_048);

        assertThat(rows(LIST, stream(longest + "\n", readSize))).hasSize(1);
        assertThat(rows(LIST, stream(longest + "a\nb\r\nc\rd", readSize))).hasSize(2_052).endsWith("a", "b", "c", "d");
    }

    @Test
    void the_first_job_does_not_wait_for_the_rest_of_a_stream() throws IOException {
        assertAvailableAfter(LIST, Header.NONE, "a\n");
        assertAvailableAfter(LIST, Header.NONE, "a\r".repeat(1_100_000));
        assertAvailableAfter(TABLE, Header.NONE, "a\n");
        assertAvailableAfter(TABLE, Header.NONE, "a,b\n");
        assertAvailableAfter(TABLE, Header.NONE, "a;b\n");
        assertAvailableAfter(TABLE, Header.FIRST_LINE, "a;b\n");
        assertAvailableAfter(new LineFormat.Table(Optional.of(new CsvSyntax(';')), false), Header.NONE, "a;b\n");
    }

    @Test
    void line_numbers_in_CSV_errors_account_for_CR_line_endings() {
        assertThatThrownBy(() -> rows(TABLE, stream("a,b\rc,d\r\"e", 1))).hasMessageStartingWith("line 3 (");
    }

    @Test
    void a_non_ASCII_byte_can_be_the_delimiter() {
        var format = new LineFormat.Whole(new Separator((byte) 0xef, Separator.Mode.BINARY));

        assertThat(rows(format, stream("aïbï", 1))).containsExactly("a", "b");
    }

    private static void assertAvailableAfter(LineFormat format, Header header, String beginning) throws IOException {
        InputStream unreadable = InputStream.nullInputStream();
        unreadable.close();
        try (var input = new Input(format.read(new SequenceInputStream(stream(beginning, 65_536), unreadable), header, _ -> {}))) {
            assertThat(input.next().arguments().getFirst().text()).isEqualTo("a");
        }
    }

    /** Returns the rows, with a space between their columns. */
    private static List<String> rows(LineFormat format, InputStream in) {
        List<String> rows = new ArrayList<>();
        try (var input = new Input(format.read(in, Header.NONE, _ -> {}))) {
            input.forEachRemaining(job -> rows.add(job.arguments().stream().map(Bytes::text).collect(Collectors.joining(" "))));
        }
        return rows;
    }

    private static InputStream stream(String latin1, int readSize) {
        return new ByteArrayInputStream(latin1.getBytes(ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] bytes, int from, int length) {
                return super.read(bytes, from, Math.min(length, readSize));
            }
        };
    }
}
