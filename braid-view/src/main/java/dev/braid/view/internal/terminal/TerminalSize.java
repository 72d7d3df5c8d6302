package dev.braid.view.internal.terminal;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The size of a terminal, in characters. */
record TerminalSize(int rows, int columns) {

    private static final Pattern STTY_OUTPUT = Pattern.compile("(\\d{1,5}) (\\d{1,5})\\s*");

    /** A terminal with fewer rows has no room for a status line. */
    private static final int MIN_ROWS = 3;

    /**
     * Returns the size of this process's terminal, or empty if it is unknown. Runs {@code stty}, because a native call would require the
     * application to enable native access.
     */
    static Optional<TerminalSize> measure() {
        var stty = new ProcessBuilder("stty", "size").redirectInput(new File("/dev/tty")).redirectError(ProcessBuilder.Redirect.DISCARD);
        try (InputStream out = stty.start().getInputStream()) {
            return Optional.of(STTY_OUTPUT.matcher(new String(out.readAllBytes(), StandardCharsets.US_ASCII)))
                    .filter(Matcher::matches)
                    .map(match -> new TerminalSize(Integer.parseInt(match.group(1)), Integer.parseInt(match.group(2))))
                    .filter(size -> size.rows() >= MIN_ROWS && size.columns() > 0);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
