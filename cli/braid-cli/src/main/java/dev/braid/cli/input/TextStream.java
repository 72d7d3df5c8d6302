package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Normalises a text file to lines in UTF-8. Drops carriage returns before newlines, and byte-order marks at the beginning of any line,
 * where {@code cat} of several files leaves them. Decodes text that begins with the byte-order mark of UTF-16. All other bytes are
 * unchanged. For use by one thread at a time.
 */
public final class TextStream extends ChunkStream {

    private static final byte[] BOM = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final InputStream original;
    private final Separator.Mode mode;

    /** The original in UTF-8; null before the first read. */
    private @Nullable InputStream utf8;

    private final byte[] buffer = new byte[65_536];

    /** The end of the buffer that may begin a byte-order mark or a line end and waits for the next byte. */
    private int pendingFrom;

    private int pendingTo;
    private boolean isAtLineStart = true;

    public TextStream(InputStream original) {
        this(original, Separator.Mode.TEXT);
    }

    TextStream(InputStream original, Separator.Mode mode) {
        this.original = original;
        this.mode = mode;
    }

    @Override
    void readChunk() throws IOException {
        int keptLength = 0;
        for (boolean isEnd = false; keptLength == 0 && !isEnd; ) {
            int pending = pendingTo - pendingFrom;
            System.arraycopy(buffer, pendingFrom, buffer, 0, pending);
            int count = utf8().read(buffer, pending, buffer.length - pending);
            isEnd = count < 0;
            pendingTo = pending + Math.max(count, 0);
            pendingFrom = isEnd ? pendingTo : pendingTo - pendingLength(pendingTo);
            keptLength = compact(pendingFrom, pendingTo);
        }
        setChunk(buffer, keptLength);
    }

    private InputStream utf8() throws IOException {
        if (utf8 == null) {
            InputStream decoded = Utf16Stream.toUtf8(original);
            utf8 = mode == Separator.Mode.TEXT_WITH_CR_FALLBACK ? new CarriageReturnStream(decoded) : decoded;
        }
        return utf8;
    }

    /** Returns how many of the last bytes may begin a sequence to be dropped. */
    private int pendingLength(int end) {
        for (int length = BOM.length - 1; length > 0; length--) {
            if (end >= length && Arrays.equals(buffer, end - length, end, BOM, 0, length)) {
                return length;
            }
        }
        return end > 0 && buffer[end - 1] == '\r' ? 1 : 0;
    }

    /**
     * Drops marks and carriage returns from the first {@code decidedLength} bytes and moves the rest together. Returns the new
     * length.
     */
    private int compact(int decidedLength, int availableLength) {
        int keptLength = 0;
        for (int at = 0; at < decidedLength; at++) {
            if (buffer[at] == '\r' && (at + 1 == availableLength || buffer[at + 1] == '\n')) {
                continue;
            }
            if (isAtLineStart && at + BOM.length <= availableLength && Arrays.equals(buffer, at, at + BOM.length, BOM, 0, BOM.length)) {
                at += BOM.length - 1;
                continue;
            }
            buffer[keptLength++] = buffer[at];
            isAtLineStart = buffer[at] == '\n';
        }
        return keptLength;
    }

    @Override
    public void close() throws IOException {
        original.close();
    }
}
