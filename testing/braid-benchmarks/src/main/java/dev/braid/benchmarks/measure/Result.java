package dev.braid.benchmarks.measure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** All samples of a row, and their statistics. */
public record Result(Row row, List<Sample> samples) {

    /** Returns the candidates, ordered by their medians. */
    public List<String> candidates() {
        Map<String, List<Sample>> byCandidate = new LinkedHashMap<>();
        samples.forEach(sample -> byCandidate.computeIfAbsent(sample.candidate(), _ -> new ArrayList<>()).add(sample));
        return byCandidate.keySet().stream().sorted((a, b) -> Double.compare(median(a), median(b))).toList();
    }

    /** Returns the median of a candidate's samples, or NaN if there are no samples. */
    public double median(String candidate) {
        return quantile(valuesOf(candidate), 0.5);
    }

    /** Returns the given quartile of a candidate's samples, from 0 for the minimum to 4 for the maximum. */
    public double quartile(String candidate, int number) {
        return quantile(valuesOf(candidate), number / 4.0);
    }

    /** Returns the number of rounds. */
    public int rounds() {
        return (int) samples.stream().mapToInt(Sample::round).distinct().count();
    }

    /** Splits this result into one for each JVM that measured it. */
    public List<Result> byProcess(Plan plan) {
        return samples.stream().collect(Collectors.groupingBy(sample -> sample.round() / plan.rounds())).values().stream()
                .map(ofProcess -> new Result(row, ofProcess))
                .toList();
    }

    /** Returns the median of the per-round ratios between two candidates' values, or NaN if either candidate was not measured. */
    public double ratio(String one, String other) {
        Map<Integer, Double> others = new HashMap<>();
        for (Sample sample : samples) {
            if (sample.candidate().equals(other)) {
                others.put(sample.round(), sample.value());
            }
        }
        List<Double> ratios = new ArrayList<>();
        for (Sample sample : samples) {
            Double otherValue = others.get(sample.round());
            if (sample.candidate().equals(one) && otherValue != null) {
                ratios.add(sample.value() / otherValue);
            }
        }
        return quantile(ratios.stream().sorted().toList(), 0.5);
    }

    private List<Double> valuesOf(String candidate) {
        return samples.stream()
                .filter(sample -> sample.candidate().equals(candidate))
                .map(Sample::value)
                .sorted()
                .toList();
    }

    /** Returns a quantile, interpolated between the two nearest values. */
    private static double quantile(List<Double> sorted, double q) {
        if (sorted.isEmpty()) {
            return Double.NaN;
        }
        double position = q * (sorted.size() - 1);
        int below = (int) position;
        int above = Math.min(below + 1, sorted.size() - 1);
        return sorted.get(below) + (position - below) * (sorted.get(above) - sorted.get(below));
    }
}
