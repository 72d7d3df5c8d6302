package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * This process's open file limit. It is raised only as far as needed, because children inherit it and some programs cannot cope with a high
 * limit. The launcher prevents the JVM from raising it to the maximum.
 */
public final class OpenFileLimit {

    private OpenFileLimit() {}

    /** Returns the current limit. */
    public static long current() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment limit = arena.allocate(JAVA_LONG, 2);
            boolean isKnown = new Libc(arena).openFilesLimit("getrlimit", limit) == 0 && limit.getAtIndex(JAVA_LONG, 0) >= 0;
            return isKnown ? limit.getAtIndex(JAVA_LONG, 0) : Integer.MAX_VALUE;
        }
    }

    /** Raises the soft limit to {@code needed}, as far as the hard limit allows. Returns the resulting limit, capped at {@code needed}. */
    public static long raiseTo(long needed) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment limit = arena.allocate(JAVA_LONG, 2);
            if (libc.openFilesLimit("getrlimit", limit) < 0) {
                return needed; // the limit is unknown, so assume that it is high enough
            }
            long soft = limit.getAtIndex(JAVA_LONG, 0);
            long hard = limit.getAtIndex(JAVA_LONG, 1);
            if (Long.compareUnsigned(soft, needed) >= 0) {
                return needed;
            }
            long raised = Long.compareUnsigned(hard, needed) < 0 ? hard : needed;
            limit.setAtIndex(JAVA_LONG, 0, raised);
            return libc.openFilesLimit("setrlimit", limit) < 0 ? soft : raised;
        }
    }
}
