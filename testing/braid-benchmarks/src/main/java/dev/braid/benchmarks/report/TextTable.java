package dev.braid.benchmarks.report;

import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.measure.Result;
import dev.braid.benchmarks.peer.Braid;

/** Formats a row's result for a terminal. */
public final class TextTable {

    private TextTable() {}

    /** Formats each candidate's values, with the candidates sorted by median. */
    public static String of(Result result, Plan plan) {
        var text = new StringBuilder();
        text.append("%s: %s, median of %d rounds, %s%n"
                .formatted(result.row().title(), result.row().unit(), result.rounds(), Spread.name(result)));
        for (String candidate : result.candidates()) {
            text.append("  %-30s %10s   %-19s  Braid / this: %s%n"
                    .formatted(
                            candidate,
                            Numbers.value(result.median(candidate)),
                            Spread.of(result, candidate).text(),
                            Ratios.overall(result, plan, Braid.NAME, candidate)));
        }
        for (Baseline baseline : result.row().baselines()) {
            for (String variant : baseline.variants()) {
                text.append("  %s / %s: %s%n".formatted(variant, baseline.name(), Ratios.overall(result, plan, variant, baseline.name())));
            }
        }
        return text.toString();
    }
}
