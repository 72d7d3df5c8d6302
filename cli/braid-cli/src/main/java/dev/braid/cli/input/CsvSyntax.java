package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * How a spreadsheet writes tables: fields may be in quotes, and then contain separators, line breaks and doubled quotes (RFC 4180).
 *
 * @param separator the character between two fields
 */
public record CsvSyntax(char separator) {

    static final CsvSyntax COMMA = new CsvSyntax(',');

    /** Separates nothing, because no table contains a NUL. */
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

    static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r'; // older Macs write the latter alone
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
            boolean isRecordEnd = isLineEnd(c);
            isAtFieldStart = c == separator || isRecordEnd || (isAtFieldStart && c == ' ');
            return c == separator ? Kind.FIELD_END : isRecordEnd ? Kind.RECORD_END : Kind.TEXT;
        }

        boolean isInQuotes() {
            return isInQuotes;
        }
    }
}
