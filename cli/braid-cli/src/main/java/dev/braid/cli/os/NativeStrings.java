package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import dev.braid.cli.text.Bytes;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Converts between byte strings and C strings. */
public final class NativeStrings {

    private NativeStrings() {}

    /** Returns the bytes followed by a NUL. */
    public static MemorySegment of(Arena arena, Bytes string) {
        byte[] bytes = string.toArray();
        MemorySegment terminated = arena.allocate(bytes.length + 1L);
        MemorySegment.copy(bytes, 0, terminated, JAVA_BYTE, 0, bytes.length);
        return terminated;
    }

    /** Splits consecutive NUL-terminated strings. Ignores any bytes after the last NUL. */
    static List<Bytes> split(byte[] terminated) {
        List<Bytes> strings = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < terminated.length; i++) {
            if (terminated[i] == 0) {
                strings.add(Bytes.of(terminated, from, i));
                from = i + 1;
            }
        }
        return strings;
    }
}
