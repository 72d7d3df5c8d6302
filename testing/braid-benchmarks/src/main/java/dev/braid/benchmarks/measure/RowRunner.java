package dev.braid.benchmarks.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures a row in rounds, in which the candidates take turns.
 *
 * <p>On a shared machine, the same measurement varies by a factor of two from one minute to the next, and by a fifth between JVMs. JMH runs
 * benchmarks one after another, so its error bars hide that drift, whereas a comparison within a round cancels out the drift. A
 * {@linkplain Turns turn} can start with unmeasured runs, which absorb the cost of collecting the previous candidate's garbage. JMH is used
 * only for components that have no peer to compare with. On a dedicated machine, JMH could replace this class.
 */
public final class RowRunner {

    private RowRunner() {}

    /**
     * Runs {@code warmUps} rounds to warm up the JIT compiler, then {@code rounds} measured rounds, whose numbers start at {@code first}.
     */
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
            candidates.add(candidates.removeFirst()); // rotate, so that each round starts with a different candidate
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
