package dev.braid.benchmarks.row;

import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.pipeline.NumberPipeline;

/** Measures pipelines and checks that their results add up to the expected sum. */
record SumMeasurement(int elements, long expected) {

    /** Measures the average time per element. */
    Candidate nanosPerElement(NumberPipeline pipeline) {
        return new Candidate(pipeline.name(), () -> nanos(pipeline) / elements);
    }

    private double nanos(NumberPipeline pipeline) throws Exception {
        long start = System.nanoTime();
        long sum = pipeline.flow().sum(elements);
        long took = System.nanoTime() - start;
        if (sum != expected) {
            throw new IllegalStateException(
                    "%s: the sum of %,d elements is %,d instead of %,d".formatted(pipeline.name(), elements, sum, expected));
        }
        return took;
    }
}
