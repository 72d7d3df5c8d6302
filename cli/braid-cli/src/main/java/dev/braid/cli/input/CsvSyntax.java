package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a spreadsheet writes tables: fields may be in quotes, and then contain separators, line breaks and doubled quotes (RFC 4180).
 *
 * @param separator the character between two fields
 */
public record CsvSyntax(char separator) {

    private static final List<CsvSyntax> USUAL = Stream.of(',', ';', '\t', '|').map(CsvSyntax::new).toList();

    /** A first line with which a file names its separator to Excel. */
    private static final String SEPARATOR_LINE = "sep=";

    /** Returns the fields of a record, without their quotes. */
    List<Bytes> fields(String record) {
        List<Bytes> fields = new ArrayList<>();
        var field = new StringBuilder();
        var scanner = new Scanner();
        for (int i = 0; i < record.length(); i++) {
            char c = record.charAt(i);
            switch (scanner.next(c)) {
                case TEXT -> field.append(c);
                case FIELD_QUOTE -> field.setLength(0); // only blanks may stand before it
                case QUOTE -> {}
                case FIELD_END -> {
                    fields.add(new Bytes(field.toString()));
                    field.setLength(0);
                }
                case RECORD_END -> field.append(c); // the record has been cut out of the file already
            }
        }
        fields.add(new Bytes(field.toString()));
        return fields;
    }

    /** Returns the syntax with which the beginning of a file is a table; empty if that is not clear. */
    static Optional<CsvSyntax> guess(String beginning) {
        Optional<CsvSyntax> named = named(beginning);
        if (named.isPresent()) {
            return named;
        }
        List<CsvSyntax> tables = USUAL.stream().filter(syntax -> syntax.isTable(beginning)).toList();
        List<CsvSyntax> candidates = tables.isEmpty() ? USUAL.stream().filter(syntax -> Collections.max(syntax.widths(beginning)) > 1).toList() : tables;
        return candidates.size() > 1 ? Optional.empty() : Optional.of(candidates.isEmpty() ? USUAL.getFirst() : candidates.getFirst());
    }

    /** Returns the separator that the first line names. */
    static Optional<CsvSyntax> named(String beginning) {
        int end = SEPARATOR_LINE.length() + 1;
        boolean isNamed = beginning.startsWith(SEPARATOR_LINE) && beginning.length() > end && beginning.charAt(end) == '\n';
        return isNamed ? Optional.of(new CsvSyntax(beginning.charAt(end - 1))) : Optional.empty();
    }

    /** Returns whether all records have the same number of fields, and more than one, and all quotes stand around whole fields. */
    private boolean isTable(String beginning) {
        List<Integer> widths = widths(beginning);
        return widths.getFirst() > 1 && widths.stream().distinct().count() == 1 && !hasStrayQuote(beginning);
    }

    private boolean hasStrayQuote(String text) {
        var scanner = new Scanner();
        boolean wasQuoteEnd = false;
        for (int i = 0; i < text.length(); i++) {
            boolean isText = scanner.next(text.charAt(i)) == Kind.TEXT && !scanner.isInQuotes;
            if (isText && (wasQuoteEnd || text.charAt(i) == '"')) {
                return true;
            }
            wasQuoteEnd = scanner.wasQuoteEnd;
        }
        return false;
    }

    /** Returns the numbers of fields of the records that end within the text, or of the only one. */
    private List<Integer> widths(String text) {
        List<Integer> widths = new ArrayList<>();
        var scanner = new Scanner();
        int width = 1;
        boolean isEmpty = true;
        for (int i = 0; i < text.length(); i++) {
            Kind kind = scanner.next(text.charAt(i));
            if (kind == Kind.RECORD_END && !isEmpty) {
                widths.add(width);
            }
            width = kind == Kind.RECORD_END ? 1 : kind == Kind.FIELD_END ? width + 1 : width;
            isEmpty = kind == Kind.RECORD_END || (isEmpty && !kind.isContent(text.charAt(i)));
        }
        return widths.isEmpty() ? List.of(width) : widths;
    }

    /** What a character is. */
    enum Kind {
        TEXT,
        /** The quote with which a field begins. */
        FIELD_QUOTE,
        /** The quote after a field, or the first of two that stand for one. */
        QUOTE,
        FIELD_END,
        RECORD_END;

        /** Returns whether a character of this kind keeps its record from being empty. */
        boolean isContent(char c) {
            return this == TEXT && c > ' ';
        }
    }

    /** Reads a table character by character. */
    final class Scanner {

        private boolean isInQuotes;
        private boolean isAtFieldStart = true;

        /** Whether the last character has ended a quoted text, unless another quote follows. */
        private boolean wasQuoteEnd;

        Kind next(char c) {
            if (c == '"' && (isInQuotes || isAtFieldStart || wasQuoteEnd)) {
                Kind kind = isAtFieldStart ? Kind.FIELD_QUOTE : wasQuoteEnd ? Kind.TEXT : Kind.QUOTE;
                wasQuoteEnd = isInQuotes;
                isInQuotes = !isInQuotes;
                isAtFieldStart = false;
                return kind;
            }
            wasQuoteEnd = false;
            if (isInQuotes) {
                return Kind.TEXT;
            }
            boolean isRecordEnd = c == '\n' || c == '\r'; // older Macs write the latter alone
            isAtFieldStart = c == separator || isRecordEnd || (isAtFieldStart && c == ' ');
            return c == separator ? Kind.FIELD_END : isRecordEnd ? Kind.RECORD_END : Kind.TEXT;
        }

        boolean isInQuotes() {
            return isInQuotes;
        }
    }
}
