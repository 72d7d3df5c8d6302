package dev.braid.cli.input;

import java.io.IOException;
import java.io.InputStream;

/** An input stream whose bytes a subclass provides in chunks. Not thread-safe. */
abstract class ChunkStream extends InputStream {

    private byte[] chunk = {};

    /** The index of the next unread byte in the chunk. */
    private int position;

    private int end;

    /** Blocks until the next chunk has been read, and passes it to {@link #setChunk}. An empty chunk signals the end of the stream. */
    abstract void readChunk() throws IOException;

    /** Sets the bytes to be read next. The array must not change until they have been read. */
    final void setChunk(byte[] bytes, int length) {
        chunk = bytes;
        position = 0;
        end = length;
    }

    @Override
    public final int read() throws IOException {
        return isAtEnd() ? -1 : chunk[position++] & 0xff;
    }

    @Override
    public final int read(byte[] bytes, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (isAtEnd()) {
            return -1;
        }
        int count = Math.min(length, end - position);
        System.arraycopy(chunk, position, bytes, offset, count);
        position += count;
        return count;
    }

    @Override
    public final int available() {
        return end - position;
    }

    private boolean isAtEnd() throws IOException {
        if (position == end) {
            readChunk();
        }
        return position == end;
    }
}
