package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;

/** Specifies whether an input has a header, and whether its first line is skipped. */
public enum Header {
    NONE,
    FIRST_LINE,
    /** The first line is skipped, and there is no header. */
    SKIPPED,
    /** The first line is skipped, and the second is the header. */
    SECOND_LINE;

    public boolean isPresent() {
        return this == FIRST_LINE || this == SECOND_LINE;
    }

    public boolean skipsFirstLine() {
        return this == SKIPPED || this == SECOND_LINE;
    }

    public Header withoutSkipping() {
        return isPresent() ? FIRST_LINE : NONE;
    }

    /** Discards the first line of raw input if it is to be skipped, and returns the number of discarded bytes. */
    long skip(InputStream in) throws IOException {
        return skipsFirstLine() ? readLine(in).length() : 0;
    }

    /** Reads the header line from raw input, or returns an empty string if there is no header. Must be called after {@link #skip}. */
    String read(InputStream in) throws IOException {
        return isPresent() ? readLine(in) : "";
    }

    /** Reads one line, including its newline, without reading ahead. */
    private static String readLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int b = in.read(); b >= 0; b = in.read()) {
            Limits.checkLeadingLine(line.length());
            line.append((char) b);
            if (b == '\n') {
                break;
            }
        }
        return line.toString();
    }
}
