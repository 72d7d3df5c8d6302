package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.UserFunctions;
import org.jspecify.annotations.Nullable;

/**
 * The size limit of a batch: a maximum element count or a maximum total weight, whichever is reached first.
 *
 * @param method the name of the stage
 * @param maxWeight the maximum total weight
 * @param maxCount the maximum number of elements, regardless of their weight
 * @param weight returns the weight of an element; null if each weighs 1
 */
public record BatchSize(String method, long maxWeight, int maxCount, @Nullable TaskFunction<Object, Object, Exception> weight) {

    public static final int ANY_COUNT = Integer.MAX_VALUE;

    /** Returns a batch size of {@code count} elements. */
    public static BatchSize ofElements(int count) {
        return new BatchSize("batch", ArgumentChecks.atLeastOne(count, "batch", "the batch size"), ANY_COUNT, null);
    }

    /** Returns a batch size that limits the total weight to {@code maxWeight} and the number of elements to {@code maxCount}. */
    public static BatchSize ofWeight(long maxWeight, int maxCount, TaskFunction<?, Long, ?> weight) {
        if (maxWeight < 1) {
            throw new IllegalArgumentException("Pipeline.batchByWeight(" + maxWeight + ", …): the maximum weight must be at least 1");
        }
        if (maxCount < 1) {
            throw new IllegalArgumentException("Pipeline.batchByWeight(" + maxWeight + ", " + maxCount
                    + ", …): the maximum count must be at least 1; omit it to limit only the weight");
        }
        return new BatchSize("batchByWeight", maxWeight, maxCount, UserFunctions.untyped(weight));
    }

    /** Returns the weight of an element. The weight must not be negative. */
    long weigh(Object element) throws Exception {
        if (weight == null) {
            return 1;
        }
        long weighed = (long) UserFunctions.requireResult(
                weight.apply(element), "batchByWeight: the function returned null for an element; return its weight");
        if (weighed < 0) {
            throw new IllegalArgumentException(
                    "Pipeline.batchByWeight: the weight of an element is " + weighed + "; it must not be negative");
        }
        return weighed;
    }

    String label() {
        return (weight == null ? "batch " : "batch by weight ") + maxWeight + (maxCount == ANY_COUNT ? "" : " or count " + maxCount);
    }
}
