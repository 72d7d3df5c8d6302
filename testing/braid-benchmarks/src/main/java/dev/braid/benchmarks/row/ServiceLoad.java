package dev.braid.benchmarks.row;

import com.sun.management.ThreadMXBean;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Peer;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A closed-loop load: each caller is a virtual thread that makes one call with five tasks after another. */
record ServiceLoad(int callers, int callsPerCaller) {

    private static final List<Integer> TASKS = List.of(0, 1, 2, 3, 4);
    private static final List<Integer> RESULTS = List.of(1, 2, 3, 4, 5);

    /** The mean CPU time and allocation of a call, and the 99th percentile of latency. */
    record CallCost(double cpuMicros, double bytes, double p99Millis) {}

    /** Runs the load, and checks the results of every call. {@code body} must return its argument plus one. */
    CallCost measure(Peer peer, Body body) throws Exception {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        Callable<long[]> caller = () -> timeCalls(peer, body);
        long cpuBefore = CpuTime.nanos();
        long bytesBefore = threads.getTotalThreadAllocatedBytes();
        List<Future<long[]>> finished;
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            finished = executor.invokeAll(Collections.nCopies(callers, caller));
        }
        double bytes = (double) (threads.getTotalThreadAllocatedBytes() - bytesBefore);
        double cpuMicros = (CpuTime.nanos() - cpuBefore) / 1e3;

        int calls = callers * callsPerCaller;
        long[] latencies = new long[calls];
        for (int i = 0; i < callers; i++) {
            System.arraycopy(finished.get(i).get(), 0, latencies, i * callsPerCaller, callsPerCaller);
        }
        return new CallCost(cpuMicros / calls, bytes / calls, percentile99(latencies) / 1e6);
    }

    private long[] timeCalls(Peer peer, Body body) throws Exception {
        long[] latencies = new long[callsPerCaller];
        for (int call = 0; call < callsPerCaller; call++) {
            long start = System.nanoTime();
            List<Integer> results = peer.map(TASKS, body);
            latencies[call] = System.nanoTime() - start;
            if (!RESULTS.equals(results)) {
                throw new IllegalStateException(peer.name() + ": wrong results: " + results);
            }
        }
        return latencies;
    }

    /** Sorts {@code values}, and returns their 99th percentile by the nearest-rank method. */
    static long percentile99(long[] values) {
        Arrays.sort(values);
        return values[Math.ceilDiv(99 * values.length, 100) - 1];
    }
}
