package dev.braid.examples.graph;

import static java.time.Duration.ofMinutes;

import dev.braid.FanOut;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs each step as soon as its dependencies have succeeded and one of four workers is free.
 *
 * <p>A step uses neither its permit nor its timeout while it waits for its dependencies. The outer policy is unlimited, because waiting
 * steps would occupy its slots. Each step must be listed after its dependencies, which rules out cycles.
 */
public final class Build {

    /** A build step. Its action receives the results of its dependencies, in the order in which they are listed. */
    public record Step(String name, List<String> dependencies, TaskFunction<List<String>, String, IOException> action) {}

    private static final FanOut WORKERS = FanOut.unlimited().withPermits(Permits.of(4)).withTaskTimeout(ofMinutes(5));

    private Build() {}

    /**
     * Returns the results in input order. The first failure cancels the other steps.
     *
     * @throws IllegalArgumentException before any step starts, if a name is used twice or a step is not listed after its dependencies
     */
    public static List<String> run(List<Step> steps) throws IOException, InterruptedException {
        requireTopologicalOrder(steps);
        return FanOut.unlimited().parts(build -> {
            Map<String, Parts.Required<String>> parts = new LinkedHashMap<>();
            for (Step step : steps) {
                var dependencies = step.dependencies().stream().map(parts::get).toList();
                parts.put(step.name(), build.required(step.name(), WORKERS, () -> step.action().apply(resultsOf(dependencies))));
            }
            return resultsOf(parts.values());
        });
    }

    private static void requireTopologicalOrder(List<Step> steps) {
        Set<String> earlier = new HashSet<>();
        for (Step step : steps) {
            for (String dependency : step.dependencies()) {
                if (!earlier.contains(dependency)) {
                    throw new IllegalArgumentException(step.name() + " depends on " + dependency + ", which must be listed before it");
                }
            }
            if (!earlier.add(step.name())) {
                throw new IllegalArgumentException("two steps are named " + step.name() + "; rename one");
            }
        }
    }

    private static List<String> resultsOf(Iterable<Parts.Required<String>> parts) throws InterruptedException {
        List<String> results = new ArrayList<>();
        for (Parts.Required<String> part : parts) {
            results.add(part.get());
        }
        return results;
    }
}
