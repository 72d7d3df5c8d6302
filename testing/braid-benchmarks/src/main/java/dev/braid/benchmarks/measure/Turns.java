package dev.braid.benchmarks.measure;

/**
 * How many times a candidate runs when it takes its turn in a round.
 *
 * @param uncounted the number of unmeasured runs, which absorb the cost of collecting the previous candidate's garbage
 * @param counted the number of measured runs, whose median becomes the sample
 * @param maxRounds the maximum number of rounds per process, including warmup rounds; warmup rounds are dropped first to meet this limit
 */
public record Turns(int uncounted, int counted, int maxRounds) {

    /** One run per turn, for workloads that are slow or produce little garbage. */
    public static final Turns ONE = new Turns(0, 1);

    /** One unmeasured and three measured runs per turn, for workloads that produce a lot of garbage. */
    public static final Turns WITH_GARBAGE = new Turns(1, 3);

    /** A single run, for workloads that are too slow to repeat. The row must do its own warmup. */
    public static final Turns SINGLE_ROUND = new Turns(0, 1, 1);

    /** Creates an instance that does not limit the number of rounds. */
    public Turns(int uncounted, int counted) {
        this(uncounted, counted, Integer.MAX_VALUE);
    }
}
