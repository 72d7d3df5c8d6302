package dev.braid.cli.input;

/**
 * Where a text may be cut: between the end of a record and the beginning of the next. Texts have one character per byte.
 *
 * @param end with which a record ends; may be empty
 * @param start with which the next one begins; may be empty. If both are, any place is a boundary
 * @param lines the number of lines per record; 1 unless records end with a newline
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

    /** Returns the first place in the text at which it may be cut; negative if there is none. */
    int firstIn(String text) {
        int found = text.indexOf(end + start);
        return found < 0 ? found : found + end.length();
    }

    /** Returns how many characters at the end of a text may belong to a boundary that is not complete. */
    int overlap() {
        return Math.max(0, end.length() + start.length() - 1);
    }
}
