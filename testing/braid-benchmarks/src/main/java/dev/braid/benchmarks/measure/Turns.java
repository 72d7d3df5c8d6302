package dev.braid.benchmarks.measure;

/**
 * How often a candidate runs in one turn.
 *
 * @param uncounted runs that are not measured; they collect the previous candidate's garbage
 * @param counted measured runs; their median is the value of the turn
 * @param maxRounds the most rounds in one process, including warmup rounds, which are dropped first
 */
public record Turns(int uncounted, int counted, int maxRounds) {

    /** For work that takes long or leaves little garbage. */
    public static final Turns ONE = new Turns(0, 1);

    /** For work that leaves much garbage. */
    public static final Turns WITH_GARBAGE = new Turns(1, 3);

    /** For work that takes too long to repeat. The row must warm itself up. */
    public static final Turns SINGLE_ROUND = new Turns(0, 1, 1);

    /** Creates turns for any number of rounds. */
    public Turns(int uncounted, int counted) {
        this(uncounted, counted, Integer.MAX_VALUE);
    }
}
