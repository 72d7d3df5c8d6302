package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Memory backed by an anonymous file. A process that inherits the descriptor can read it even after this process has been killed.
 * Thread-safe.
 */
public final class SharedMemory implements AutoCloseable {

    private final int fd;
    private final MemorySegment memory;

    /** The number of bytes allocated so far. Guarded by this. */
    private long size;

    /**
     * @param name the name shown in listings of open files
     * @param maxSize the maximum size in bytes; only the part in use occupies memory
     */
    public SharedMemory(String name, long maxSize) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            fd = libc.memoryFile(NativeStrings.of(arena, Bytes.of(name)));
            memory = fd < 0 ? MemorySegment.NULL : map(libc, fd, maxSize);
        }
    }

    @SuppressWarnings("restricted")
    private static MemorySegment map(Libc libc, int fd, long size) {
        long address = libc.map(fd, size);
        return address <= 0 ? MemorySegment.NULL : MemorySegment.ofAddress(address).reinterpret(size, Arena.ofAuto(), SharedMemory::unmap);
    }

    private static void unmap(MemorySegment memory) {
        try (Arena arena = Arena.ofConfined()) {
            new Libc(arena).unmap(memory);
        }
    }

    /** Returns the close-on-exec file descriptor, or a negative value if the system does not support anonymous files. */
    public int fd() {
        return fd;
    }

    /**
     * Allocates a zeroed segment of the given size, which must be a multiple of 8. Falls back to private memory if no shared memory is
     * left.
     */
    public synchronized MemorySegment extend(int bytes) {
        try (Arena arena = Arena.ofConfined()) {
            if (size + bytes > memory.byteSize() || new Libc(arena).truncate(fd, size + bytes) < 0) {
                return Arena.ofAuto().allocate(bytes, Long.BYTES);
            }
        }
        size += bytes;
        return memory.asSlice(size - bytes, bytes);
    }

    /** Closes the descriptor. The memory stays mapped as long as it is reachable. */
    @Override
    public void close() {
        if (fd >= 0) {
            try (Arena arena = Arena.ofConfined()) {
                new Libc(arena).close(fd);
            }
        }
    }
}
