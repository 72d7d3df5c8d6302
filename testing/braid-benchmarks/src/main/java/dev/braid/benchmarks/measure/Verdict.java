package dev.braid.benchmarks.measure;

import dev.braid.benchmarks.peer.Braid;

/**
 * A target and the corresponding measured value.
 *
 * @param measured the ratio to the peer, or Braid's value; NaN if a candidate was not measured
 */
public record Verdict(Target target, double measured) {

    /** Compares a result with one of its row's targets. */
    static Verdict of(Result result, Target target) {
        double measured =
                switch (target) {
                    case Target.Ratio ratio -> result.ratio(Braid.NAME, ratio.peer());
                    case Target.VariantRatio ratio -> result.ratio(ratio.variant(), ratio.peer());
                    case Target.Value _, Target.Minimum _ -> result.median(target.candidate());
                };
        return new Verdict(target, measured);
    }

    /** Returns whether every candidate that the target refers to was measured. */
    boolean isKnown() {
        return !Double.isNaN(measured);
    }

    /** Returns whether the target was reached. */
    public boolean isMet() {
        return switch (target) {
            case Target.Ratio ratio ->
                ratio.max() == Target.AHEAD ? measured < ratio.max() : measured <= ratio.max();
            case Target.VariantRatio ratio -> measured <= ratio.max();
            case Target.Value value -> measured <= value.max();
            case Target.Minimum minimum -> measured >= minimum.min();
        };
    }
}
