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
 * Splits a log into a file for each host, which is the first word of a line.
 *
 * <p>{@code java dev.braid.examples.pipelines.SplitLog LOG DIR}
 */
public final class SplitLog {

    /** How many files are open at a time. A file that was closed is opened again when a line for it comes. */
    private static final int OPEN = 64;

    private SplitLog() {}

    /** Appends the lines of {@code log} to the files in {@code folder}; returns their number. */
    static long split(Path log, Path folder) throws InterruptedException {
        return Pipeline.lines(log)
                .groupBy(SplitLog::host, OPEN, (host, lines) ->
                        Pipeline.using(() -> open(folder, host), file -> lines.peek(line -> file.append(line).append('\n'))))
                .count();
    }

    private static String host(String line) {
        return line.split(" ", 2)[0];
    }

    private static BufferedWriter open(Path folder, String host) throws IOException {
        String name = URLEncoder.encode(host, StandardCharsets.UTF_8) + ".log"; // a host from outside must not name another folder
        return Files.newBufferedWriter(folder.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Splits a log and prints the number of its lines. */
    public static void main(String[] args) throws InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: split LOG DIR");
            return;
        }
        System.out.println(split(Path.of(args[0]), Path.of(args[1])) + " lines");
    }
}
