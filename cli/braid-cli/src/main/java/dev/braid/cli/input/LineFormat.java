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
     * Returns the lines of a stream and starts to read.
     *
     * @param header whether the first line is skipped, and whether the first line returned is a header
     * @param warn receives a message if this format seems to be the wrong one
     */
    JobSource read(InputStream in, Header header, Consumer<String> warn);

    /** Returns the lines that are known already, all of them. */
    JobSource read(List<Bytes> lines, Header header, Consumer<String> warn);

    /** Each line is one argument. */
    record Whole(Separator separator) implements LineFormat {

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            return new StreamSource(in, separator, header);
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            return ListSource.of(lines);
        }
    }

    /**
     * Columns are separated by a pattern, whatever they contain. The blanks around them are dropped.
     *
     * @param column matches what stands between two columns, in strings with one character per byte
     */
    record Columns(Separator separator, Pattern column) implements LineFormat {

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            return new MappedSource(new StreamSource(in, separator, header), new Splitter(column, warn)::split);
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            return new MappedSource(ListSource.of(lines), new Splitter(column, warn)::split);
        }

        /** Makes a row of only tabs an {@linkplain Job#isEmptyRow empty row}, if tabs separate the columns. */
        public Job markIfEmpty(Job line) {
            String row = line.content().latin1();
            boolean isEmpty = row.isBlank() && row.contains("\t") && separator.isText() && column.matcher("\t").matches();
            return isEmpty ? line.withArguments(List.of()) : line;
        }
    }

    /**
     * A table as spreadsheets write it.
     *
     * @param syntax empty to find it out from the beginning
     * @param isLinked whether empty lines at the end count as rows, because {@code --link} would otherwise wrap around
     */
    record Table(Optional<CsvSyntax> syntax, boolean isLinked) implements LineFormat {

        public Table(Optional<CsvSyntax> syntax) {
            this(syntax, false);
        }

        @Override
        public JobSource read(InputStream in, Header header, Consumer<String> warn) {
            var records = new CsvStream(new TextStream(in), this, header);
            var splitter = new CsvSplitter(syntax, header, warn);
            return new MappedSource(new StreamSource(records, CsvStream.RECORD_END), line -> splitter.split(line, records.syntax()));
        }

        @Override
        public JobSource read(List<Bytes> lines, Header header, Consumer<String> warn) {
            String text = lines.stream().map(Bytes::latin1).collect(Collectors.joining("\n"));
            CsvSyntax found = syntax.or(() -> CsvDetector.detect(text, header)).orElse(CsvSyntax.COMMA);
            var splitter = new CsvSplitter(syntax, header, warn);
            return new MappedSource(ListSource.of(lines), line -> splitter.split(line, found));
        }
    }

    /** Splits lines into columns. For use by one thread at a time. */
    final class Splitter {

        private final Pattern column;
        private final Consumer<String> warn;
        private boolean hasWarned;

        private Splitter(Pattern column, Consumer<String> warn) {
            this.column = column;
            this.warn = warn;
        }

        private Job split(Job line) {
            List<Bytes> columns = Stream.of(column.split(line.content().latin1(), -1)).map(String::strip).map(Bytes::new).toList();
            if (!hasWarned && columns.size() > 1 && columns.stream().anyMatch(text -> text.latin1().startsWith("\""))) {
                hasWarned = true;
                warn.accept(line + " has quoted columns, but --colsep ignores quotes; to parse them as CSV, add --csv");
            }
            return line.withArguments(columns);
        }
    }
}
