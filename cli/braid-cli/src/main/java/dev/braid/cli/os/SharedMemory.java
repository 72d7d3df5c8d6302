package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Memory backed by a file without a name. A process that inherits its descriptor can read it even after this process was killed. Safe for
 * use by many threads.
 */
public final class SharedMemory implements AutoCloseable {

    private final int fd;
    private final MemorySegment memory;

    /** The used size. Guarded by this. */
    private long size;

    /**
     * @param name appears in lists of open files
     * @param maxSize the maximum size; unused memory takes no room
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

    /** Returns the descriptor, which is closed in children by default; negative if the system does not support it. */
    public int fd() {
        return fd;
    }

    /**
     * Returns the next {@code bytes} bytes, initially zero. {@code bytes} must be a multiple of 8. Returns private memory if no shared
     * memory is left.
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

    /** Closes the descriptor. The memory stays valid while it is in use. */
    @Override
    public void close() {
        if (fd >= 0) {
            try (Arena arena = Arena.ofConfined()) {
                new Libc(arena).close(fd);
            }
        }
    }
}
