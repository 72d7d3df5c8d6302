package dev.braid.cli.process;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.braid.cli.os.SharedMemory;
import java.lang.foreign.MemorySegment;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The sessions of the child processes, as text in memory shared with the {@link Watchdog}. An entry costs no system call and stays readable
 * when this process has been killed. Safe for use by many threads.
 */
final class SessionTable implements AutoCloseable {

    // An entry is a line of two 8-byte words. Each word is written at once, because this process may be killed between any two instructions.
    //
    //   free                unused; so is a blank line, an entry that is being created
    //   0000057             start 57 is in progress. If its process exists, it has BRAID_CHILD=PID-0000057, with the process id of braid
    //   0000057    4711     the child leads session 4711 and was not reaped, so its id cannot be reused yet
    //   0000057-   4711     the child was reaped and its id may be reused: remaining processes of session 4711 are found by the variable
    //
    // The process id alone is not enough: posix_spawn returns it when the process is already running, and the thread that frees the entry
    // may wait for a reader for hours. The variable alone is not enough either: a program may run without it, or overwrite it.

    private static final String VARIABLE = "BRAID_CHILD";

    private static final int WORD_BYTES = Long.BYTES;
    private static final int ENTRY_BYTES = 2 * WORD_BYTES;

    /** More processes than the limit on open files allows. */
    private static final long MAX_ENTRIES = 1 << 18;

    /** Serial numbers have seven digits and then start again. */
    private static final int SERIAL_COUNT = 10_000_000;

    private static final long FREE = word("free    ");
    private static final long NO_PID = word("       \n");

    private final String prefix;
    private final SharedMemory memory = new SharedMemory("braid-sessions", MAX_ENTRIES * ENTRY_BYTES);
    private final AtomicInteger serials = new AtomicInteger();
    private final Queue<MemorySegment> free = new ConcurrentLinkedQueue<>();

    /** @param pid the id of this process */
    SessionTable(int pid) {
        this.prefix = pid + "-";
    }

    /** Returns the descriptor, which is closed in children by default; negative if there is none. */
    int fd() {
        return memory.fd();
    }

    /** Adds an entry for a child that is about to start. */
    Entry add() {
        MemorySegment line = free.poll();
        if (line == null) {
            line = memory.extend(ENTRY_BYTES);
            line.set(JAVA_LONG, WORD_BYTES, NO_PID);
        }
        return new Entry(line, Math.floorMod(serials.incrementAndGet(), SERIAL_COUNT));
    }

    /** Packs characters in memory order: the first in the lowest byte, because all supported processors are little-endian. */
    private static long word(String text) {
        long word = 0;
        for (int i = WORD_BYTES - 1; i >= 0; i--) {
            word = word << Byte.SIZE | text.charAt(i);
        }
        return word;
    }

    /** Packs a number of up to seven digits and one more character. */
    private static long word(int number, char fill, char last) {
        long word = last;
        int rest = number;
        for (int i = 1; i < WORD_BYTES; i++) {
            word = word << Byte.SIZE | (rest > 0 ? '0' + rest % 10 : fill);
            rest /= 10;
        }
        return word;
    }

    @Override
    public void close() {
        memory.close();
    }

    /** The entry of one child. For use by one thread at a time. */
    final class Entry {

        private final MemorySegment line;
        private final int serial;

        private Entry(MemorySegment line, int serial) {
            this.line = line;
            this.serial = serial;
            line.set(JAVA_LONG, 0, word(serial, '0', ' '));
        }

        /** Returns the program with the variable that marks the child. */
        Program withMarker(Program program) {
            return program.with(VARIABLE, prefix + Integer.toString(SERIAL_COUNT + serial).substring(1));
        }

        /** Records that the child has started and leads session {@code pid}. */
        void setPid(int pid) {
            line.set(JAVA_LONG, WORD_BYTES, word(pid, ' ', '\n'));
        }

        /** Records that the child was reaped: its id may be reused as soon as its session is empty. */
        void markReaped() {
            line.set(JAVA_LONG, 0, word(serial, '0', '-'));
        }

        /** Frees the entry when nothing of the child is left to be ended. Must be called once. */
        void free() {
            line.set(JAVA_LONG, 0, FREE);
            line.set(JAVA_LONG, WORD_BYTES, NO_PID);
            free.add(line);
        }
    }
}
