package dev.braid.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Calls a {@link SmallRun} or {@link SmallPipeline} repeatedly, and injects an {@link OutOfMemoryError} at a later allocation each time.
 */
final class AllocationSweep {

    private static final AllocationLoader LOADER = new AllocationLoader();

    /**
     * The number of warmup calls. All classes must be linked and initialized before allocations start to fail, because a class whose
     * initialization fails stays unusable.
     */
    private static final int WARM_UP = 10;

    /**
     * A class that is initialized explicitly, because the warmup may miss it. Braid uses the class only when a task exceeds its time slice.
     * On a busy machine, that can happen at any time.
     */
    private static final String LAZILY_LOADED_CLASS = "dev.braid.internal.host.CarrierTurns";

    /**
     * The sweep stops once this many consecutive calls finish before they reach the failing allocation. One call is not enough, because the
     * number of allocations depends on thread scheduling.
     */
    private static final int MAX_CALLS_WITHOUT_FAILURE = 3;

    private static final long TIMEOUT_SECONDS = 120;

    private final Callable<?> call;
    private final Callable<?> findLeftovers;

    /** The class of the exception that the call throws when no allocation fails; null if the call returns normally. */
    private @Nullable Class<?> expectedFailure;

    AllocationSweep(Enum<?> what) throws ReflectiveOperationException {
        Class.forName(LAZILY_LOADED_CLASS, true, LOADER);
        Class<?> runs = LOADER.loadClass(what.getDeclaringClass().getName());
        var findLeftovers = LOADER.loadClass(SmallRun.class.getName()).getMethod("findLeftovers");
        this.call = (Callable<?>) runs.getMethod("valueOf", String.class).invoke(null, what.name());
        this.findLeftovers = () -> findLeftovers.invoke(null);
    }

    /**
     * Returns a description of the first call that misbehaved, or null if there was none. A call must return the right answer or throw
     * because of the full heap, and must leak nothing.
     *
     * @param step the number of allocations by which the point of failure advances from one call to the next
     * @param times the number of consecutive allocations that fail
     */
    @Nullable String firstFault(int step, int times) throws Exception {
        for (int i = 0; i < WARM_UP; i++) {
            Throwable thrown = callAndCatch();
            if (thrown instanceof Error) {
                return describe("without a full heap", thrown);
            }
            expectedFailure = thrown == null ? null : thrown.getClass();
        }
        int callsWithoutFailure = 0;
        for (int before = 0; callsWithoutFailure < MAX_CALLS_WITHOUT_FAILURE; before += step) {
            Allocations.failAfter(before, times);
            Throwable thrown = callAndCatch();
            Throwable firstFailure = Allocations.stopFailing();
            callsWithoutFailure = firstFailure == null ? callsWithoutFailure + 1 : 0;
            if (thrown != null && thrown.getClass() != expectedFailure && !isCausedByFullHeap(thrown)) {
                return describe("after " + describe("a full heap", firstFailure), thrown);
            }
            String leftovers = awaitNoLeftovers();
            if (!leftovers.isEmpty()) {
                return leftovers + " after " + describe("a full heap", firstFailure);
            }
        }
        return null;
    }

    /** Runs the call on a new thread. Returns the exception that the call throws, or null if the call completes normally. */
    private @Nullable Throwable callAndCatch() throws InterruptedException {
        var result = new FutureTask<>(call::call);
        Thread caller = Thread.ofPlatform().daemon().name("caller").start(result);
        if (caller.join(Duration.ofSeconds(TIMEOUT_SECONDS))) {
            return result.state() == Future.State.FAILED ? result.exceptionNow() : null; // get() would format the message, which allocates
        }
        var stuck = new AssertionError("the call did not return in time");
        stuck.setStackTrace(caller.getStackTrace());
        return stuck;
    }

    /**
     * Waits for all runs, permits and resources to be released, and describes any that remain at the timeout. A run that never started, or
     * whose stream was closed, may still be listed for a moment after the call returns.
     */
    private String awaitNoLeftovers() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        String leftovers = (String) findLeftovers.call();
        while (!leftovers.isEmpty() && System.nanoTime() < end) {
            Thread.onSpinWait();
            leftovers = (String) findLeftovers.call();
        }
        return leftovers;
    }

    private static boolean isCausedByFullHeap(Throwable thrown) {
        Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Throwable> pending = new ArrayList<>(List.of(thrown));
        while (!pending.isEmpty()) {
            Throwable next = pending.removeLast();
            if (next instanceof OutOfMemoryError) {
                return true;
            }
            if (visited.add(next)) {
                pending.addAll(List.of(next.getSuppressed()));
                if (next.getCause() != null) {
                    pending.add(next.getCause());
                }
            }
        }
        return false;
    }

    private static String describe(String what, @Nullable Throwable thrown) {
        if (thrown == null) {
            return what;
        }
        var text = new StringBuilder(what).append(": ").append(thrown);
        for (StackTraceElement frame : thrown.getStackTrace()) {
            text.append("\n    at ").append(frame);
        }
        return thrown.getCause() == null ? text.toString() : text + describe("\n  caused by", thrown.getCause());
    }
}
