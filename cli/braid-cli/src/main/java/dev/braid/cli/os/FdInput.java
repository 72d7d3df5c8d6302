package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads from a file descriptor, such as standard input or a file whose name contains arbitrary bytes. Not thread-safe. */
public final class FdInput extends InputStream {

    private static final int CHUNK_BYTES = 65_536;
    private static final int STANDARD_ERROR = 2;

    private final int fd;
    private boolean isClosed;

    public FdInput(int fd) {
        this.fd = fd;
    }

    /**
     * Opens a file.
     *
     * @throws IOException if the file cannot be opened or is a directory
     */
    public static FdInput open(Bytes file) throws IOException {
        FdInput opened = openFolder(file);
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            if (libc.read(opened.fd, MemorySegment.NULL) == -Libc.EISDIR) {
                opened.close();
                throw new IOException(libc.describe(-Libc.EISDIR));
            }
            return opened;
        }
    }

    /** Opens a file or a directory. A directory cannot be read as a stream, but can be listed through its {@link #path}. */
    static FdInput openFolder(Bytes name) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int fd = libc.open(NativeStrings.of(arena, name), Libc.CLOEXEC, 0);
            if (fd < 0) {
                throw new IOException(libc.describe(fd));
            }
            return new FdInput(fd);
        }
    }

    /** Returns a path through which the JDK can access the open file, even if it cannot represent the file's real name. */
    Path path() {
        return Path.of("/proc/self/fd/" + fd);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    /** Blocks even if another process that shares the descriptor has made it non-blocking. */
    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment buffer = arena.allocate(Math.min(length, CHUNK_BYTES));
            int count;
            while ((count = libc.read(fd, buffer)) == -Libc.EINTR || count == -Libc.EAGAIN) {
                if (count == -Libc.EAGAIN) {
                    libc.awaitReadable(fd, arena.allocate(8, 4));
                }
            }
            if (count < 0) {
                throw new IOException(libc.describe(count));
            }
            MemorySegment.copy(buffer, JAVA_BYTE, 0, bytes, from, count);
            return count == 0 ? -1 : count;
        }
    }

    /** Copies in larger pieces than the inherited method, because each read allocates native memory. */
    @Override
    public long transferTo(OutputStream out) throws IOException {
        byte[] buffer = new byte[CHUNK_BYTES];
        long total = 0;
        for (int count; (count = read(buffer)) >= 0; total += count) {
            out.write(buffer, 0, count);
        }
        return total;
    }

    /** Returns up to {@code length} bytes of a regular file, without changing the position for {@link #read}. */
    public Bytes readAt(long position, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment buffer = arena.allocate(length);
            int count = libc.readAt(fd, buffer, position);
            if (count < 0) {
                throw new IOException(libc.describe(count));
            }
            return Bytes.of(buffer.toArray(JAVA_BYTE), 0, count);
        }
    }

    /** Returns whether this is a regular file rather than a directory, a device or a pipe. */
    public boolean isRegular() {
        return Files.isRegularFile(path());
    }

    /** Returns the size of the file. */
    public long size() throws IOException {
        return Files.size(path());
    }

    @Override
    public long skip(long count) throws IOException {
        if (count <= 0) {
            return 0;
        }
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).seekForward(fd, count) < 0 ? super.skip(count) : count;
        }
    }

    /**
     * Closes the descriptor only on the first call, because its number may then be reused for another file. Standard input is never closed,
     * because the next file to be opened would get descriptor 0, and a child might inherit it.
     */
    @Override
    public void close() {
        if (!isClosed && fd > STANDARD_ERROR) {
            isClosed = true;
            try (Arena arena = Arena.ofConfined()) {
                new Libc(arena).close(fd);
            }
        }
    }
}
