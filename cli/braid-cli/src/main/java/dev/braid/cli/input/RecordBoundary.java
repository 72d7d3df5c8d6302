package dev.braid.cli.input;

/**
 * Defines the boundary between two records, where the input may be split. All strings have one character per byte. If both {@code end} and
 * {@code start} are empty, every position is a boundary.
 *
 * @param end the text that ends a record; may be empty
 * @param start the text that starts a record; may be empty
 * @param lines the number of delimiters per record, which are normally newlines
 */
public record RecordBoundary(String end, String start, int lines) {

    public static final RecordBoundary NEWLINE = new RecordBoundary("\n", "");

    public RecordBoundary(String end, String start) {
        this(end, start, 1);
    }

    /** Returns the boundary between records with a fixed number of lines. */
    public static RecordBoundary afterLines(int lines) {
        return new RecordBoundary("\n", "", lines);
    }

    /** Returns the index of the first boundary in the text, or -1 if there is none. */
    int firstIn(String text) {
        int found = text.indexOf(end + start);
        return found < 0 ? found : found + end.length();
    }

    /** Returns the maximum number of characters at the end of a chunk that can be part of an incomplete delimiter. */
    int overlap() {
        return Math.max(0, end.length() + start.length() - 1);
    }
}
