package dev.braid.benchmarks.row;

import com.sun.management.ThreadMXBean;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.peer.Body;
import dev.braid.benchmarks.peer.Peer;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Measures one or more calls that map a list of numbers. */
record MapMeasurement(List<Integer> tasks, Body body, int calls) {

    MapMeasurement(int tasks, Body body, int calls) {
        this(IntStream.range(0, tasks).boxed().toList(), body, calls);
    }

    MapMeasurement(int tasks, Body body) {
        this(tasks, body, 1);
    }

    /** The function of a trivial task. */
    static Integer trivial(Integer task) {
        return task + 1;
    }

    /** Measures the average time per task. */
    Candidate nanosPerTask(Peer peer) {
        return new Candidate(peer.name(), () -> nanos(peer) / tasks.size());
    }

    /** Measures the total time of all calls. */
    Candidate in(TimeUnit unit, Peer peer) {
        return new Candidate(peer.name(), () -> nanos(peer) / unit.toNanos(1));
    }

    /** Measures the average time per call, minus the duration of the longest task. */
    Candidate microsPerCall(Peer peer, double longestTaskMicros) {
        return new Candidate(peer.name(), () -> nanos(peer) / 1e3 / calls - longestTaskMicros);
    }

    /** Measures the average bytes that a call allocates on all threads. The JVM charges a virtual thread's bytes to its carrier. */
    Candidate bytesPerCall(Peer peer) {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        return new Candidate(peer.name(), () -> {
            long before = threads.getTotalThreadAllocatedBytes();
            nanos(peer);
            return (double) (threads.getTotalThreadAllocatedBytes() - before) / calls;
        });
    }

    /** Returns the total time of all calls. Only the last call's results are checked, outside the timed section. */
    private double nanos(Peer peer) throws Exception {
        List<Integer> results = List.of();
        long start = System.nanoTime();
        for (int call = 0; call < calls; call++) {
            results = peer.map(tasks, body);
        }
        long took = System.nanoTime() - start;
        if (sum(results) != sum(tasks) + tasks.size()) {
            throw new IllegalStateException(peer.name() + ": wrong results: " + results.size() + " for " + tasks.size() + " tasks");
        }
        return took;
    }

    private static long sum(List<Integer> numbers) {
        long sum = 0;
        for (int number : numbers) {
            sum += number;
        }
        return sum;
    }
}
