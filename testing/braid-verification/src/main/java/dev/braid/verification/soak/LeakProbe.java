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

/** Finds what is left when nothing runs: virtual threads, in a thread dump, and the heap after a collection. */
final class LeakProbe {

    /** How long threads may take to end. Spare ones that found no task leave by themselves, which takes a while on a busy machine. */
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(20);

    private static final Pattern VIRTUAL = Pattern.compile("^#\\d+ \".*\" virtual.*", Pattern.MULTILINE);

    private static final int MAX_STACKS = 10;

    private LeakProbe() {}

    /** Waits until no virtual thread is left, or for {@link #EXIT_TIMEOUT}; returns those that are left. */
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

    /** Returns the stacks of some virtual threads. */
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

    /** Returns whether thread dumps show virtual threads; if not, a dump without any proves nothing. */
    static boolean seesVirtualThreads() throws IOException, InterruptedException {
        Thread sleeper = Thread.startVirtualThread(() -> {
            try {
                Thread.sleep(Duration.ofHours(1));
            } catch (InterruptedException e) {
                // the dump is done
            }
        });
        try {
            return !dump().isEmpty();
        } finally {
            sleeper.interrupt();
            sleeper.join();
        }
    }

    /** Returns the next thread's number, and so how many threads have been made. */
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
            Thread.sleep(100); // for cleaners and reference handlers
            min = Math.min(min, ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return min;
    }
}
