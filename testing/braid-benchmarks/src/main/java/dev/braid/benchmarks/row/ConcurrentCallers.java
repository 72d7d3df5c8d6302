package dev.braid.benchmarks.row;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import jdk.management.VirtualThreadSchedulerMXBean;

/** Measures small calls from many concurrent threads on an increasing number of cores, to expose contention between independent calls. */
final class ConcurrentCallers {

    private static final int CALLERS_PER_CORE = 4;
    private static final List<Integer> TASKS = List.of(0, 1, 2, 3);
    private static final List<Integer> RESULTS = List.of(1, 2, 3, 4);

    private final int cores;
    private final int callsPerCaller;

    private ConcurrentCallers(int cores, Size size) {
        this.cores = cores;
        this.callsPerCaller = size.of(15_000);
    }

    static Section section(Size size) {
        List<Integer> cores = coreCounts(Runtime.getRuntime().availableProcessors());
        return new Section(
                "Concurrent callers",
                "Four virtual threads per core each make calls with four trivial tasks. The number of cores is the virtual thread"
                        + " scheduler's parallelism. Equal figures at all core counts mean perfect scaling. With a shared parent, each"
                        + " call runs in its own child of one cancellable context, as a server's requests might.",
                cores.stream().map(count -> new ConcurrentCallers(count, size).row()).toList());
    }

    /** Returns the powers of two below {@code all}, followed by {@code all} itself. */
    static List<Integer> coreCounts(int all) {
        return IntStream.concat(IntStream.iterate(1, count -> count < all, count -> 2 * count), IntStream.of(all)).boxed().toList();
    }

    private Row row() {
        String title = "%d callers on %d %s".formatted(CALLERS_PER_CORE * cores, cores, cores == 1 ? "core" : "cores");
        return new Row("callers-" + cores, title, "ns per call on each core", Turns.WITH_GARBAGE, this::candidates);
    }

    private List<Candidate> candidates() {
        FanOut plain = FanOut.limit(TASKS.size());
        FanOut timed = plain.withTimeout(Duration.ofMinutes(10));
        Context parent = Context.detached().withCancel();
        List<Callable<Integer>> callables = TASKS.stream().<Callable<Integer>>map(task -> () -> task + 1).toList();
        return List.of(
                candidate(Braid.NAME, () -> plain.map(TASKS, task -> task + 1)),
                candidate(Braid.NAME + ", timeout", () -> timed.map(TASKS, task -> task + 1)),
                candidate(Braid.NAME + ", shared parent", () -> parent.withCancel().call(() -> plain.map(TASKS, task -> task + 1))),
                candidate("invokeAll, virtual threads", () -> invokeAll(callables)));
    }

    private Candidate candidate(String name, Callable<List<Integer>> call) {
        Callable<Boolean> caller = () -> {
            for (int i = 0; i < callsPerCaller; i++) {
                if (!call.call().equals(RESULTS)) {
                    throw new IllegalStateException(name + ": wrong results");
                }
            }
            return true;
        };
        return new Candidate(name, () -> nanosPerCall(caller));
    }

    private double nanosPerCall(Callable<Boolean> caller) throws Exception {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        scheduler.setParallelism(cores); // no need to restore this, because each row has its own JVM
        long start = System.nanoTime();
        invokeAll(Collections.nCopies(CALLERS_PER_CORE * cores, caller));
        return (double) (System.nanoTime() - start) / CALLERS_PER_CORE / callsPerCaller;
    }

    private static <R> List<R> invokeAll(List<Callable<R>> tasks) throws Exception {
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            List<R> results = new ArrayList<>();
            for (Future<R> future : executor.invokeAll(tasks)) {
                results.add(future.get());
            }
            return results;
        }
    }
}
