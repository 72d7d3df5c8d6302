package dev.braid.cli.input;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Converts CR to LF in text that contains no LF. Not thread-safe.
 *
 * <p>The text is buffered until the first LF or the end of the input, so that the result does not depend on read sizes. To bound memory
 * use, the search for an LF stops at the maximum line length. If no LF has appeared by then, CR, LF and CRLF are all treated as line
 * endings.
 */
final class CarriageReturnStream extends ChunkStream {

    private final InputStream text;
    private final byte[] buffer = new byte[65_536];
    private boolean isDecided;
    private boolean hasLineFeed;
    private boolean isAfterCarriageReturn;
    private boolean isEnd;

    CarriageReturnStream(InputStream text) {
        this.text = text;
    }

    @Override
    void readChunk() throws IOException {
        if (!isDecided) {
            isDecided = true;
            byte[] beginning = readBeginning();
            setChunk(beginning, convert(beginning, beginning.length));
            return;
        }
        int length = 0;
        while (length == 0 && !isEnd) {
            length = convert(buffer, fillBuffer());
        }
        setChunk(buffer, length);
    }

    private byte[] readBeginning() throws IOException {
        var beginning = new ByteArrayOutputStream();
        while (!hasLineFeed && !isEnd && beginning.size() <= Limits.MAX_LINE_BYTES) {
            int count = fillBuffer();
            int searched = Math.min(count, Limits.MAX_LINE_BYTES + 1 - beginning.size());
            for (int i = 0; i < searched && !hasLineFeed; i++) {
                hasLineFeed = buffer[i] == '\n';
            }
            beginning.write(buffer, 0, count);
        }
        return beginning.toByteArray();
    }

    private int fillBuffer() throws IOException {
        int count = text.read(buffer);
        isEnd = count < 0;
        return Math.max(0, count);
    }

    /** Converts line endings in place and returns the new length. */
    private int convert(byte[] bytes, int count) {
        if (hasLineFeed) {
            return count;
        }
        int length = 0;
        for (int i = 0; i < count; i++) {
            byte b = bytes[i];
            if (b != '\n' || !isAfterCarriageReturn) {
                bytes[length++] = b == '\r' ? (byte) '\n' : b;
            }
            isAfterCarriageReturn = b == '\r';
        }
        return length;
    }
}
