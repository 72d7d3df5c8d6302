package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes a text file to UTF-8 lines. Removes carriage returns before newlines, except from CSV records, where they may be part of a
 * field. Also removes a byte order mark from the start of any line, since concatenated files can contain several. Converts text that starts
 * with a UTF-16 byte order mark. All other bytes are unchanged. Not thread-safe.
 */
public final class TextStream extends ChunkStream {

    private static final byte[] BOM = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final InputStream original;
    private final Separator.Mode mode;

    /** The original stream converted to UTF-8, or null before the first read. */
    private @Nullable InputStream utf8;

    private final byte[] buffer = new byte[65_536];

    /** The offset of the trailing bytes that are held back because they may be the start of a byte order mark or a CRLF. */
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
            utf8 = mode == Separator.Mode.TEXT_WITH_CR_FALLBACK ? CarriageReturnStream.toLineFeeds(decoded) : decoded;
        }
        return utf8;
    }

    /** Returns the number of trailing bytes that may be the start of a byte order mark or a CRLF. */
    private int pendingLength(int end) {
        for (int length = BOM.length - 1; length > 0; length--) {
            if (end >= length && Arrays.equals(buffer, end - length, end, BOM, 0, length)) {
                return length;
            }
        }
        return end > 0 && buffer[end - 1] == '\r' ? 1 : 0;
    }

    /**
     * Removes byte order marks and line-ending carriage returns from the first {@code decidedLength} bytes, in place. Returns the new
     * length.
     */
    private int compact(int decidedLength, int availableLength) {
        int keptLength = 0;
        for (int at = 0; at < decidedLength; at++) {
            if (buffer[at] == '\r' && (at + 1 == availableLength || (buffer[at + 1] == '\n' && mode != Separator.Mode.RECORDS))) {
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
