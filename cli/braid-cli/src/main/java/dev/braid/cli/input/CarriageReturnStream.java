package dev.braid.cli.input;

import dev.braid.cli.text.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;

/** Converts CR and CRLF to LF, for files that end their lines with CR, as some spreadsheets do. Not thread-safe. */
final class CarriageReturnStream extends ChunkStream {

    private static final int CHUNK_BYTES = 65_536;

    private final InputStream text;
    private final byte[] buffer = new byte[CHUNK_BYTES];
    private byte previous;

    private CarriageReturnStream(InputStream text) {
        this.text = text;
    }

    /**
     * Returns the text unchanged if it has an LF within the maximum line length, because a file name may contain a CR, and converted
     * otherwise. Blocks until that is known, so that the result does not depend on read sizes.
     */
    static InputStream toLineFeeds(InputStream text) throws IOException {
        var beginning = new ByteArrayOutputStream();
        byte[] piece = new byte[CHUNK_BYTES];
        boolean hasLineFeed = false;
        int left = Limits.MAX_LINE_BYTES + 1;
        for (int count; !hasLineFeed && left > 0 && (count = text.read(piece, 0, Math.min(piece.length, left))) >= 0; left -= count) {
            beginning.write(piece, 0, count);
            hasLineFeed = Bytes.of(piece, 0, count).latin1().contains("\n");
        }
        InputStream all = new SequenceInputStream(new ByteArrayInputStream(beginning.toByteArray()), text);
        return hasLineFeed ? all : new CarriageReturnStream(all);
    }

    @Override
    void readChunk() throws IOException {
        int length = 0;
        for (int count; length == 0 && (count = text.read(buffer)) >= 0; ) {
            for (int i = 0; i < count; i++) {
                byte b = buffer[i];
                if (b != '\n' || previous != '\r') {
                    buffer[length++] = b == '\r' ? (byte) '\n' : b;
                }
                previous = b;
            }
        }
        setChunk(buffer, length);
    }
}
