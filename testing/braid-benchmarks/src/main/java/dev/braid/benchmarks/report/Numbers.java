package dev.braid.benchmarks.report;

import java.util.Locale;

/** Formats numbers. */
final class Numbers {

    private Numbers() {}

    /** Returns the value with about three significant digits and no exponent. */
    static String value(double value) {
        double size = Math.abs(value);
        String format = size >= 100 ? "%,.0f" : size >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, value);
    }

    /** Returns the number that {@link #value} prints. */
    static double rounded(double value) {
        return Double.parseDouble(value(value).replace(",", ""));
    }

    static String ratio(double ratio) {
        return !Double.isFinite(ratio) ? "–" : String.format(Locale.ROOT, ratio < 0.1 ? "%.4f" : "%.3f", ratio);
    }
}
