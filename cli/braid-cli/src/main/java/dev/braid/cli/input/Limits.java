package dev.braid.cli.input;

import java.io.IOException;
import java.util.Locale;

/** The limits that keep a damaged or endless input from filling the heap, or from being read forever. {@code --help} states them. */
final class Limits {

    /** An upper bound on the length of a command-line argument on any system. */
    static final int MAX_LINE_BYTES = 2 << 20;

    /** The length at which Braid gives up looking for the end of a line. */
    static final int MAX_SCANNED_BYTES = 32 << 20;

    static final int MAX_COLUMNS = 500_000;

    /** How often a {@code --colsep} pattern may read characters while it splits one line. */
    static final long MAX_MATCH_STEPS = 100_000_000;

    private Limits() {}

    static String tooManyColumns() {
        return String.format(Locale.ROOT, "has more than %,d columns; check its line endings and --colsep", MAX_COLUMNS);
    }

    static String endlessLine() {
        return "has no end within " + (MAX_SCANNED_BYTES >> 20) + " MB";
    }

    /** Throws if a header or a skipped line has grown too long. */
    static void checkLeadingLine(long length) throws IOException {
        if (length > MAX_SCANNED_BYTES) {
            throw new IOException("the header or skipped line " + endlessLine() + "; check the input's line endings");
        }
    }
}
