package dev.braid.cli.os;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the machine is doing at the moment. */
public interface MachineStatus {

    /** Returns how many bytes of memory the machine has. */
    long totalMemory();

    /** Returns how many bytes new processes can use without swapping. */
    long freeMemory();

    /** Returns how many threads of all processes run, or wait for a processor or a disk. */
    long load();

    /** Reads the status from {@code /proc}. Where that lacks a value, the machine counts as idle. */
    static MachineStatus ofLinux() {
        return new MachineStatus() {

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
                Path statistics = Path.of("/proc/stat");
                return value(statistics, "procs_running ") - 1 + value(statistics, "procs_blocked "); // without this thread
            }

            private static long memory(String name) {
                long kib = value(Path.of("/proc/meminfo"), name);
                return kib < 0 ? Long.MAX_VALUE : kib * KIB;
            }

            private static long value(Path file, String name) {
                try {
                    return Files.readAllLines(file).stream()
                            .filter(line -> line.startsWith(name))
                            .mapToLong(line -> Long.parseLong(line.substring(name.length()).replace("kB", "").strip()))
                            .findFirst()
                            .orElse(-1);
                } catch (IOException e) {
                    return -1;
                }
            }
        };
    }
}
