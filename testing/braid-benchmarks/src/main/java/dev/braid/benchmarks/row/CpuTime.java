package dev.braid.benchmarks.row;

/** The CPU time of this process, including garbage collection and JIT compilation. On Linux, it advances in steps of 10 ms. */
final class CpuTime {

    private CpuTime() {}

    static long nanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }
}
