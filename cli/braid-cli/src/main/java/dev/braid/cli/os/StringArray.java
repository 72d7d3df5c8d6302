package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.PackedList;
import java.util.Arrays;
import java.util.List;

/** A reusable, null-terminated array of C strings, such as {@code argv}. It is valid while this object is reachable. Not thread-safe. */
public final class StringArray {

    /** The pointers, followed by the text. */
    private NativeBuffer memory = NativeBuffer.allocate(0);

    /** Replaces the content, and returns the array's address. */
    public long set(List<Bytes> strings) {
        return set(new long[0], strings);
    }

    /** Like {@link #set(List)}, but the array starts with pointers to strings that are stored elsewhere. */
    long set(long[] leading, List<Bytes> strings) {
        PackedList packed = PackedList.of(strings);
        long[] pointers = Arrays.copyOf(leading, leading.length + packed.size() + 1);
        byte[] text = Arrays.copyOf(packed.joined().toArray(), packed.joined().latin1().length() + 1);
        int textOffset = Long.BYTES * pointers.length;
        int size = textOffset + text.length;
        if (size > memory.view().capacity()) {
            memory = NativeBuffer.allocate(size + size / 4); // the next job's strings may be slightly longer
        }
        long address = memory.segment().address();
        for (int i = 0, start = 0; i < packed.size(); i++) {
            pointers[leading.length + i] = address + textOffset + start;
            text[packed.end(i)] = 0;
            start = packed.end(i) + 1;
        }
        memory.view().put(textOffset, text).asLongBuffer().put(pointers);
        return address;
    }

    /** Returns the address of the first string. */
    public long first() {
        return memory.view().getLong(0);
    }
}
