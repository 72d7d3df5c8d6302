package dev.braid.verification.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Executes random runs from several concurrent callers until the time is up or a guarantee is violated. The test proceeds in phases. No
 * threads may remain after a phase, and the final heap must not be significantly larger than the heap after the first phase.
 *
 * <p>The exit status is 0 if all guarantees held, 1 if any was violated, and 2 if the arguments are invalid.
 */
public final class Soak {

    private static final Duration PHASE = Duration.ofSeconds(10);
    private static final Duration HANG_TIMEOUT = Duration.ofSeconds(60);
    private static final int PLATFORM_CALLERS = 2;
    private static final int VIRTUAL_CALLERS = 4;

    /** The tolerated heap growth in bytes, which allows for JDK caches, code and lazily loaded classes. */
    private static final long HEAP_SLACK = 16 << 20;

    // This logger is disabled because Braid logs observers that throw and tasks that ignore interrupts, and the soak test has many of both.
    // The field keeps the logger from being garbage-collected.
    private static final Logger LOGGER = Logger.getLogger("dev.braid");

    private final Options options;
    private final Findings findings = new Findings();
    private final SharedLimits shared = new SharedLimits(findings);

    private Soak(Options options) {
        this.options = options;
    }

    /** Runs the soak test. Usage: {@value Options#USAGE}. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        LOGGER.setLevel(Level.OFF);
        Options options;
        try {
            options = Options.of(arguments);
        } catch (IllegalArgumentException e) {
            System.err.println("soak: " + e.getMessage());
            System.exit(2);
            return;
        }
        System.exit(new Soak(options).run() ? 0 : 1);
    }

    private boolean run() throws IOException, InterruptedException {
        System.out.printf("soak: for %s, seed %d%n", options.time(), options.seed());
        if (!LeakProbe.seesVirtualThreads()) {
            findings.add("a thread dump shows no virtual threads: run with -Djdk.trackAllThreads=true");
        }
        long firstThread = LeakProbe.nextThreadId();
        long start = System.nanoTime();
        long end = start + options.time().toNanos();
        long heapAtStart = 0;
        int threadsAtStart = 0;
        for (int phase = 0; System.nanoTime() - end < 0 && findings.broken().isEmpty(); phase++) {
            if (!phase(phase, Math.min(end, System.nanoTime() + PHASE.toNanos()))) {
                break;
            }
            long heap = LeakProbe.heap();
            if (phase == 0) {
                heapAtStart = heap;
                threadsAtStart = LeakProbe.platformThreads();
            }
            System.out.printf(
                    "%5d s  %,d runs  %,d tasks  at most %,d at once  %.1f MB live%n",
                    (System.nanoTime() - start) / 1_000_000_000, findings.runs(), findings.tasks(), findings.peak(),
                    heap / 1e6);
        }
        long heapAtEnd = LeakProbe.heap();
        if (heapAtEnd > heapAtStart + HEAP_SLACK) {
            findings.add("the heap grows: %.1f MB at the start, %.1f MB in the end".formatted(heapAtStart / 1e6, heapAtEnd / 1e6));
        }
        long threads = LeakProbe.nextThreadId() - firstThread;
        System.out.printf("soak: %,d threads were made%n", threads);
        // The thread count is normally about a third of this bound. If Braid started threads needlessly, the count would be many times
        // higher.
        if (threads > findings.tasks() + findings.runs()) {
            findings.add("too many threads: %,d for %,d tasks".formatted(threads, findings.tasks()));
        }
        // Allow some slack, because the scheduler adds and removes carrier threads.
        if (LeakProbe.platformThreads() > threadsAtStart + Runtime.getRuntime().availableProcessors() + 4) {
            findings.add("platform threads: " + threadsAtStart + " at the start, " + LeakProbe.platformThreads() + " in the end");
        }
        return report(heapAtStart, heapAtEnd);
    }

    /** Runs all callers concurrently until {@code end}. Returns false if a caller hangs. */
    private boolean phase(int phase, long end) throws IOException, InterruptedException {
        List<Thread> callers = new ArrayList<>();
        Map<Thread, Shape> current = new ConcurrentHashMap<>();
        try (var faults = new DelayedFaults()) {
            for (int i = 0; i < PLATFORM_CALLERS + VIRTUAL_CALLERS; i++) {
                var random = new SplittableRandom(options.seed() + 1_000L * phase + i);
                Thread.Builder builder = i < PLATFORM_CALLERS ? Thread.ofPlatform().daemon() : Thread.ofVirtual();
                callers.add(builder.name("caller-" + i).start(() -> {
                    while (System.nanoTime() - end < 0 && findings.broken().isEmpty()) {
                        long seed = options.shape().orElseGet(random::nextLong);
                        Shape shape = Shape.of(seed);
                        current.put(Thread.currentThread(), shape);
                        CheckedRun.run(shape, findings, shared, faults);
                    }
                }));
            }
            for (Thread caller : callers) {
                long left = Math.max(0, end - System.nanoTime());
                if (!caller.join(Duration.ofNanos(left).plus(HANG_TIMEOUT))) {
                    Shape shape = current.getOrDefault(caller, Shape.of(0));
                    findings.add("P4 " + caller + " does not return; threads:\n" + LeakProbe.virtualStacks(), shape);
                    return false;
                }
            }
        }
        shared.check();
        List<String> left = LeakProbe.virtualThreads();
        if (!left.isEmpty()) {
            findings.add("P1 threads are left: " + left);
        }
        return true;
    }

    private boolean report(long heapAtStart, long heapAtEnd) {
        List<String> broken = findings.broken();
        System.out.printf(
                "soak: %,d runs, %,d tasks, at most %,d at once; live heap %.1f MB after the first phase, %.1f MB in the end%n",
                findings.runs(), findings.tasks(), findings.peak(), heapAtStart / 1e6, heapAtEnd / 1e6);
        System.out.println("soak: runs that threw: " + findings.ends());
        if (broken.isEmpty()) {
            System.out.println("soak: all promises held");
            return true;
        }
        System.out.println("soak: BROKEN, seed " + options.seed());
        broken.forEach(System.out::println);
        return false;
    }
}
