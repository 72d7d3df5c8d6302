package dev.braid.benchmarks.measure;

import dev.braid.benchmarks.peer.Braid;
import java.util.Locale;

/** A performance target that Braid should meet in a row. */
public sealed interface Target {

    /** Braid counts as ahead of a peer if the median ratio is below this value. A ratio just under 1 is not enough. */
    double AHEAD = 0.95;

    /** Returns the name of the candidate whose line in the result table shows this target. */
    String candidate();

    /** Braid's value must be at most {@code max} times the peer's value. */
    record Ratio(String peer, double max) implements Target {

        @Override
        public String candidate() {
            return peer;
        }

        @Override
        public String toString() {
            return max < 0.5 ? String.format(Locale.ROOT, "at least %.0f × faster", 1 / max)
                    : max == AHEAD ? "ahead" : String.format(Locale.ROOT, "at most %.2f ×", max);
        }
    }

    /** The value of a variant (Braid with different settings) must be at most {@code max} times the peer's value. */
    record VariantRatio(String variant, String peer, double max) implements Target {

        @Override
        public String candidate() {
            return variant;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "at most %.2f × %s", max, peer);
        }
    }

    /** The candidate's value must be at most {@code max}, in the row's unit. */
    record Value(String candidate, double max) implements Target {

        /** Creates a target for Braid. */
        public Value(double max) {
            this(Braid.NAME, max);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "at most %,.0f", max);
        }
    }

    /** The candidate's value must be at least {@code min}, in a row where higher values are better. */
    record Minimum(String candidate, double min) implements Target {

        /** Creates a target for Braid. */
        public Minimum(double min) {
            this(Braid.NAME, min);
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "at least %,.0f", min);
        }
    }

    /** Returns a target that requires Braid to be at least {@code factor} times faster than the peer. */
    static Target faster(double factor, String peer) {
        return new Ratio(peer, 1 / factor);
    }

    /** Returns a target that requires Braid to be {@linkplain #AHEAD ahead} of the peer. */
    static Target ahead(String peer) {
        return new Ratio(peer, AHEAD);
    }
}
