package dev.braid.internal.jdbc;

/**
 * Finds the statements in an SQL string and reads the first words of each, skipping comments and quoted text. The scanner does not know the
 * SQL dialect.
 */
final class SqlScanner {

    /** Enough for {@code ROLLBACK WORK AND NO CHAIN}. */
    private static final int FOLLOWING_WORDS = 4;

    private final String sql;

    /**
     * The position of the last semicolon that is followed by more text, or a negative number if there is none. Most SQL has no such
     * semicolon, and so needs no scan.
     */
    private final int lastSeparator;

    private int at;
    private boolean ambiguous;

    SqlScanner(String sql) {
        this.sql = sql;
        lastSeparator = sql.indexOf(';') < 0 ? -1 : sql.lastIndexOf(';', sql.stripTrailing().length() - 2);
        skipToKeyword();
    }

    /** Reads the keyword of the current statement; empty if the statement starts with anything else. */
    String firstWord() {
        int start = at;
        at = endOfWord(at);
        return sql.substring(start, at);
    }

    /** Reads the next few words of the current statement, and returns them with a space before each. */
    String followingWords() {
        var words = new StringBuilder();
        for (int count = 0; count < FOLLOWING_WORDS && !isAtEndOfStatement(); ) {
            int start = at;
            skipToken();
            if (endOfWord(start) > start) {
                words.append(' ').append(sql, start, at);
                count++;
            }
        }
        return words.toString();
    }

    /** Moves to the next statement; returns false if there is none. */
    boolean nextStatement() {
        if (at > lastSeparator) {
            return false;
        }
        while (!isAtEndOfStatement()) {
            skipToken();
        }
        skipToKeyword();
        return at < sql.length();
    }

    /** Returns whether some dialect may see statements that this scanner has missed. */
    boolean isAmbiguous() {
        return ambiguous;
    }

    /** Skips comments, empty statements, opening parentheses and the start of a JDBC escape. */
    private void skipToKeyword() {
        while (at < sql.length()) {
            char next = sql.charAt(at);
            if (Character.isWhitespace(next) || "(;{?=\uFEFF".indexOf(next) >= 0) {
                at++;
            } else if (next == '#') { // '#' starts a comment in MariaDB; inside a statement, '#' may be a PostgreSQL operator
                skipLine();
            } else if (sql.startsWith("/*!", at) || sql.startsWith("/*M!", at) || !skipComment()) {
                // Stop at anything but an ordinary comment. MariaDB executes the contents of comments that start with /*! or /*M!.
                return;
            }
        }
    }

    private boolean isAtEndOfStatement() {
        return at == sql.length() || sql.charAt(at) == ';';
    }

    private void skipToken() {
        char next = sql.charAt(at);
        if (next == '\'' || next == '"' || next == '`') {
            skipEnclosed(String.valueOf(next));
            // If a backslash escapes the quote, as it does in MariaDB, the scanner misjudges where the following literals start and end.
            ambiguous |= at >= 2 && sql.charAt(at - 2) == '\\' && at <= lastSeparator;
        } else if (next == '$' && sql.startsWith("$", endOfWord(at + 1)) && (at == 0 || endOfWord(at - 1) < at)) {
            skipEnclosed(sql.substring(at, endOfWord(at + 1) + 1));
        } else if (!skipComment()) {
            at = Math.max(at + 1, endOfWord(at));
        }
    }

    private boolean skipComment() {
        int start = at;
        if (sql.startsWith("--", at)) {
            skipLine();
        } else if (sql.startsWith("/*", at)) {
            skipEnclosed("*/");
        }
        return at > start;
    }

    private void skipLine() {
        while (at < sql.length() && sql.charAt(at) != '\n' && sql.charAt(at) != '\r') {
            at++;
        }
    }

    /** Skips an opening delimiter, and then everything up to and including {@code closing}. Both delimiters have the same length. */
    private void skipEnclosed(String closing) {
        int end = sql.indexOf(closing, at + closing.length());
        ambiguous |= end < 0 && at <= lastSeparator;
        at = end < 0 ? sql.length() : end + closing.length();
    }

    private int endOfWord(int start) {
        int end = start;
        while (end < sql.length() && (Character.isLetterOrDigit(sql.charAt(end)) || sql.charAt(end) == '_')) {
            end++;
        }
        return end;
    }
}
