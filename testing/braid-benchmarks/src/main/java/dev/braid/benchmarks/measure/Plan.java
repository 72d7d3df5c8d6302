package dev.braid.benchmarks.measure;

/**
 * How often each row is measured.
 *
 * @param processes the number of JVMs, which run one after another
 * @param warmUps the unmeasured rounds in each JVM
 * @param rounds the measured rounds in each JVM
 */
public record Plan(int processes, int warmUps, int rounds) {}
