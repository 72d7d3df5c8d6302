package dev.braid.cli.os;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Native memory that is accessed for every job. The accessors of {@link MemorySegment} use var handles, which are slow in the interpreter
 * and expensive to compile, and the first thousand jobs run mostly in the interpreter. Java code therefore uses a {@link ByteBuffer}.
 *
 * @param segment the memory, for passing it to {@link Libc}
 * @param view the same memory, in native byte order
 */
public record NativeBuffer(MemorySegment segment, ByteBuffer view) {

    /** Allocates zeroed memory, which is freed by the garbage collector. */
    public static NativeBuffer allocate(int size) {
        ByteBuffer view = ByteBuffer.allocateDirect(size).order(ByteOrder.nativeOrder());
        return new NativeBuffer(MemorySegment.ofBuffer(view), view);
    }

    public static NativeBuffer of(MemorySegment segment) {
        return new NativeBuffer(segment, segment.asByteBuffer().order(ByteOrder.nativeOrder()));
    }
}
