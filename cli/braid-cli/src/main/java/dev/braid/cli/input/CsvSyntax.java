package dev.braid.cli.input;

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

    /** Returns whether a character can separate fields. */
    public static boolean isSeparator(char c) {
        return c != '"' && !isLineEnd(c);
    }

    static boolean isLineEnd(char c) {
        return c == '\n' || c == '\r'; // classic Mac OS ends lines with a lone CR
    }

    /** Returns the option that selects this syntax, as it is typed in a shell. */
    String option() {
        return "--colsep " + (separator == '\t' ? "'\\t'" : "'" + separator + "'");
    }
}
