package dev.braid.cli.view;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Feeds a parser with JSON lines that may be corrupt or too large for memory. Not thread-safe.
 *
 * <p>A read never crosses the end of a line, so a parser that fails on one line has not consumed any of the next line. A long string, such
 * as a job's output, is split into several fields: {@code "stdout":"…","":"…","":"…"}.
 */
final class JsonLinesInput extends InputStream {

    /** The name of a field that continues the previous field's value. */
    static final String CONTINUATION = "";

    private static final byte[] DIVISION = ("\",\"" + CONTINUATION + "\":\"").getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_STRING_BYTES = 1 << 20;

    private final InputStream text;
    private final byte[] buffer = new byte[65_536];

    /** The index of the next unread byte in the buffer. */
    private int position;

    private int end;

    private boolean isAtLineStart = true;

    /** Whether the last byte was a backslash that begins an escape. */
    private boolean isEscaped;

    /** The number of bytes since the last quotation mark. */
    private int stringBytes;

    JsonLinesInput(InputStream text) {
        this.text = text;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** @param length must be at least the length of {@link #DIVISION} */
    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (position == end) {
            position = 0;
            end = Math.max(0, text.read(buffer));
        }
        if (end == 0) {
            return -1;
        }
        if (isDivision(buffer[position])) {
            stringBytes = 0;
            System.arraycopy(DIVISION, 0, bytes, from, DIVISION.length);
            return DIVISION.length;
        }
        int begin = position;
        int limit = Math.min(begin + length, end);
        isAtLineStart = false;
        while (position < limit && !isAtLineStart && !isDivision(buffer[position])) {
            pass(buffer[position]);
            position++;
        }
        System.arraycopy(buffer, begin, bytes, from, position - begin);
        return position - begin;
    }

    /**
     * Returns whether to split a long string before this byte. Strings are split only at the start of an escape sequence, which is never in
     * the middle of a character.
     */
    private boolean isDivision(byte next) {
        return stringBytes > MAX_STRING_BYTES && next == '\\' && !isEscaped;
    }

    private void pass(byte next) {
        isAtLineStart = next == '\n';
        stringBytes = next == '"' && !isEscaped ? 0 : stringBytes + 1;
        isEscaped = next == '\\' && !isEscaped;
    }

    /** Skips the rest of the current line, unless already at the start of a line. Returns false if the input ends first. */
    boolean skipLine() throws IOException {
        byte[] skipped = new byte[8192];
        while (!isAtLineStart) {
            if (read(skipped) < 0) {
                return false;
            }
        }
        return true;
    }
}
