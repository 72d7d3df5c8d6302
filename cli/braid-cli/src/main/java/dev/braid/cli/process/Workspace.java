package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.os.NativeBuffer;
import dev.braid.cli.os.StringArray;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Native scratch memory for system calls. Instances are pooled, because allocation costs more than a call. Not thread-safe. */
final class Workspace {

    /** A size in bytes that is large enough for spawn attributes, file actions or a signal set in any C library. */
    static final int STRUCTURE = 512;

    private final Libc libc = new Libc(Arena.ofAuto());
    private final NativeBuffer ints = NativeBuffer.allocate(16);
    private final NativeBuffer event = NativeBuffer.allocate(16);
    private final MemorySegment info = Arena.ofAuto().allocate(128, 8);
    private final MemorySegment actions = Arena.ofAuto().allocate(STRUCTURE, 16);
    private final StringArray arguments = new StringArray();
    private final StringArray environment = new StringArray();

    Libc libc() {
        return libc;
    }

    /** Returns the buffer for integer output parameters. */
    MemorySegment ints() {
        return ints.segment();
    }

    int firstInt() {
        return ints.view().getInt(0);
    }

    int secondInt() {
        return ints.view().getInt(4);
    }

    /** Returns a buffer for one {@code struct epoll_event}. */
    NativeBuffer event() {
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

    StringArray arguments() {
        return arguments;
    }

    StringArray environment() {
        return environment;
    }
}
