package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** An output file that child processes do not inherit, unlike files opened by the JDK. Not thread-safe. */
public final class FdFile extends OutputStream {

    private static final int CHUNK_BYTES = 65_536;
    private static final int WRITE = 0x01 | 0x40 | Libc.CLOEXEC;
    private static final int READ_AND_WRITE = 0x02 | 0x40 | Libc.CLOEXEC;
    /** Uses {@code O_PATH}, which neither blocks on a named pipe nor requires read permission. */
    private static final int PATH_ONLY = 0x20_0000 | Libc.CLOEXEC;

    private static final int EXCLUSIVE = 0x80;
    private static final int TRUNCATE = 0x200;
    private static final int APPEND = 0x400;
    private static final int OWNER_ONLY = 0600;
    private static final int DEFAULT_MODE = 0666;
    private static final long WRITE_LOCK = 1;
    private static final long LOCKED_BYTE = Long.MAX_VALUE - 1;

    private final int fd;
    private boolean isClosed;

    private FdFile(int fd) {
        this.fd = fd;
    }

    /** Creates a file that only this user may read. Fails if it exists. */
    public static FdFile create(Bytes name) throws IOException {
        return open(name, WRITE | EXCLUSIVE, OWNER_ONLY);
    }

    /** Creates or truncates a file. */
    public static FdFile replace(Bytes name) throws IOException {
        return open(name, WRITE | TRUNCATE, DEFAULT_MODE);
    }

    /** Creates or truncates a file, and makes it accessible only to this user. Devices keep their permissions. */
    public static FdFile replacePrivate(Bytes name) throws IOException {
        FdFile file = open(name, WRITE, OWNER_ONLY);
        if (!file.isRegular()) {
            return file;
        }
        if (!file.tryMakePrivate()) {
            file.close();
            throw new IOException("its permissions cannot be changed: it belongs to another user");
        }
        Files.newOutputStream(file.opened(), StandardOpenOption.TRUNCATE_EXISTING).close();
        return file;
    }

    /** Makes the file accessible only to its owner. Returns false if this user is not allowed to do that. */
    public boolean tryMakePrivate() throws IOException {
        try {
            Files.setPosixFilePermissions(opened(), PosixFilePermissions.fromString("rw-------"));
            return true;
        } catch (FileSystemException e) {
            return false;
        }
    }

    /** Opens a file for appending, creating it if necessary. */
    public static FdFile append(Bytes name) throws IOException {
        return open(name, READ_AND_WRITE | APPEND, DEFAULT_MODE);
    }

    /** Opens a file for appending. If it has to be created, only this user may read it. */
    public static FdFile appendPrivate(Bytes name) throws IOException {
        return open(name, READ_AND_WRITE | APPEND, OWNER_ONLY);
    }

    private static FdFile open(Bytes name, int flags, int mode) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int fd = libc.open(NativeStrings.of(arena, name), flags, mode);
            if (fd < 0) {
                throw new IOException(libc.describe(fd));
            }
            return new FdFile(fd);
        }
    }

    public static boolean exists(Bytes name) {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).access(NativeStrings.of(arena, name), 0) == 0;
        }
    }

    /** Opens a file only to read its attributes. */
    static FdFile inspect(Bytes name) throws IOException {
        return open(name, PATH_ONLY, 0);
    }

    /** Returns whether the path {@code name} refers to this file. */
    public boolean hasName(Bytes name) throws IOException {
        return FileIdentity.of(this).equals(FileIdentity.of(name));
    }

    /**
     * Locks the file until this object is closed; returns false if it is locked already. A traditional POSIX lock would be lost when any
     * other descriptor of the file is closed, and {@code flock} would collide with a caller's {@code flock FILE braid …}. The lock covers
     * a byte far beyond the content, because SMB denies reading a locked range.
     *
     * @throws IOException if the file system does not support locks
     */
    public boolean tryLock() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            // The fields of struct flock are the lock type, the start, the length and the PID.
            int result = libc.lock(fd, arena.allocateFrom(JAVA_LONG, WRITE_LOCK, LOCKED_BYTE, 1, 0));
            if (result < 0 && result != -Libc.EAGAIN && result != -Libc.EACCES) {
                throw new IOException(libc.describe(result));
            }
            return result == 0;
        }
    }

    /** Seeks to the end of the file and returns its size, or a negative value for a pipe. */
    public long seekToEnd() {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).seekFromEnd(fd, 0);
        }
    }

    /** Shortens the file to {@code size} bytes. */
    public void truncate(long size) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int result = libc.truncate(fd, size);
            if (result < 0) {
                throw new IOException(libc.describe(result));
            }
        }
    }

    /** Returns whether this is a regular file rather than a device or a pipe. */
    public boolean isRegular() {
        return Files.isRegularFile(opened());
    }

    Path opened() {
        return Path.of("/proc/self/fd/" + fd);
    }

    /** Gives a file a second name, atomically. Returns false on failure, for example if the name is taken. */
    public static boolean tryLink(Bytes existing, Bytes name) {
        try (Arena arena = Arena.ofConfined()) {
            return new Libc(arena).link(NativeStrings.of(arena, existing), NativeStrings.of(arena, name)) == 0;
        }
    }

    /** Copies a file to a new one that only this user may read. Leaves no partial copy behind. */
    public static void copy(Bytes from, Bytes to) throws IOException {
        try (FdInput in = FdInput.open(from); FdFile out = create(to)) {
            try {
                in.transferTo(out);
            } catch (IOException e) {
                delete(to);
                throw e;
            }
        }
    }

    /** Renames a file or a directory, like {@code rename(2)}. */
    public static void move(Bytes from, Bytes to) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            int result = libc.rename(NativeStrings.of(arena, from), NativeStrings.of(arena, to));
            if (result < 0) {
                throw new IOException(from + ": " + libc.describe(result));
            }
        }
    }

    /** Deletes a file if it exists. */
    public static void delete(Bytes name) {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).removeFile(NativeStrings.of(arena, name));
        }
    }

    /** Returns the last byte; negative if the file is empty or was not opened for reading. */
    public int lastByte() {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment last = arena.allocate(1);
            return libc.seekFromEnd(fd, -1) >= 0 && libc.read(fd, last) == 1 ? last.get(JAVA_BYTE, 0) & 0xff : -1;
        }
    }

    /** Seeks to {@code bytes} bytes before the end of the file, so that the next write overwrites them. */
    public void stepBack(int bytes) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            long position = libc.seekFromEnd(fd, -bytes);
            if (position < 0) {
                throw new IOException(libc.describe((int) position));
            }
        }
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    /** Allocates a native buffer per call rather than per file, because thousands of files may be open. */
    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment buffer = arena.allocate(Math.min(length, CHUNK_BYTES));
            for (int done = 0; done < length; ) {
                int count = Math.min(CHUNK_BYTES, length - done);
                MemorySegment.copy(bytes, from + done, buffer, JAVA_BYTE, 0, count);
                int written = libc.write(fd, buffer, count);
                if (written < 0 && written != -Libc.EINTR) {
                    throw new IOException(libc.describe(written));
                }
                done += Math.max(written, 0);
            }
        }
    }

    /** Closes the descriptor only on the first call, because its number may then be reused for another file. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            try (Arena arena = Arena.ofConfined()) {
                new Libc(arena).close(fd);
            }
        }
    }
}
