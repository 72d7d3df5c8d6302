package dev.braid.pipeline.internal.graph;

import java.time.Duration;
import java.util.Objects;

/** Validates the arguments of stages, before anything runs. */
public final class ArgumentChecks {

    private ArgumentChecks() {}

    /** Returns {@code number}, which must be at least 1. */
    public static int atLeastOne(int number, String method, String what) {
        if (number < 1) {
            throw new IllegalArgumentException("Pipeline." + method + "(" + number + "): " + what + " must be at least 1");
        }
        return number;
    }

    /**
     * Checks that {@code time} is positive and converts it to nanoseconds. On overflow, returns {@code Long.MAX_VALUE / 2}, which is about
     * 146 years.
     */
    public static long nanos(Duration time, String method, String what) {
        if (!Objects.requireNonNull(time, what).isPositive()) {
            throw new IllegalArgumentException("Pipeline." + method + "(" + time + "): the duration must be positive");
        }
        try {
            return time.toNanos();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE / 2;
        }
    }
}
