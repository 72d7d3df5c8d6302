package dev.braid.benchmarks.measure;

import java.util.List;

/**
 * A candidate with which variants of Braid are compared, in an extra column of a row's table.
 *
 * @param variants the candidates whose values are divided by the baseline's
 */
public record Baseline(String name, List<String> variants) {}
