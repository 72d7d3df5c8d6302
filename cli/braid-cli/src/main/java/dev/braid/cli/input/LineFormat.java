package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How an input is split into lines, and a line into arguments. */
public sealed interface LineFormat {

    /**
     * Starts reading a stream, and returns a source with one job per line.
     *
     * @param header whether the first line is skipped, and whether the first line returned is a header
     * @param warn receives a message if this format seems to be the wrong one
     */
    JobSource read(InputStream in, Header header, Consumer<String> warn);

    /** Returns a source for a fixed list of lines. */
    JobSource read(List<Bytes> lines, Header header, Consumer<String> warn);

    /** Returns what ends a line of the input. */
    Separator separator();

    /** Each line is one argument. */
    record Whole(Separator separator) implements LineFormat {

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            return new StreamSource(in, separator, header, InputGuard.of(in));
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            return ListSource.of(lines);
        }
    }

    /**
     * Columns are separated by a pattern, regardless of any quotes. Whitespace around each column is removed.
     *
     * @param column matches the column separator, in strings with one character per byte
     */
    record Columns(Separator separator, Pattern column) implements LineFormat {

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            return new ColumnSource(new StreamSource(in, separator, header, InputGuard.of(in)), column, warn);
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            return new ColumnSource(ListSource.of(lines), column, warn);
        }

        /** Marks a row of only tabs and spaces as an {@linkplain Job#isEmptyRow empty row}, provided that the columns are tab-separated. */
        public Job markIfEmpty(Job row) {
            String text = row.content().latin1();
            boolean isEmpty = text.isBlank() && separator.isText() && column.matcher("\t").matches();
            return isEmpty ? row.asEmptyRow() : row;
        }

        /** Returns whether quotes in a column can be leftovers of the separator, as with {@code '","'}. */
        public boolean handlesQuotes() {
            return column.pattern().contains("\"");
        }

        /** Returns the options that split a row at the same separator, except inside quotes. */
        public String quotingOptions(Job row) {
            Matcher first = column.matcher(row.content().latin1());
            String found = first.find() ? first.group() : "";
            if (found.isBlank() && column.matcher("  ").matches()) {
                return "-L 1 --split-words instead of --colsep";
            }
            String text = found.isBlank() ? found : found.strip();
            return text.length() == 1
                    ? "--csv " + new CsvSyntax(text.charAt(0)).option()
                    : "--csv, after changing the separator to a single character";
        }
    }

    /**
     * A CSV table, as exported by a spreadsheet.
     *
     * @param syntax the syntax of the table, or empty to detect it from the first rows
     * @param isLinked whether {@code --link} was given; trailing empty lines then count as rows, so that the table does not wrap around
     */
    record Table(Optional<CsvSyntax> syntax, boolean isLinked) implements LineFormat {

        @Override
        public Separator separator() {
            return Separator.NEWLINE;
        }

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            InputGuard guard = InputGuard.of(in);
            var records = new CsvStream(new TextStream(in, Separator.Mode.RECORDS), this, header, guard);
            var splitter = new CsvSplitter(syntax, header);
            var rows = new StreamSource(records, CsvStream.RECORD_END, Header.NONE, guard);
            return new MappedSource(rows, row -> splitter.split(row, records));
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            CsvSyntax found = syntax.orElseGet(() -> detect(lines, header));
            var splitter = new CsvSplitter(syntax, header);
            return new MappedSource(ListSource.of(lines), row -> splitter.split(row, found));
        }

        private static CsvSyntax detect(List<Bytes> lines, Header header) {
            var detector = new CsvDetector(lines.stream().map(line -> line.latin1() + "\n").collect(Collectors.joining()), header);
            return detector.syntax().orElseThrow(detector::ambiguity);
        }
    }
}
