package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The CSV syntax that spreadsheets use (RFC 4180). A quoted field may contain separators, line breaks and doubled quotes.
 *
 * @param separator the character between two fields
 */
public record CsvSyntax(char separator) {

    static final CsvSyntax COMMA = new CsvSyntax(',');

    /** A syntax that never splits a record, because tables cannot contain NUL. */
    static final CsvSyntax ONE_COLUMN = new CsvSyntax('\0');

    static final List<CsvSyntax> USUAL = List.of(COMMA, new CsvSyntax(';'), new CsvSyntax('\t'), new CsvSyntax('|'));

    /** Returns the fields of a record, without their quotes. */
    List<Bytes> fields(String record) {
        List<Bytes> fields = new ArrayList<>();
        var field = new StringBuilder();
        var scanner = new Scanner();
        for (int i = 0; i < record.length(); i++) {
            char c = record.charAt(i);
            switch (scanner.next(c)) {
                case TEXT -> field.append(c);
                case FIELD_QUOTE -> field.setLength(0); // discards any spaces before the opening quote
                case QUOTE -> {}
                case FIELD_END -> {
                    fields.add(new Bytes(field.toString()));
                    field.setLength(0);
                }
                case RECORD_END -> field.append(c); // the input has already been split into records
            }
        }
        fields.add(new Bytes(field.toString()));
        return fields;
    }

    static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r'; // classic Mac OS ends lines with a lone CR
    }

    /** The role of a character in a table. */
    enum Kind {
        TEXT,
        /** The opening quote of a field. */
        FIELD_QUOTE,
        /** The closing quote of a field, or the first character of a doubled (escaped) quote. */
        QUOTE,
        FIELD_END,
        RECORD_END;

        /** Returns whether the character is nonblank text, which makes its record nonempty. */
        boolean isContent(char c) {
            return this == TEXT && c > ' ';
        }
    }

    /** Reads a table character by character. */
    final class Scanner {

        private boolean isInQuotes;
        private boolean isAtFieldStart = true;

        /** Whether the previous character appeared to be a closing quote. If another quote follows, the two form an escaped quote. */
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
            boolean isRecordEnd = isLineEnd(c);
            isAtFieldStart = c == separator || isRecordEnd || (isAtFieldStart && c == ' ');
            return c == separator ? Kind.FIELD_END : isRecordEnd ? Kind.RECORD_END : Kind.TEXT;
        }

        boolean isInQuotes() {
            return isInQuotes;
        }
    }
}
