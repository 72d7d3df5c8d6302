package dev.braid.benchmarks.row;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;

/**
 * Sums the CPU time of this JVM's Java threads, including the carriers of virtual threads. Unlike {@link CpuTime}, this clock excludes
 * garbage collection and JIT compilation, and is precise enough for a nearly idle process. For a thread that has exited, the last reading
 * is used.
 */
final class ThreadCpuClock {

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final Map<Long, Long> nanosByThread = new HashMap<>();

    synchronized double micros() {
        for (long id : threads.getAllThreadIds()) {
            nanosByThread.merge(id, threads.getThreadCpuTime(id), Math::max);
        }
        return nanosByThread.values().stream().mapToLong(Long::longValue).sum() / 1e3;
    }
}
