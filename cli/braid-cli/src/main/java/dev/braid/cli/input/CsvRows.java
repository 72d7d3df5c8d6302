package dev.braid.cli.input;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses a piece of CSV text with FastCSV, and finds the text of each row. FastCSV does not report that text, but tags, reports and the
 * checksums in stored job logs depend on it. Not thread-safe.
 */
final class CsvRows {

    /** How a row ends. Only a complete row can be followed by another. */
    enum Ending {
        COMPLETE,
        /** The text ends inside quotes. */
        OPEN_QUOTE,
        TEXT_AFTER_QUOTE
    }

    /**
     * A row, or as much of it as could be parsed.
     *
     * @param end the offset of the line ending after the row, or after its first line if it is not complete
     * @param fields the fields without their quotes; if there are too many, only one more than the limit
     * @param hasStrayQuote whether an unquoted field contains a quote
     */
    record Row(int start, int end, List<Bytes> fields, Ending ending, boolean hasStrayQuote) {

        /** Returns whether all fields are blank, which is how spreadsheets export an empty row. */
        boolean isBlank() {
            for (Bytes field : fields) {
                if (!field.latin1().trim().isEmpty()) {
                    return false;
                }
            }
            return ending == Ending.COMPLETE;
        }

        /** Returns the cause and the remedy if the row is invalid, and otherwise an empty string. */
        String problem() {
            String remedy = "; enclose the whole field in quotes and write \"\" for each quote in it, set the separator with --colsep, "
                    + "or use --colsep without --csv if quotes are ordinary text";
            return switch (ending) {
                case COMPLETE -> fields.size() > Limits.MAX_COLUMNS ? Limits.tooManyColumns() : "";
                case OPEN_QUOTE -> "has an unterminated quote" + remedy;
                case TEXT_AFTER_QUOTE -> "has a stray quote" + remedy;
            };
        }
    }

    private final String text;
    private final FieldCollector collector = new FieldCollector();
    private final Iterator<List<Bytes>> records;
    private int position;

    /** @param text whole lines, including the last line's ending, with one character per byte */
    CsvRows(String text, CsvSyntax syntax) {
        this.text = text;
        this.records = CsvReader.builder()
                .fieldSeparator(syntax.separator())
                .trimWhitespacesAroundQuotes(true)
                .allowUnclosedQuote(true) // the rest of the field may not have been read yet
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .build(collector, text)
                .iterator();
    }

    /** Returns the next row, or null after the last one. */
    @Nullable Row next() {
        if (position == text.length()) {
            return null;
        }
        List<Bytes> fields;
        try {
            fields = records.next();
        } catch (CsvParseException e) {
            collector.fields.add(new Bytes("")); // stands for the malformed field
            return incomplete(Ending.TEXT_AFTER_QUOTE);
        }
        // The row ends at the first CR or LF that is not part of a field.
        int end = lineEnd(position);
        for (int i = 0; i < collector.lineEnds; i++) {
            end = lineEnd(end + 1);
        }
        if (end >= text.length()) {
            return incomplete(Ending.OPEN_QUOTE);
        }
        var row = new Row(position, end, fields, Ending.COMPLETE, collector.hasStrayQuote);
        position = after(text, end);
        return row;
    }

    /** Returns the offset after the line ending that starts at {@code end}. */
    static int after(String text, int end) {
        return end + (text.startsWith("\r\n", end) ? 2 : 1);
    }

    private Row incomplete(Ending ending) {
        var row = new Row(position, lineEnd(position), collector.fields, ending, collector.hasStrayQuote);
        position = text.length();
        return row;
    }

    private int lineEnd(int from) {
        int at = from;
        while (at < text.length() && !CsvSyntax.isLineEnd(text.charAt(at))) {
            at++;
        }
        return at;
    }

    /** Collects the fields of the current record. */
    private static final class FieldCollector extends AbstractBaseCsvCallbackHandler<List<Bytes>> {

        private List<Bytes> fields = new ArrayList<>();
        private int lineEnds;
        private boolean hasStrayQuote;

        @Override
        protected void handleBegin(long line) {
            fields = new ArrayList<>();
            lineEnds = 0;
            hasStrayQuote = false;
        }

        @Override
        protected void handleField(int index, char[] chars, int from, int length, boolean isQuoted) {
            for (int i = from; i < from + length; i++) {
                lineEnds += CsvSyntax.isLineEnd(chars[i]) ? 1 : 0;
                hasStrayQuote |= chars[i] == '"' && !isQuoted;
            }
            if (index <= Limits.MAX_COLUMNS) {
                fields.add(new Bytes(String.valueOf(chars, from, length)));
            }
        }

        @Override
        protected void handleEmpty() {
            fields.add(new Bytes(""));
        }

        @Override
        protected List<Bytes> buildRecord() {
            return fields;
        }
    }
}
