package dev.braid.internal.limit;

/** The share of recent calls to which something happened, as an exponential moving average. Not thread-safe. */
final class MovingShare {

    private static final double WEIGHT = 1 / 64.0;

    private double value;

    void countCall() {
        value *= 1 - WEIGHT;
    }

    /** Records that it happened to a call that was counted earlier. */
    void countHit() {
        value = Math.min(1, value + WEIGHT);
    }

    double value() {
        return value;
    }
}
