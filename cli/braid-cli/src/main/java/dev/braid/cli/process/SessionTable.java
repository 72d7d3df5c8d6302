package dev.braid.cli.process;

import dev.braid.cli.os.NativeBuffer;
import dev.braid.cli.os.SharedMemory;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lists the sessions of the child processes as text, in memory that is shared with the {@link Watchdog}. Updating an entry needs no system
 * call, and the table stays readable after this process has been killed. Thread-safe.
 */
final class SessionTable implements AutoCloseable {

    // Each entry is a line of two 8-byte words. Words are written atomically, because this process can be killed at any instruction.
    //
    //   free                The entry is unused. A blank line is an entry that is being created, and also counts as unused.
    //   0000057             Child 57 is starting. If it already exists, it has BRAID_CHILD=PID-0000057, where PID is braid's own.
    //   0000057    4711     The child leads session 4711. It has not been reaped, so its PID cannot be reused yet.
    //   0000057-   4711     The child was reaped, so its PID may be reused. BRAID_CHILD identifies the processes left in its session.
    //
    // The PID alone is not enough. It is unknown until posix_spawn returns, when the child is already running. It can also go stale,
    // because the thread that frees the entry may be blocked by a slow reader for hours. The variable alone is not enough either, because a
    // program can unset or overwrite it.

    private static final String VARIABLE = "BRAID_CHILD";

    private static final int WORD_BYTES = Long.BYTES;
    private static final int ENTRY_BYTES = 2 * WORD_BYTES;

    /** Exceeds the number of processes that the open file limit allows. */
    private static final long MAX_ENTRIES = 1 << 18;

    /** Serial numbers wrap around after seven digits. */
    private static final int SERIAL_COUNT = 10_000_000;

    private static final long FREE = word("free    ");
    private static final long NO_PID = word("       \n");

    private final String prefix;
    private final SharedMemory memory = new SharedMemory("braid-sessions", MAX_ENTRIES * ENTRY_BYTES);
    private final AtomicInteger serials = new AtomicInteger();
    private final Queue<ByteBuffer> free = new ConcurrentLinkedQueue<>();

    /** @param pid the PID of this process */
    SessionTable(int pid) {
        this.prefix = pid + "-";
    }

    /** Returns the table's close-on-exec file descriptor, or a negative value if shared memory is unavailable. */
    int fd() {
        return memory.fd();
    }

    /** Adds an entry for a child that is about to start. */
    Entry add() {
        ByteBuffer line = free.poll();
        if (line == null) {
            line = NativeBuffer.of(memory.extend(ENTRY_BYTES)).view();
            line.putLong(WORD_BYTES, NO_PID);
        }
        return new Entry(line, Math.floorMod(serials.incrementAndGet(), SERIAL_COUNT));
    }

    /** Packs eight characters into a word. The first goes in the lowest byte, because all supported CPUs are little-endian. */
    private static long word(String text) {
        long word = 0;
        for (int i = WORD_BYTES - 1; i >= 0; i--) {
            word = word << Byte.SIZE | text.charAt(i);
        }
        return word;
    }

    /** Packs a number into a word as text, left-padded to seven characters with {@code fill} and followed by {@code last}. */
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

    /** The entry of one child. Not thread-safe. */
    final class Entry {

        private final ByteBuffer line;
        private final int serial;

        private Entry(ByteBuffer line, int serial) {
            this.line = line;
            this.serial = serial;
            line.putLong(0, word(serial, '0', ' '));
        }

        /** Returns a copy of the program with the environment variable that identifies this child. */
        Program withMarker(Program program) {
            return program.with(VARIABLE, prefix + Integer.toString(SERIAL_COUNT + serial).substring(1));
        }

        /** Records that the child has started and leads session {@code pid}. */
        void setPid(int pid) {
            line.putLong(WORD_BYTES, word(pid, ' ', '\n'));
        }

        /** Records that the child was reaped, which means that its PID can be reused as soon as its session is empty. */
        void markReaped() {
            line.putLong(0, word(serial, '0', '-'));
        }

        /** Frees the entry. Must be called exactly once, when the child has no processes left to terminate. */
        void free() {
            line.putLong(0, FREE);
            line.putLong(WORD_BYTES, NO_PID);
            free.add(line);
        }
    }
}
