package dev.braid.cli.input;

import dev.braid.cli.os.ByteStore;
import dev.braid.cli.os.MemoryLimits;
import dev.braid.cli.os.NativeMemory;
import dev.braid.cli.os.TemporaryFile;
import dev.braid.cli.text.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores chunks of bytes in a temporary file, or in a bounded amount of native memory if there is no disk space. A {@link PagePool} prefers
 * memory instead, because its data is short-lived and always read back. Not thread-safe.
 */
public final class SpillStore implements AutoCloseable {

    /** As large as the command's heap, so that anything that would fit there needs no disk. */
    private static final long MAX_MEMORY_BYTES = 128L << 20;

    /** The memory that is left to the JVM and the jobs if a container or a ulimit sets a tighter limit. */
    private static final long RESERVE_BYTES = 16L << 20;

    /** A stored chunk, which can be read until the store is closed. */
    record Chunk(ByteStore store, long position, int length) {

        byte[] read() throws IOException {
            var bytes = new ByteArrayOutputStream(length);
            store.writeTo(bytes, position, length);
            return bytes.toByteArray();
        }
    }

    private final MemoryLimits limits;
    private final Bytes directory;
    private final List<ByteStore> stores = new ArrayList<>();
    private @Nullable TemporaryFile file;
    private long memoryBytes;

    /** Creates an empty store. The temporary file is created in {@code directory} on first use. */
    public SpillStore(MemoryLimits limits, Bytes directory) {
        this.limits = limits;
        this.directory = directory;
    }

    Chunk add(byte[] bytes) throws IOException {
        Chunk chunk = allocate(bytes.length);
        chunk.store().put(chunk.position(), bytes, 0, bytes.length);
        return chunk;
    }

    private Chunk allocate(int length) throws IOException {
        try {
            return allocateOnDisk(length);
        } catch (IOException e) {
            if (memoryBytes + length > MAX_MEMORY_BYTES || limits.available() < RESERVE_BYTES + length) {
                throw new IOException("it does not fit in memory or in " + directory + " (" + e.getMessage() + ")", e);
            }
            memoryBytes += length;
            stores.add(new NativeMemory(length));
            return new Chunk(stores.getLast(), 0, length);
        }
    }

    private Chunk allocateOnDisk(int length) throws IOException {
        if (file == null) {
            if (limits.isMemoryBacked(directory)) {
                throw new IOException("its file system is also memory-backed");
            }
            file = new TemporaryFile(directory);
            stores.add(file);
        }
        return new Chunk(file, file.extend(length), length);
    }

    @Override
    public void close() {
        while (!stores.isEmpty()) {
            stores.removeLast().close();
        }
    }
}
