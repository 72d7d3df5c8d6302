package dev.braid.cli.os;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Reads the machine's status from {@code /proc}. If a value is unavailable, the machine is assumed to be idle. */
record LinuxMachineStatus(Path proc) implements MachineStatus {

    private static final long KIB = 1024;

    @Override
    public long totalMemory() {
        return memory("MemTotal:");
    }

    @Override
    public long freeMemory() {
        return memory("MemAvailable:");
    }

    @Override
    public long load() {
        Path statistics = proc.resolve("stat");
        return Math.max(0, value(statistics, "procs_blocked ") + value(statistics, "procs_running ") - ownRunningThreads());
    }

    /** Counts this JVM's runnable threads. There can be several, because waking one virtual thread wakes several platform threads. */
    private long ownRunningThreads() {
        try (Stream<Path> threads = Files.list(proc.resolve("self/task"))) {
            return threads.filter(thread -> lines(thread.resolve("stat")).anyMatch(line -> line.startsWith(") R", line.lastIndexOf(')')))).count();
        } catch (IOException e) {
            return 1;
        }
    }

    private long memory(String name) {
        long kib = value(proc.resolve("meminfo"), name);
        return kib < 0 ? Long.MAX_VALUE : kib * KIB;
    }

    private static long value(Path file, String name) {
        return lines(file)
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length()).replace("kB", "").strip()))
                .findFirst()
                .orElse(-1);
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream();
        } catch (IOException e) {
            return Stream.empty();
        }
    }
}
