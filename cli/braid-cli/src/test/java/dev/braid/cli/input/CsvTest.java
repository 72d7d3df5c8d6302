package dev.braid.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading CSV in the formats that spreadsheets export. */
class CsvTest {

    private static final String EXCEL = "\"Name\";\"Preis\"\r\n\"Müller; Söhne\";\"1,5\"\r\n\"Sagt \"\"ja\"\"\";\"2\"\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "from an old Mac", "UTF-16", "with a BOM", "with a separator line", "without a final newline",
        "with empty rows", "with blanks after separators"})
    void every_export_format_yields_the_same_table(String form) {
        byte[] file = switch (form) {
            case "from an old Mac" -> EXCEL.replace("\r\n", "\r").getBytes(StandardCharsets.UTF_8);
            case "UTF-16" -> EXCEL.getBytes(StandardCharsets.UTF_16);
            case "with a BOM" -> ("\ufeff" + EXCEL).getBytes(StandardCharsets.UTF_8);
            case "with a separator line" -> ("sep=;\r\n" + EXCEL).getBytes(StandardCharsets.UTF_8);
            case "without a final newline" -> EXCEL.stripTrailing().getBytes(StandardCharsets.UTF_8);
            case "with empty rows" -> EXCEL.replace("\r\n", "\r\n;\r\n  \r\n\"\";\"\"\r\n").concat(";").getBytes(StandardCharsets.UTF_8);
            case "with blanks after separators" -> EXCEL.replace("\";\"", "\"; \"").getBytes(StandardCharsets.UTF_8);
            default -> EXCEL.getBytes(Charset.forName(form));
        };

        assertThat(read(file, Optional.empty())).containsExactly(List.of("Name", "Preis"), List.of("Müller; Söhne", "1,5"), List.of("Sagt \"ja\"", "2"));
    }

    @Test
    void a_field_may_contain_line_breaks_and_empty_records_are_dropped() {
        assertThat(read("a,\"one\n\ntwo\"\n\n\nb,\"\"\n,c".getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .containsExactly(List.of("a", "one\n\ntwo"), List.of("b", ""), List.of("", "c"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '$', value = {
        "a,b          ~ ,", "a;b          ~ ;", "a|b          ~ |", "$1,5;x\n2,5;y,z\n$ ~ ;", "\"a;b\",c    ~ ,", "$a;b;c\n1,5;2;3\n$ ~ ;",
        "$a;b,c\n1;2\n$ ~ ;"
    })
    void an_unambiguous_separator_is_detected(String text, char separator) {
        assertThat(new CsvDetector(text + "\n", Header.NONE).syntax()).contains(new CsvSyntax(separator));
    }

    @Test
    void an_ambiguous_separator_is_an_error_before_any_job_runs() {
        assertThat(new CsvDetector("Liste, Stand 2020\nname;price\nx;1,5\n", Header.NONE).syntax()).isEmpty();
        assertThatThrownBy(() -> read("1,5;2,5\n3,5;4,5\n".getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("cannot detect the column separator; specify it with --colsep ',' or --colsep ';'");
    }

    @Test
    void an_unterminated_quote_is_reported_with_its_line_number() {
        assertThatThrownBy(() -> read("a,b\n\"c\n\",d\n\"e,f\ng,h\n".getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .isInstanceOf(InputException.class).hasMessageContaining("line 4 (\"\"e,f\") has an unterminated quote");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r", "\r\r\n"})
    void a_quoted_line_break_keeps_its_bytes(String lineBreak) {
        String table = "id,text\r\n1,\"one" + lineBreak + "two" + lineBreak + "\"\r\n2,x\r\n";

        assertThat(read(table.getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .containsExactly(List.of("id", "text"), List.of("1", "one" + lineBreak + "two" + lineBreak), List.of("2", "x"));
    }

    @Test
    void a_job_keeps_the_text_of_its_row() {
        var table = new ByteArrayInputStream(Bytes.of("a, \"b\"\"\"\r\"c\r\nd\",\r\r\ne,f").toArray());

        assertThat(new Input(new LineFormat.Table(Optional.empty(), false).read(table, Header.NONE, _ -> {}))).toIterable()
                .extracting(job -> job.content().text())
                .containsExactly("a, \"b\"\"\"", "\"c\r\nd\",", "e,f");
    }

    @Test
    void later_rows_do_not_break_a_tie_between_separators_without_a_header() {
        String table = "June 9, 2021;409;Kim\n".repeat(5) + "June 2, 2021;402\n";

        assertThatThrownBy(() -> read(table.getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .hasMessageContaining("specify it with --colsep ',' or --colsep ';'");
        assertThat(new CsvDetector(table, Header.FIRST_LINE).syntax()).contains(CsvSyntax.COMMA);
    }

    @Test
    void a_declared_separator_is_not_doubted_in_a_table_of_one_column() {
        assertThat(read("sep=;\n1,5\n2,5\n".getBytes(StandardCharsets.UTF_8), Optional.empty()))
                .containsExactly(List.of("1,5"), List.of("2,5"));
    }

    @Test
    void a_rare_separator_is_reported_after_ten_rows_without_waiting_for_more() {
        var detector = new CsvDetector("a;b\n" + "c\n".repeat(9), Header.NONE);

        assertThat(detector.isCertain()).isTrue();
        assertThat(detector.syntax()).isEmpty();
    }

    @Test
    void a_table_of_only_empty_rows_has_no_records() {
        assertThat(read(";;\r\n;;\r\n".getBytes(StandardCharsets.UTF_8), Optional.empty())).isEmpty();
    }

    @Test
    void random_tables_survive_a_round_trip() {
        var random = new Random(53);
        for (int round = 0; round < 300; round++) {
            List<List<String>> table = new ArrayList<>();
            int width = 2 + random.nextInt(3);
            for (int i = 1 + random.nextInt(5); i > 0; i--) {
                table.add(random.ints(width, 0, 4).mapToObj(length -> text(random, length)).toList());
            }
            String written = table.stream()
                    .map(record -> record.stream().map(field -> "\"" + field.replace("\"", "\"\"") + "\"").collect(Collectors.joining(";")))
                    .collect(Collectors.joining("\n"));

            assertThat(read(written.getBytes(StandardCharsets.UTF_8), Optional.of(new CsvSyntax(';')))).as(written)
                    .isEqualTo(table.stream().filter(record -> !String.join("", record).isBlank()).toList());
        }
    }

    private static String text(Random random, int length) {
        return random.ints(length, 0, 7).mapToObj(i -> String.valueOf("a\"\n\r;,é".charAt(i))).collect(Collectors.joining());
    }

    private static List<List<String>> read(byte[] file, Optional<CsvSyntax> syntax) {
        List<List<String>> records = new ArrayList<>();
        InputStream slow = new ByteArrayInputStream(file) {
            @Override
            public synchronized int read(byte[] bytes, int from, int length) {
                return super.read(bytes, from, Math.min(length, 3)); // short reads split the records at arbitrary points
            }
        };
        new Input(new LineFormat.Table(syntax, false).read(slow, Header.NONE, _ -> {}))
                .forEachRemaining(job -> records.add(job.arguments().stream().map(Bytes::text).toList()));
        return records;
    }
}
