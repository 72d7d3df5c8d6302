package dev.braid.benchmarks.pipeline;

/**
 * A pipeline whose input is the whole numbers from 0 on.
 *
 * @param name the name in tables
 * @param flow the pipeline
 */
public record NumberPipeline(String name, Flow flow) {

    /** Passes {@code elements} numbers through the pipeline and returns the sum of the results. */
    @FunctionalInterface
    public interface Flow {
        long sum(int elements) throws Exception;
    }
}
