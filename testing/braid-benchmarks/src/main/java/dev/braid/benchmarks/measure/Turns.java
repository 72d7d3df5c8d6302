package dev.braid.benchmarks.measure;

/**
 * How often a candidate runs in one turn.
 *
 * @param uncounted runs that are not measured; they collect the previous candidate's garbage
 * @param counted measured runs; their median is the value of the turn
 */
public record Turns(int uncounted, int counted) {

    /** For work that takes long or leaves little garbage. */
    public static final Turns ONE = new Turns(0, 1);

    /** For work that leaves much garbage. */
    public static final Turns WITH_GARBAGE = new Turns(1, 3);
}
