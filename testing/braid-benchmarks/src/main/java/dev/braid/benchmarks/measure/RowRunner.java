package dev.braid.benchmarks.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures a row in rounds, in which the candidates take turns.
 *
 * <p>On a shared machine, the same measurement varies by a factor of two from one minute to the next, and by a fifth between JVMs. JMH runs
 * benchmarks one after another, so its error bars hide that drift, whereas a comparison within a round cancels it out. The uncounted runs of
 * a {@linkplain Turns turn} collect the previous candidate's garbage. JMH is used only for parts that have no peer; on a dedicated machine
 * it could replace this class.
 */
public final class RowRunner {

    private RowRunner() {}

    /** Runs {@code warmUps} rounds for the JIT compiler, then {@code rounds} measured ones, numbered from {@code first} on. */
    public static void run(Row row, int warmUps, int first, int rounds, Consumer<Sample> to) throws Exception {
        List<Candidate> candidates = new ArrayList<>(row.candidates().get());
        int measured = Math.min(rounds, row.turns().maxRounds());
        for (int round = -Math.min(warmUps, row.turns().maxRounds() - measured); round < measured; round++) {
            for (Candidate candidate : candidates) {
                double value = takeTurn(candidate, row.turns());
                if (round >= 0) {
                    to.accept(new Sample(candidate.name(), first + round, value));
                }
            }
            candidates.add(candidates.removeFirst()); // so that each round begins with another candidate
        }
    }

    private static double takeTurn(Candidate candidate, Turns turns) throws Exception {
        for (int run = 0; run < turns.uncounted(); run++) {
            candidate.measure();
        }
        double[] values = new double[turns.counted()];
        for (int run = 0; run < values.length; run++) {
            values[run] = candidate.measure();
        }
        Arrays.sort(values);
        return values[values.length / 2];
    }
}
