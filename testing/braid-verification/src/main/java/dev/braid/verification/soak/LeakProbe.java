package dev.braid.verification.soak;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.HotSpotDiagnosticMXBean.ThreadDumpFormat;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Detects leaks while the JVM is idle, by looking for virtual threads in a thread dump and by measuring the heap after garbage collection.
 */
final class LeakProbe {

    /**
     * How long to wait for threads to exit. Spare threads that found no task exit on their own, which can take a while on a busy machine.
     */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    private static final Pattern VIRTUAL = Pattern.compile("^#\\d+ \".*\" virtual.*", Pattern.MULTILINE);

    private static final int MAX_STACKS = 10;

    private LeakProbe() {}

    /** Waits up to {@link #EXIT_TIMEOUT} for all virtual threads to exit, and returns any that remain. */
    static List<String> virtualThreads() throws IOException, InterruptedException {
        long until = System.nanoTime() + EXIT_TIMEOUT.toNanos();
        List<String> left = dump();
        while (!left.isEmpty() && System.nanoTime() - until < 0) {
            Thread.sleep(50);
            left = dump();
        }
        return left;
    }

    private static List<String> dump() throws IOException {
        return VIRTUAL.matcher(dumpAll()).results().map(match -> match.group()).toList();
    }

    /** Returns the stack traces of up to {@link #MAX_STACKS} virtual threads. */
    static String virtualStacks() throws IOException {
        return Arrays.stream(dumpAll().split("\n\n"))
                .filter(thread -> VIRTUAL.matcher(thread.strip()).find())
                .limit(MAX_STACKS)
                .collect(Collectors.joining("\n\n"));
    }

    private static String dumpAll() throws IOException {
        Path folder = Files.createTempDirectory("braid-soak");
        Path file = folder.resolve("threads");
        try {
            ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .dumpThreads(file.toString(), ThreadDumpFormat.TEXT_PLAIN);
            return Files.readString(file);
        } finally {
            Files.deleteIfExists(file);
            Files.delete(folder);
        }
    }

    /** Returns whether thread dumps include virtual threads. If they do not, a dump cannot reveal leaked threads. */
    static boolean seesVirtualThreads() throws IOException, InterruptedException {
        Thread sleeper = Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(Duration.ofHours(1));
            } catch (InterruptedException e) {
                // Expected once the thread dump has been taken.
            }
        });
        try {
            return !dump().isEmpty();
        } finally {
            sleeper.interrupt();
            sleeper.join();
        }
    }

    /** Returns the next thread ID, which indicates how many threads have been created. */
    static long nextThreadId() {
        return Thread.ofVirtual().unstarted(() -> {}).threadId();
    }

    static int platformThreads() {
        return ManagementFactory.getThreadMXBean().getThreadCount();
    }

    /** Returns the size of the live heap in bytes. */
    static long heap() throws InterruptedException {
        long min = Long.MAX_VALUE;
        for (int i = 0; i < 3; i++) {
            System.gc();
            Thread.sleep(100); // gives cleaners and reference handlers time to run
            min = Math.min(min, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return min;
    }
}
