package dev.braid.examples.pipelines;

import dev.braid.pipeline.Pipeline;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Splits a log into one file per host. The first word of each line is the host name.
 *
 * <p>{@code java dev.braid.examples.pipelines.SplitLog LOG DIR}
 */
public final class SplitLog {

    /** The maximum number of open files. A closed file is reopened when another line arrives for its host. */
    private static final int OPEN = 64;

    private SplitLog() {}

    /**
     * Writes each line of {@code log} to its host's file in {@code directory}, and returns the number of lines. Fails if one of these files
     * already exists. A failed call deletes the files that it has created, so a retry does not duplicate lines.
     */
    static long split(Path log, Supplier<Path> directory) throws IOException, InterruptedException {
        Set<Path> created = ConcurrentHashMap.newKeySet();
        try {
            return Pipeline.lines(log)
                    .groupByEvicting(SplitLog::host, OPEN, (host, lines) -> Pipeline.using(
                            () -> openForAppend(directory.get(), host, created),
                            file -> lines.peek(line -> file.append(line).append('\n'))))
                    .count();
        } catch (Throwable e) {
            for (Path file : created) {
                Files.delete(file); // so that a retry starts from scratch
            }
            throw e;
        }
    }

    private static String host(String line) {
        return line.split(" ", 2)[0];
    }

    private static BufferedWriter openForAppend(Path directory, String host, Set<Path> created) throws IOException {
        // The host name is untrusted input, so encode it to prevent path traversal.
        Path file = directory.resolve(URLEncoder.encode(host, StandardCharsets.UTF_8) + ".log");
        if (!created.contains(file)) {
            created.add(Files.createFile(file));
        }
        return Files.newBufferedWriter(file, StandardOpenOption.APPEND);
    }

    /** Splits a log and prints its line count. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (args.length != 2) {
            System.err.println("usage: split LOG DIR");
            return;
        }
        System.out.println(split(Path.of(args[0]), () -> Path.of(args[1])) + " lines");
    }
}
