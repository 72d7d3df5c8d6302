package dev.braid.examples.render;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program that handles 100 concurrent requests, and runs health checks meanwhile. A page sleeps in native code, which holds its thread
 * as a computation would. That way, the program can emulate more CPUs than the machine has.
 */
final class BusyServer {

    private static final int REQUESTS = 100;
    private static final int CPUS = Runtime.getRuntime().availableProcessors();
    private static final List<Integer> PAGES = IntStream.range(0, 8).boxed().toList();

    @SuppressWarnings("restricted")
    private static final MethodHandle USLEEP = Linker.nativeLinker().downcallHandle(
            Linker.nativeLinker().defaultLookup().findOrThrow("usleep"), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));

    // The pages' threads update these counters.
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger heldCarriers = new AtomicInteger();

    /** How many pages may finish, in the order in which they started; written by the main thread. */
    private volatile int released;

    public static void main(String[] args) throws Exception {
        holdThread(); // links the native call now, so that no page blocks on that
        IO.println(new BusyServer().staysHealthy() ? "healthy" : "frozen");
    }

    /**
     * Occupies all permits, lets the requests queue up, and then replaces the pages one by one, with a health check after each. Only one
     * page starts at a time, so that no page blocks behind another while classes are loaded.
     */
    private boolean staysHealthy() throws Exception {
        for (int pages = 1; pages <= CPUS; pages++) {
            var _ = request(List.of(0));
            if (!isHealthyWith(pages)) {
                return false;
            }
        }
        List<Future<List<Integer>>> requests = Stream.generate(() -> request(PAGES)).limit(REQUESTS).toList();
        for (int finished = 1; finished <= REQUESTS * PAGES.size(); finished++) {
            released = finished;
            if (!isHealthyWith(CPUS + finished)) {
                return false;
            }
        }
        released = Integer.MAX_VALUE;
        for (Future<List<Integer>> request : requests) {
            if (!request.get().equals(PAGES)) {
                throw new AssertionError(request.get());
            }
        }
        return true;
    }

    private Future<List<Integer>> request(List<Integer> pages) {
        var request = new FutureTask<>(() -> Renderer.renderAll(pages, this::render));
        Thread.startVirtualThread(request);
        return request;
    }

    /** Waits until so many pages have started, and then returns whether a new virtual thread can run. */
    private boolean isHealthyWith(int pages) {
        if (!runsUntil(() -> started.get() >= pages)) {
            return false;
        }
        if (started.get() > pages) {
            throw new AssertionError("more pages than CPUs are being rendered");
        }
        Thread healthCheck = Thread.startVirtualThread(() -> {});
        return runsUntil(() -> !healthCheck.isAlive());
    }

    /** Waits for {@code condition}. Returns false instead if the pages hold all carriers, so that no other virtual thread can run. */
    private boolean runsUntil(BooleanSupplier condition) {
        while (heldCarriers.get() < CPUS) {
            if (condition.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(200_000);
        }
        return false;
    }

    private int render(int page) {
        int carriers = Thread.currentThread().isVirtual() ? 1 : 0;
        heldCarriers.addAndGet(carriers);
        int number = started.incrementAndGet();
        while (number > released) {
            holdThread();
        }
        heldCarriers.addAndGet(-carriers);
        return page;
    }

    private static void holdThread() {
        try {
            USLEEP.invokeExact(2_000);
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
    }
}
