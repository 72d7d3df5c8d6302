package dev.braid.benchmarks.row;

/** Burns CPU for a given time. The number of data-dependent steps per microsecond is calibrated once, during class initialization. */
final class Spin {

    private static final double STEPS_PER_MICRO = stepsPerMicro();

    private Spin() {}

    /** Returns the number of steps that take about {@code micros} on an idle core. */
    static int steps(double micros) {
        return (int) (micros * STEPS_PER_MICRO);
    }

    static Integer spin(Integer task, int steps) {
        long x = task + 1L;
        for (int step = 0; step < steps; step++) {
            x ^= x << 13; // xorshift, https://www.jstatsoft.org/article/view/v008i14
            x ^= x >>> 7;
            x ^= x << 17;
        }
        return x == 0 ? 0 : task + 1; // x is never 0, but the compiler does not know that
    }

    private static double stepsPerMicro() {
        int steps = 1_000_000;
        double best = 0;
        for (int i = 0; i < 50; i++) {
            long start = System.nanoTime();
            spin(i, steps);
            best = Math.max(best, steps * 1e3 / (System.nanoTime() - start));
        }
        return best;
    }
}
