package dev.braid.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.braid.cli.os.Libc;
import dev.braid.cli.text.PackedList;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Arrays;

/** Native scratch memory for system calls. Instances are pooled, because allocation costs more than a call. Not thread-safe. */
final class Workspace {

    /** A size in bytes that is large enough for spawn attributes, file actions or a signal set in any C library. */
    static final int STRUCTURE = 512;

    private static final int STRINGS = 4096;

    private final Libc libc = new Libc(Arena.ofAuto());
    private final MemorySegment ints = Arena.ofAuto().allocate(16, 8);
    private final MemorySegment event = Arena.ofAuto().allocate(16, 8);
    private final MemorySegment info = Arena.ofAuto().allocate(128, 8);
    private final MemorySegment actions = Arena.ofAuto().allocate(STRUCTURE, 16);
    private MemorySegment strings = Arena.ofAuto().allocate(STRINGS, 8);

    Libc libc() {
        return libc;
    }

    /** Returns the buffer for integer output parameters. */
    MemorySegment ints() {
        return ints;
    }

    int firstInt() {
        return ints.get(JAVA_INT, 0);
    }

    int secondInt() {
        return ints.get(JAVA_INT, 4);
    }

    /** Returns a buffer for one {@code struct epoll_event}. */
    MemorySegment event() {
        return event;
    }

    /** Returns a buffer for one {@code siginfo_t}. */
    MemorySegment info() {
        return info;
    }

    /** Returns a buffer for one {@code posix_spawn_file_actions_t}. */
    MemorySegment actions() {
        return actions;
    }

    /** Converts strings to a null-terminated array of C strings, like {@code argv}. The result is valid until the next call. */
    MemorySegment strings(PackedList values) {
        long[] pointers = new long[values.size() + 1];
        byte[] text = Arrays.copyOf(values.joined().toArray(), values.end(values.size() - 1) + 1);
        long textOffset = (long) Long.BYTES * pointers.length;
        if (textOffset + text.length > strings.byteSize()) {
            strings = Arena.ofAuto().allocate(textOffset + text.length, 8);
        }
        long address = strings.address() + textOffset;
        for (int i = 0, start = 0; i < values.size(); i++) {
            pointers[i] = address + start;
            text[values.end(i)] = 0;
            start = values.end(i) + 1;
        }
        MemorySegment.copy(pointers, 0, strings, JAVA_LONG, 0, pointers.length);
        MemorySegment.copy(text, 0, strings, JAVA_BYTE, textOffset, text.length);
        return strings;
    }
}
