package dev.braid.cli.view;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Gives a parser lines of JSON that may be damaged, or longer than the memory. No read goes beyond the end of a line, so a parser that cannot use
 * one has taken nothing of the next. A long string, such as an output, is divided into several fields: {@code "stdout":"…","":"…","":"…"}. For use
 * by one thread at a time.
 */
final class JsonLinesInput extends InputStream {

    /** The name of a field that continues the one before it. */
    static final String CONTINUATION = "";

    private static final byte[] DIVISION = ("\",\"" + CONTINUATION + "\":\"").getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_STRING_BYTES = 1 << 20;

    private final InputStream text;
    private final byte[] buffer = new byte[65_536];

    /** The unread part of the buffer. */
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

    /** @param length at least as much as a division needs */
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

    /** Returns whether a long string is to be divided before a byte: only where an escape begins, as that is no part of a character. */
    private boolean isDivision(byte next) {
        return stringBytes > MAX_STRING_BYTES && next == '\\' && !isEscaped;
    }

    private void pass(byte next) {
        isAtLineStart = next == '\n';
        stringBytes = next == '"' && !isEscaped ? 0 : stringBytes + 1;
        isEscaped = next == '\\' && !isEscaped;
    }

    /** Goes to the beginning of the next line, if this is none. Returns false if the text ends before. */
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
