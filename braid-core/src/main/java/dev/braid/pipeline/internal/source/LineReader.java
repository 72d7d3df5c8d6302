package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.StageFailures;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits UTF-8 text into lines, at the same terminators as {@link java.io.BufferedReader}. That class cannot limit a line's length or tell
 * whether the last line was terminated. Its decoder also drops the valid text before a malformed byte, and with it the line number.
 */
final class LineReader implements Closeable {

    /** Small enough that a longer line is refused within a 256 MB heap, even at two bytes per character. */
    private static final int MAX_LINE_LENGTH = 50_000_000;

    private static final int BUFFER_SIZE = 8_192;
    private static final char BYTE_ORDER_MARK = '\uFEFF';

    private final String label;
    private final InputStream in;
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).flip();
    private final char[] text = new char[BUFFER_SIZE];
    private int position;
    private int limit;
    private boolean isAtEnd;

    /** The character to skip if it comes next: the byte order mark at the start, or a line feed after a carriage return. Otherwise -1. */
    private int skipped = BYTE_ORDER_MARK;

    private long lineNumber;

    /** Creates a reader. {@code label} identifies the input in messages. */
    LineReader(String label, InputStream in) {
        this.label = label;
        this.in = in;
    }

    String label() {
        return label;
    }

    /** Returns the next line without its terminator, or null at the end of the input. */
    @Nullable String readLine() throws IOException, InterruptedException {
        lineNumber++;
        List<String> parts = null; // a StringBuilder would need three times the memory while it grows
        int length = 0;
        while (hasText()) {
            String part = takeUpToTerminator();
            length += part.length();
            if (length > MAX_LINE_LENGTH) {
                throw new IOException(describeLine() + " is longer than 50 million characters; check that the input is text with line"
                        + " breaks, or read it with a streaming parser");
            }
            boolean isTerminated = position < limit;
            if (isTerminated) {
                skipped = text[position++] == '\r' ? '\n' : -1;
            }
            if (isTerminated && parts == null) {
                return part;
            }
            parts = parts == null ? new ArrayList<>() : parts;
            parts.add(part);
            if (isTerminated) {
                return String.join("", parts);
            }
        }
        if (parts == null) {
            return null;
        }
        StageFailures.throwIfStopped(); // cancellation may have ended the input in the middle of this line
        return String.join("", parts);
    }

    /** Returns whether the buffer has a character of the current line, after reading more input if necessary. */
    private boolean hasText() throws IOException {
        while (position < limit || decode()) {
            boolean skips = text[position] == skipped;
            skipped = -1;
            if (!skips) {
                return true;
            }
            position++;
        }
        return false;
    }

    private String takeUpToTerminator() {
        int start = position;
        int end = start;
        while (end < limit && text[end] != '\n' && text[end] != '\r') {
            end++;
        }
        position = end;
        return new String(text, start, end - start);
    }

    /** Refills the text buffer, and returns false at the end of the input. */
    private boolean decode() throws IOException {
        CharBuffer out = CharBuffer.wrap(text);
        while (true) {
            CoderResult result = decoder.decode(bytes, out, isAtEnd);
            position = 0;
            limit = out.position();
            if (limit > 0) {
                return true; // any decoding error will occur again in the next call
            }
            if (result.isError()) {
                throwMalformed(result);
            }
            if (isAtEnd) {
                return false;
            }
            fill();
        }
    }

    private void throwMalformed(CoderResult error) throws IOException {
        try {
            error.throwException();
        } catch (CharacterCodingException e) {
            throw new IOException(describeLine() + " is not valid UTF-8; convert the text, for example with iconv", e);
        }
    }

    @SuppressWarnings("ByteBufferBackingArray") // this class allocated the buffer
    private void fill() throws IOException {
        bytes.compact();
        int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
        isAtEnd = count < 0;
        bytes.position(bytes.position() + Math.max(0, count)).flip();
    }

    private String describeLine() {
        return label + ": line " + lineNumber;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
