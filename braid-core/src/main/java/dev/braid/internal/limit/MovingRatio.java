package dev.braid.internal.limit;

/** An exponential moving average of the fraction of calls that experience some event, such as a missed deadline. Not thread-safe. */
final class MovingRatio {

    private static final double WEIGHT = 1 / 64.0;

    private double value;

    void countCall() {
        value *= 1 - WEIGHT;
    }

    /** Records the event for a call that was already counted with {@link #countCall}. */
    void countHit() {
        value = Math.min(1, value + WEIGHT);
    }

    double value() {
        return value;
    }
}
