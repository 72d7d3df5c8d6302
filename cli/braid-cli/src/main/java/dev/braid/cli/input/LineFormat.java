package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
            return new MappedSource(new StreamSource(in, separator, header, InputGuard.of(in)), new Splitter(column, warn)::split);
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            return new MappedSource(ListSource.of(lines), new Splitter(column, warn)::split);
        }

        /** Marks a row of only tabs and spaces as an {@linkplain Job#isEmptyRow empty row}, provided that the columns are tab-separated. */
        public Job markIfEmpty(Job row) {
            String text = row.content().latin1();
            boolean isEmpty = text.isBlank() && separator.isText() && column.matcher("\t").matches();
            return isEmpty ? row.asEmptyRow() : row;
        }
    }

    /**
     * A CSV table, as exported by a spreadsheet.
     *
     * @param syntax the syntax of the table, or empty to detect it from the first rows
     * @param isLinked whether {@code --link} was given; trailing empty lines then count as rows, so that the table does not wrap around
     */
    record Table(Optional<CsvSyntax> syntax, boolean isLinked) implements LineFormat {

        public Table(Optional<CsvSyntax> syntax) {
            this(syntax, false);
        }

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            InputGuard guard = InputGuard.of(in);
            var records = new CsvStream(new TextStream(in), this, header, guard);
            var splitter = new CsvSplitter(syntax, header, warn);
            var rows = new StreamSource(records, CsvStream.RECORD_END, Header.NONE, guard);
            return new MappedSource(rows, row -> splitter.split(row, records.syntax()));
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            String text = lines.stream().map(Bytes::latin1).collect(Collectors.joining("\n"));
            CsvSyntax found = syntax.or(() -> CsvDetector.detect(text, header)).orElse(CsvSyntax.COMMA);
            var splitter = new CsvSplitter(syntax, header, warn);
            return new MappedSource(ListSource.of(lines), row -> splitter.split(row, found));
        }
    }

    /** Splits lines into columns. Not thread-safe. */
    final class Splitter {

        private final Pattern column;
        private final Consumer<String> warn;
        private boolean hasWarned;

        private Splitter(Pattern column, Consumer<String> warn) {
            this.column = column;
            this.warn = warn;
        }

        private Job split(Job row) {
            List<Bytes> columns = Stream.of(column.split(row.content().latin1(), -1)).map(String::strip).map(Bytes::new).toList();
            if (!hasWarned && columns.size() > 1 && columns.stream().anyMatch(text -> text.latin1().startsWith("\""))) {
                hasWarned = true;
                warn.accept(row + " has quoted columns, but --colsep ignores quotes; to parse them as CSV, add --csv");
            }
            return row.withArguments(columns);
        }
    }
}
