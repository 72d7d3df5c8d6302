package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Memory that does not count toward the JVM's heap limit. */
public final class NativeMemory implements ByteStore {

    private final Arena arena = Arena.ofShared();
    private final MemorySegment memory;

    public NativeMemory(int size) {
        memory = arena.allocate(size);
    }

    @Override
    public void put(long position, byte[] bytes, int from, int length) {
        MemorySegment.copy(bytes, from, memory, JAVA_BYTE, position, length);
    }

    @Override
    public void writeTo(OutputStream out, long position, int length) throws IOException {
        FdOutput.transfer(memory.asSlice(position, length), out);
    }

    @Override
    public void close() {
        arena.close();
    }
}
