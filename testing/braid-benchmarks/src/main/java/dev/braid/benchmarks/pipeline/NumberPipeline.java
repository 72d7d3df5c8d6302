package dev.braid.benchmarks.pipeline;

/**
 * A pipeline whose input is the consecutive integers starting at 0.
 *
 * @param name the name shown in result tables
 * @param flow the pipeline
 */
public record NumberPipeline(String name, Flow flow) {

    /** Passes {@code elements} numbers through the pipeline and returns the sum of the results. */
    @FunctionalInterface
    public interface Flow {
        long sum(int elements) throws Exception;
    }
}
