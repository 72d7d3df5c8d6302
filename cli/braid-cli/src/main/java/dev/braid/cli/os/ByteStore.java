package dev.braid.cli.os;

import java.io.IOException;
import java.io.OutputStream;

/** Random-access storage outside the Java heap. Threads may use it concurrently, as long as none reads a range that is being written. */
public sealed interface ByteStore extends AutoCloseable permits NativeMemory, TemporaryFile {

    /** Copies {@code length} bytes, starting at index {@code from} of the array, to {@code position} in this store. */
    void put(long position, byte[] bytes, int from, int length) throws IOException;

    /** Writes the {@code length} bytes at {@code position} to a stream. */
    void writeTo(OutputStream out, long position, int length) throws IOException;

    /** Frees the storage. Must be called at most once, after all other calls have returned. */
    @Override
    void close();
}
