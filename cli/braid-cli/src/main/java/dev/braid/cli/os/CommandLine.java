package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Reads this process's arguments as raw bytes, because the JVM loses bytes that are invalid in the locale's charset. */
public final class CommandLine {

    private CommandLine() {}

    /**
     * Returns the raw bytes of the arguments to {@code main}, which are the last words of the JVM's command line.
     *
     * @param decoded the arguments as decoded by the JVM
     */
    public static List<Bytes> arguments(String[] decoded) {
        try (FdInput line = FdInput.open(Bytes.of("/proc/self/cmdline"))) {
            List<Bytes> all = NativeStrings.split(line.readAllBytes());
            if (all.size() > decoded.length) {
                return all.subList(all.size() - decoded.length, all.size());
            }
        } catch (IOException e) {
            // /proc is unavailable, so fall back to the decoded arguments
        }
        return Arrays.stream(decoded).map(Bytes::of).toList();
    }
}
