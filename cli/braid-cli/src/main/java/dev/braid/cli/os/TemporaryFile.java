package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** A file that is unlinked as soon as it is open, so that a killed process leaves nothing behind. Children do not inherit it. */
public final class TemporaryFile implements ByteStore {

    /** The buffer is small because thousands of threads may each hold one while waiting for a slow reader. */
    private static final int BUFFER_BYTES = 16_384;

    private final int fd;
    private long size;

    public TemporaryFile(Bytes directory) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment name = NativeStrings.of(arena, new Bytes(directory.latin1() + "/braid-XXXXXX"));
            fd = libc.makeFile(name);
            if (fd < 0) {
                throw new IOException(libc.describe(fd));
            }
            libc.removeFile(name);
        }
    }

    /** Reserves disk space at the end of the file and returns its position. Not thread-safe. */
    public long extend(int bytes) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int result = libc.allocate(fd, size, bytes);
            if (result < 0) {
                throw new IOException(libc.describe(result));
            }
        }
        size += bytes;
        return size - bytes;
    }

    @Override
    public void put(long position, byte[] bytes, int from, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment buffer = arena.allocate(length);
            MemorySegment.copy(bytes, from, buffer, JAVA_BYTE, 0, length);
            for (int done = 0; done < length; ) {
                done += transferred(libc, libc.writeAt(fd, buffer.asSlice(done), position + done));
            }
        }
    }

    @Override
    public void writeTo(OutputStream out, long position, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment buffer = arena.allocate(BUFFER_BYTES);
            for (int done = 0; done < length; ) {
                int count = transferred(libc, libc.readAt(fd, buffer.asSlice(0, Math.min(BUFFER_BYTES, length - done)), position + done));
                FdOutput.transfer(buffer.asSlice(0, count), out);
                done += count;
            }
        }
    }

    private static int transferred(Libc libc, int result) throws IOException {
        if (result <= 0 && result != -Libc.EINTR) {
            throw new IOException("temporary file: " + (result == 0 ? "unexpected end of file" : libc.describe(result)));
        }
        return Math.max(result, 0);
    }

    @Override
    public void close() {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).close(fd);
        }
    }
}
