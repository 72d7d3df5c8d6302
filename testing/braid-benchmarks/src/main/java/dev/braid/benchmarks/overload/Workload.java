package dev.braid.benchmarks.overload;

import dev.braid.test.VirtualTime;
import java.util.function.Consumer;

/**
 * A program that drives a shared limit close to or beyond its capacity.
 *
 * @param setup creates the limits and starts the load
 */
record Workload(String name, Consumer<Trial> setup) {

    Result run(long seed) throws Exception {
        return VirtualTime.withSeed(seed).call(() -> {
            var trial = new Trial(seed);
            setup.accept(trial);
            return trial.finish();
        });
    }
}
