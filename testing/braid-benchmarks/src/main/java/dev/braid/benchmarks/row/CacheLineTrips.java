package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the machine: how long a write on one core takes to reach another core and be answered. */
final class CacheLineTrips {

    static final String NAME = "round trip of a cache line, for reference";

    /** A thread yields after this many spins, in case both threads share a core. */
    private static final int MAX_SPINS = 1_000;

    private CacheLineTrips() {}

    static Candidate candidate(int trips) {
        return new Candidate(NAME, () -> {
            var turn = new AtomicLong();
            long start = System.nanoTime();
            Thread other = Thread.ofPlatform().start(() -> takeTurns(turn, 1, trips));
            takeTurns(turn, 0, trips);
            other.join();
            return (double) (System.nanoTime() - start) / trips;
        });
    }

    private static void takeTurns(AtomicLong turn, long first, int trips) {
        for (long mine = first; mine < 2L * trips; mine += 2) {
            for (int spins = 0; turn.get() != mine; spins++) {
                if (spins < MAX_SPINS) {
                    Thread.onSpinWait();
                } else {
                    Thread.yield();
                }
            }
            turn.set(mine + 1);
        }
    }
}
