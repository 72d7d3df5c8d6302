package dev.braid.verification;

import dev.braid.internal.crew.UnstartedThread;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Options;
import org.jetbrains.lincheck.datastructures.StressOptions;

/**
 * Runs Lincheck. Several threads make random calls. A plain sequential class must then be able to return the same results for some ordering
 * of those calls.
 */
public final class Linearizability {

    private static final int FACTOR = Integer.getInteger("braid.lincheck.factor", 1);

    private Linearizability() {}

    /** Returns how many random scenarios to check: {@code count}, multiplied by {@code -Dbraid.lincheck.factor} for a deeper search. */
    public static int scenarios(int count) {
        return count * FACTOR;
    }

    /** Checks a bounded number of interleavings with the model checker, and then runs a stress test on real threads. */
    public static void check(Class<?> concurrent, Class<?> sequential) {
        checkModel(concurrent, sequential);
        check(new StressOptions().invocationsPerIteration(300), concurrent, sequential);
    }

    /** Checks a bounded number of interleavings with the model checker. */
    public static void checkModel(Class<?> concurrent, Class<?> sequential) {
        check(modelChecking().invocationsPerIteration(200), concurrent, sequential);
    }

    /**
     * Checks a two-thread protocol with the model checker. Compared with {@link #checkModel}, this method runs more scenarios, because a
     * short scenario rarely covers every step of a protocol. This method also tries fewer interleavings per scenario, because there are
     * only two threads.
     */
    public static void checkProtocol(Class<?> concurrent, Class<?> sequential) {
        modelChecking()
                .invocationsPerIteration(100)
                .iterations(scenarios(20))
                .threads(2)
                .actorsPerThread(3)
                .actorsBefore(2)
                .actorsAfter(2)
                .sequentialSpecification(sequential)
                .check(concurrent);
    }

    private static ModelCheckingOptions modelChecking() {
        ModelCheckingOptions options = new ModelCheckingOptions();
        // The model checker waits for every started thread, but an UnstartedThread never runs.
        options.addGuarantee(ManagedStrategyGuaranteeKt.forClasses(UnstartedThread.class.getName()).allMethods().ignore());
        return options;
    }

    private static void check(Options<?, ?> options, Class<?> concurrent, Class<?> sequential) {
        options.iterations(scenarios(4)).threads(3).actorsPerThread(2).actorsBefore(1).actorsAfter(1);
        options.sequentialSpecification(sequential);
        options.check(concurrent);
    }
}
