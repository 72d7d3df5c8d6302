package dev.braid.examples.render;

import dev.braid.FanOut;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.concurrent.Callable;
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
    private static final List<Integer> PAGES = IntStream.range(0, Math.min(CPUS, 16)).boxed().toList();

    @SuppressWarnings("restricted")
    private static final MethodHandle USLEEP = Linker.nativeLinker().downcallHandle(
            Linker.nativeLinker().defaultLookup().findOrThrow("usleep"), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));

    // The pages' threads update these counters.
    private final AtomicInteger started = new AtomicInteger();
    private final AtomicInteger heldCarriers = new AtomicInteger();

    /** How many pages may finish, in the order in which they started; written by the main thread. */
    private volatile int released;

    public static void main(String[] args) throws Exception {
        IO.println(new BusyServer().staysHealthy() ? "healthy" : "frozen");
    }

    /** Lets the pages finish in rounds of one per CPU, and runs a health check before each round finishes. */
    private boolean staysHealthy() throws Exception {
        Callable<List<Integer>> handler = () -> Renderer.renderAll(FanOut.unlimited(), PAGES, this::render);
        List<FutureTask<List<Integer>>> requests = Stream.generate(() -> new FutureTask<>(handler)).limit(REQUESTS).toList();
        requests.forEach(Thread::startVirtualThread);
        for (int round = 1; round <= REQUESTS * PAGES.size() / CPUS; round++) {
            int pages = round * CPUS;
            if (!runsUntil(() -> started.get() >= pages)) {
                return false;
            }
            Thread healthCheck = Thread.startVirtualThread(() -> {});
            if (!runsUntil(() -> !healthCheck.isAlive())) {
                return false;
            }
            if (started.get() > pages) {
                throw new AssertionError("more pages than CPUs are being rendered");
            }
            released = pages;
        }
        released = Integer.MAX_VALUE;
        for (FutureTask<List<Integer>> request : requests) {
            if (!request.get().equals(PAGES)) {
                throw new AssertionError(request.get());
            }
        }
        return true;
    }

    /** Waits for {@code condition}. Returns false instead if the pages hold all carriers, so that no other virtual thread can run. */
    private boolean runsUntil(BooleanSupplier condition) {
        while (heldCarriers.get() < CPUS) {
            if (condition.getAsBoolean()) {
                return true;
            }
            LockSupport.parkNanos(1_000_000);
        }
        return false;
    }

    private int render(int page) {
        int carriers = Thread.currentThread().isVirtual() ? 1 : 0;
        heldCarriers.addAndGet(carriers);
        int number = started.incrementAndGet();
        try {
            while (number > released) {
                USLEEP.invokeExact(2_000);
            }
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
        heldCarriers.addAndGet(-carriers);
        return page;
    }
}
