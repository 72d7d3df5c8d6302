package dev.braid.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.os.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** A buffer for reading pipes, as large as a pipe's capacity. */
final class ReadBuffer {

    private static final int SIZE = 65_536;

    private final MemorySegment memory = Arena.ofAuto().allocate(SIZE);
    private final byte[] bytes = new byte[SIZE];

    /** Returns the number of bytes read, 0 at EOF, or a negated {@code errno}, such as {@code EAGAIN} if no data is available. */
    int readFrom(Libc libc, int fd) {
        int count;
        do {
            count = libc.read(fd, memory);
        } while (count == -Libc.EINTR);
        if (count > 0) {
            MemorySegment.copy(memory, JAVA_BYTE, 0, bytes, 0, count);
        }
        return count;
    }

    byte[] bytes() {
        return bytes;
    }
}
