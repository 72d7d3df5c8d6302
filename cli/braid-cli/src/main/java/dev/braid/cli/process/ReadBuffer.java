package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.os.NativeBuffer;
import java.io.IOException;

/** A buffer for reading pipes, as large as a pipe's capacity. */
final class ReadBuffer {

    private static final int SIZE = 65_536;

    private final NativeBuffer memory = NativeBuffer.allocate(SIZE);
    private final byte[] bytes = new byte[SIZE];
    private int length;

    /**
     * Appends to the content. Returns the number of bytes read, 0 at EOF, or a negated {@code errno}, such as {@code EAGAIN} if no data is
     * available.
     */
    int readFrom(Libc libc, int fd) {
        int count;
        do {
            count = libc.read(fd, memory.segment(), length);
        } while (count == -Libc.EINTR);
        length += Math.max(count, 0);
        return count;
    }

    boolean isHalfFull() {
        return length >= SIZE / 2;
    }

    /** Passes any content to {@code sink}. The buffer is empty afterward, even if the sink fails. */
    void flushTo(Sink sink) throws IOException {
        int count = length;
        if (count > 0) {
            length = 0;
            memory.view().get(0, bytes, 0, count);
            sink.accept(bytes, count);
        }
    }
}
