package dev.braid.cli.view;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Feeds a parser with JSON lines that may be corrupt or too large for memory. Not thread-safe.
 *
 * <p>A read never crosses the end of a line, so a parser that fails on one line has not consumed any of the next line. A long string, such
 * as a job's output, is split into several fields: {@code "stdout":"…","":"…","":"…"}. Such strings may be of any length, but the
 * rest of a line is limited.
 */
final class JsonLinesInput extends InputStream {

    /** The name of a field that continues the previous field's value. */
    static final String CONTINUATION = "";

    private static final byte[] DIVISION = ("\",\"" + CONTINUATION + "\":\"").getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_STRING_BYTES = 1 << 20;
    private static final int MAX_ESCAPE_BYTES = 6;

    /** The limit for the arrays and punctuation of a line. The longest row that a job can have takes a fraction of this. */
    private static final int MAX_STRUCTURE_BYTES = 32 << 20;

    private final InputStream text;
    private final byte[] buffer = new byte[65_536];

    /** The index of the next unread byte in the buffer. */
    private int position;

    private int end;

    private boolean isAtLineStart = true;

    /** Whether the last byte was a backslash that begins an escape. */
    private boolean isEscaped;

    private boolean isInString;
    private int arrayDepth;
    private long lineNumber = 1;

    /** The length of the current piece of a string that may be split, which is one outside any array. */
    private int stringBytes;

    /** The number of bytes in the current line that belong to no such string. */
    private int structureBytes;

    /** The number of further bytes that may belong to the last escape sequence. */
    private int escapeBytes;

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

    /** Returns whether to split a long string before this byte, which must not be inside an escape sequence or a UTF-8 character. */
    private boolean isDivision(byte next) {
        return stringBytes > MAX_STRING_BYTES && !isEscaped && (next == '\\' || (escapeBytes == 0 && (next & 0xc0) != 0x80));
    }

    private void pass(byte next) throws IOException {
        if (next == '"' && !isEscaped) {
            isInString = !isInString;
        } else if (!isInString && (next == '[' || next == ']')) {
            arrayDepth += next == '[' ? 1 : -1;
        }
        isEscaped = next == '\\' && !isEscaped;
        escapeBytes = isEscaped ? MAX_ESCAPE_BYTES - 1 : Math.max(0, escapeBytes - 1);
        stringBytes = isInString && arrayDepth == 0 ? stringBytes + 1 : 0;
        if (stringBytes == 0 && ++structureBytes > MAX_STRUCTURE_BYTES) {
            throw new IOException("line " + lineNumber + " has more than " + (MAX_STRUCTURE_BYTES >> 20)
                    + " MB of arrays or other data besides a job's output; delete that line");
        }
        if (next == '\n') {
            isAtLineStart = true;
            isInString = false;
            lineNumber++;
            arrayDepth = stringBytes = structureBytes = 0;
        }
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
