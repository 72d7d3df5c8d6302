package dev.braid.cli.os;

import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The arguments of this process as bytes. The JVM decodes them by the locale and loses bytes that do not fit. */
public final class CommandLine {

    private CommandLine() {}

    /**
     * Returns the last arguments of this process, as many as {@code decoded} has.
     *
     * @param decoded the arguments of {@code main}
     */
    public static List<Bytes> arguments(String[] decoded) {
        try (FdInput line = FdInput.open(Bytes.of("/proc/self/cmdline"))) {
            List<Bytes> all = split(line.readAllBytes());
            if (all.size() > decoded.length) {
                return all.subList(all.size() - decoded.length, all.size());
            }
        } catch (IOException e) {
            // no /proc: use the decoded arguments
        }
        return Arrays.stream(decoded).map(Bytes::of).toList();
    }

    private static List<Bytes> split(byte[] terminated) {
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
