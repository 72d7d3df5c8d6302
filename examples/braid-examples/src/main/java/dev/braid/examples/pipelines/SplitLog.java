package dev.braid.examples.pipelines;

import dev.braid.pipeline.Pipeline;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Splits a log into one file per host. The first word of each line is the host name.
 *
 * <p>{@code java dev.braid.examples.pipelines.SplitLog LOG DIR}
 */
public final class SplitLog {

    /** The maximum number of open files. A closed file is reopened when another line arrives for its host. */
    private static final int OPEN = 64;

    private SplitLog() {}

    /** Appends each line of {@code log} to its host's file in {@code directory}, and returns the number of lines. */
    static long split(Path log, Path directory) throws InterruptedException {
        return Pipeline.lines(log)
                .groupBy(SplitLog::host, OPEN, (host, lines) ->
                        Pipeline.using(() -> open(directory, host), file -> lines.peek(line -> file.append(line).append('\n'))))
                .count();
    }

    private static String host(String line) {
        return line.split(" ", 2)[0];
    }

    private static BufferedWriter open(Path directory, String host) throws IOException {
        // The host name is untrusted input, so encode it to prevent path traversal.
        String name = URLEncoder.encode(host, StandardCharsets.UTF_8) + ".log";
        return Files.newBufferedWriter(directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Splits a log and prints its line count. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: split LOG DIR");
            return;
        }
        System.out.println(split(Path.of(args[0]), Path.of(args[1])) + " lines");
    }
}
