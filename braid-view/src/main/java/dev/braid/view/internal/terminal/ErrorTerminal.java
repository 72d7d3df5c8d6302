package dev.braid.view.internal.terminal;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Standard error of a program that prints whatever and whenever it likes. Safe for use by many threads.
 *
 * <p>The status has the terminal's last row to itself: the rows above it become the scrolling region, in which the cursor stays. Each change
 * is one write that puts the cursor back. A status in the cursor's own row would not do: to redraw it erases what a task has begun to print.
 */
public final class ErrorTerminal implements StatusLine {

    /** Where the kernel says what standard error is; other systems than Linux have no such file. */
    private static final Path STANDARD_ERROR = Path.of("/proc/self/fd/2");

    private static final String SAVE_CURSOR = "\0337";
    private static final String RESTORE_CURSOR = "\0338";

    /** Scrolls if the cursor is in the last row, and keeps its column. */
    private static final String MAKE_ROOM = "\033D\033[A";

    private static final String WHOLE_REGION = "\033[r";

    /** The status is drawn only right after a measurement: a terminal that is resized forgets its scrolling region. */
    private static final long MEASURE_NANOS = 300_000_000;

    /** One for all observers, because there is one last row. */
    private static final ErrorTerminal OF_PROCESS =
            new ErrorTerminal(new FileOutputStream(FileDescriptor.err), TerminalSize::measure, System::nanoTime);

    private final OutputStream out;
    private final Supplier<Optional<TerminalSize>> sizes;
    private final LongSupplier clock;

    // Guarded by this.
    private Optional<TerminalSize> size = Optional.empty();
    private long measuredAt;
    private boolean isSizeFresh;
    private boolean hasHook;
    private boolean isClosed;

    /** The size for which the last row is reserved; empty if it is not. Guarded by this. */
    private Optional<TerminalSize> reserved = Optional.empty();

    ErrorTerminal(OutputStream out, Supplier<Optional<TerminalSize>> sizes, LongSupplier clock) {
        this.out = out;
        this.sizes = sizes;
        this.clock = clock;
        this.measuredAt = clock.getAsLong() - MEASURE_NANOS;
    }

    public static ErrorTerminal ofProcess() {
        return OF_PROCESS;
    }

    /** Returns whether standard error is a terminal. */
    @SuppressWarnings("SystemConsoleNull") // it can still be null
    public static boolean isTerminal() {
        try {
            return Files.readSymbolicLink(STANDARD_ERROR).toString().matches("/dev/(pts/|tty|console).*");
        } catch (IOException | UnsupportedOperationException e) {
            Console console = System.console();
            return console != null && console.isTerminal();
        }
    }

    /** Returns the width; 0 if the size is unknown, so that no status can be shown. */
    @Override
    public synchronized int columns() {
        if (clock.getAsLong() - measuredAt >= MEASURE_NANOS) {
            size = sizes.get();
            measuredAt = clock.getAsLong();
            isSizeFresh = true;
        }
        return size.map(TerminalSize::columns).orElse(0);
    }

    @Override
    public synchronized void show(String text) {
        if (text.isEmpty() || size.isEmpty() || isClosed) {
            write(release());
        } else if (isSizeFresh) {
            isSizeFresh = false;
            write(reserve(size.get()) + inLastRow(text));
        }
    }

    private String reserve(TerminalSize now) {
        if (reserved.filter(now::equals).isPresent()) {
            return "";
        }
        releaseAtExit();
        String released = reserved.isPresent() ? SAVE_CURSOR + WHOLE_REGION + RESTORE_CURSOR + "\033[J" : ""; // the status is somewhere below
        reserved = Optional.of(now);
        return released + MAKE_ROOM + SAVE_CURSOR + "\033[1;" + (now.rows() - 1) + "r" + RESTORE_CURSOR;
    }

    private void releaseAtExit() {
        if (!hasHook) {
            hasHook = true;
            try {
                Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().name("braid-view-terminal").unstarted(this::close));
            } catch (IllegalStateException e) {
                // the program is ending; the end of the run releases the row
            }
        }
    }

    private synchronized void close() {
        isClosed = true;
        write(release());
    }

    private String release() {
        String codes = reserved.isPresent() ? inLastRow(WHOLE_REGION) : "";
        reserved = Optional.empty();
        return codes;
    }

    /** A cursor that is sent beyond the last row stops there. */
    private static String inLastRow(String text) {
        return SAVE_CURSOR + "\033[9999;1H\033[0m\033[K" + text + RESTORE_CURSOR;
    }

    @Override
    public synchronized void print(String text) {
        write(release() + text + "\n");
    }

    private void write(String text) {
        try {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // the terminal is gone
        }
    }
}
