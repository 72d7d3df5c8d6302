package dev.braid.cli.os;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Queries the terminal attached to a file descriptor. */
public final class Terminal {

    private static final long TIOCGWINSZ = 0x5413;
    private static final long TCGETS = 0x5401;
    private static final int LOCAL_MODES = 12;
    private static final int ICANON = 2;
    private static final long TIOCGPGRP = 0x540F;
    private static final int DEFAULT_COLUMNS = 80;

    private Terminal() {}

    public static boolean isTerminal(int fd) {
        return columnsOrNegative(fd) >= 0;
    }

    /**
     * Returns the current width of the terminal, or 80 if it is unknown. Returns 0 while another program, such as a shell or a pager, is
     * using the terminal.
     */
    public static int columns(int fd) {
        if (isInBackground(fd) || isRaw(fd)) {
            return 0;
        }
        int columns = columnsOrNegative(fd);
        return columns <= 0 ? DEFAULT_COLUMNS : columns;
    }

    /** Returns whether the terminal is in raw mode, which suggests that a full-screen program such as {@code less} is using it. */
    private static boolean isRaw(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment termios = arena.allocate(64, 4);
            return new Libc(arena).ioctl(fd, TCGETS, termios) == 0 && (termios.get(JAVA_INT, LOCAL_MODES) & ICANON) == 0;
        }
    }

    private static boolean isInBackground(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            Libc libc = new Libc(arena);
            MemorySegment group = arena.allocate(4, 4);
            return libc.ioctl(fd, TIOCGPGRP, group) == 0 && group.get(JAVA_INT, 0) != libc.getpgid(0);
        }
    }

    private static int columnsOrNegative(int fd) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment size = arena.allocate(8, 2);
            return new Libc(arena).ioctl(fd, TIOCGWINSZ, size) < 0 ? -1 : size.get(JAVA_SHORT, 2) & 0xffff;
        }
    }
}
