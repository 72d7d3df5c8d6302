package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Makes one call and prints its duration in nanoseconds. No lambda, stream or string concatenation may run before the call, because these
 * features initialize parts of the JDK, and the measurement must include that cost. Each call links exactly one lambda of its own.
 */
final class FirstCallProcess {

    // These are strings rather than an enum because Enum.valueOf uses reflection, which would initialize method handles before the call.
    static final String PLAIN = "plain";
    static final String OPTIONS = "options";
    static final String PIPELINE = "pipeline";
    static final String INVOKE_ALL = "invokeAll";

    private FirstCallProcess() {}

    /** The only argument is the name of the call. */
    public static void main(String[] args) throws Exception {
        List<Integer> tasks = List.of(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
        long start = System.nanoTime();
        List<Integer> results = switch (args[0]) {
            case PLAIN -> FanOut.unlimited().map(tasks, task -> task + 1);
            case OPTIONS -> policyWithOptions().map(tasks, task -> task + 1);
            case PIPELINE -> Pipeline.from(tasks).parallel(FanOut.limit(10), task -> task + 1).toList();
            case INVOKE_ALL -> invokeAll(tasks);
            default -> throw new IllegalArgumentException("unknown call: " + args[0]);
        };
        long took = System.nanoTime() - start;
        if (!results.equals(List.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10))) {
            throw new IllegalStateException(args[0] + ": wrong results: " + results);
        }
        System.out.println(took);
    }

    /** Returns a policy with a deadline, a task timeout and retries. */
    static FanOut policyWithOptions() {
        return FanOut.unlimited().withTimeout(Duration.ofSeconds(30)).withTaskTimeout(Duration.ofSeconds(10)).withRetry(Retry.times(2));
    }

    /** Calls {@code invokeAll} directly. Using the {@code InvokeAll} peer would load three more classes and link a second lambda. */
    private static List<Integer> invokeAll(List<Integer> tasks) throws Exception {
        List<Callable<Integer>> calls = new ArrayList<>();
        for (Integer task : tasks) {
            calls.add(() -> task + 1);
        }
        List<Integer> results = new ArrayList<>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> future : executor.invokeAll(calls)) {
                results.add(future.get());
            }
        }
        return results;
    }
}
