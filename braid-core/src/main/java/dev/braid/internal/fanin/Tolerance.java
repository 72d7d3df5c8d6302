package dev.braid.internal.fanin;

import java.math.BigDecimal;
import java.util.OptionalLong;

/** How many failures a run tolerates. */
public sealed interface Tolerance {

    /** Tolerates any number of failures. */
    static Tolerance all() {
        return new Count(Long.MAX_VALUE);
    }

    /** Tolerates up to a fixed number of failures. */
    record Count(long failures) implements Tolerance {

        @Override
        public String toString() {
            return failures == Long.MAX_VALUE ? "tolerating all" : "tolerating " + failures;
        }
    }

    /**
     * Tolerates a fraction of all tasks, rounded down. The fraction is a decimal because in binary floating point, 0.29 * 100 would round
     * down to 28.
     */
    record Fraction(BigDecimal part) implements Tolerance {

        @Override
        public String toString() {
            return "tolerating a fraction of " + part.toPlainString();
        }
    }

    /**
     * Returns how many failures are tolerated among the given number of tasks. A fraction tolerates any number of failures as long as the
     * number of tasks is unknown.
     */
    default long failuresOf(OptionalLong tasks) {
        return switch (this) {
            case Count(long failures) -> failures;
            case Fraction(BigDecimal part) -> tasks.isPresent()
                    ? part.multiply(BigDecimal.valueOf(tasks.getAsLong())).longValue()
                    : Long.MAX_VALUE;
        };
    }
}
