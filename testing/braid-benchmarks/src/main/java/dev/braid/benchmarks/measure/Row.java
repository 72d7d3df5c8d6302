package dev.braid.benchmarks.measure;

import java.util.List;
import java.util.function.Supplier;

/**
 * A comparison of candidates that do the same work.
 *
 * @param id the name on the command line
 * @param title describes the work
 * @param unit the unit of the values; lower values are better, unless the section says otherwise
 * @param turns how many times each candidate runs per round
 * @param candidates creates the candidates, in the process that measures them
 * @param baselines the comparisons to show in addition to Braid's ratio to each candidate
 */
public record Row(String id, String title, String unit, Turns turns, Supplier<List<Candidate>> candidates, List<Baseline> baselines) {

    public Row(String id, String title, String unit, Turns turns, Supplier<List<Candidate>> candidates) {
        this(id, title, unit, turns, candidates, List.of());
    }
}
