package dev.braid.pipeline;

import dev.braid.FanOut;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;

/** The kinds of stages that can separate two parts of a pipeline. Each stage is configured to forward every element. */
enum Boundary {
    FUSED,
    PARALLEL,
    PARALLEL_ONE_AT_A_TIME,
    PARALLEL_UNLIMITED,
    PARALLEL_UNORDERED,
    PARALLEL_PER_KEY,
    MERGE,
    MERGED_INTO,
    MERGE_SORTED,
    BUFFER,
    GENERATE,
    BATCH,
    BATCH_BY_WEIGHT,
    TIMED_BATCH,
    TIMED_BATCH_BY_WEIGHT,
    IDLE_TIMEOUT,
    DISTINCT_WITHIN,
    THROTTLE,
    CONCAT,
    INTERLEAVE,
    ZIP,
    FLAT_MAP,
    OUTCOMES;

    private static final Duration ONE_DAY = Duration.ofDays(1);

    /** Returns whether elements leave in the order in which they entered. */
    boolean isOrdered() {
        return this != PARALLEL_UNORDERED && this != PARALLEL_PER_KEY;
    }

    /** Returns whether the upstream stages read ahead in a dedicated task. The tasks of a parallel stage do not count. */
    boolean readsAhead() {
        return switch (this) {
            case MERGE, MERGED_INTO, BUFFER, GENERATE, TIMED_BATCH, TIMED_BATCH_BY_WEIGHT, IDLE_TIMEOUT, THROTTLE -> true;
            default -> false;
        };
    }

    /** Returns the maximum number of elements that this stage may read ahead of downstream demand. */
    int readAhead() {
        return switch (this) {
            case FUSED, CONCAT, INTERLEAVE, ZIP, MERGE_SORTED, FLAT_MAP, OUTCOMES, BATCH, DISTINCT_WITHIN -> 0;
            case BATCH_BY_WEIGHT -> 1; // the stage must weigh the next element to know that a batch is complete
            case PARALLEL, PARALLEL_UNORDERED, PARALLEL_PER_KEY -> 8 + 4;
            case PARALLEL_ONE_AT_A_TIME -> 2 + 1;
            case BUFFER -> 4 + 1;
            case PARALLEL_UNLIMITED, MERGE, MERGED_INTO, GENERATE, TIMED_BATCH, TIMED_BATCH_BY_WEIGHT, IDLE_TIMEOUT, THROTTLE -> 256 + 1;
        };
    }

    Pipeline<Integer> applyTo(Pipeline<Integer> elements) {
        return switch (this) {
            case FUSED -> elements.map(element -> element);
            case PARALLEL -> elements.parallel(FanOut.limit(4), element -> element);
            case PARALLEL_ONE_AT_A_TIME -> elements.parallel(FanOut.limit(1), element -> element);
            case PARALLEL_UNLIMITED -> elements.parallel(FanOut.unlimited(), element -> element);
            case PARALLEL_UNORDERED -> elements.parallelUnordered(FanOut.limit(4), element -> element);
            case PARALLEL_PER_KEY -> elements.parallelPer(element -> element % 3, FanOut.limit(4), element -> element);
            case MERGE -> elements.merge(Pipeline.empty());
            case MERGED_INTO -> Pipeline.<Integer>empty().merge(elements);
            case MERGE_SORTED -> Pipeline.<Integer>empty().mergeSorted(Comparator.naturalOrder(), elements);
            case BUFFER -> elements.buffer(4);
            case GENERATE -> Pipeline.generate(emitter -> elements.forEach(emitter::emit));
            case BATCH -> elements.batch(1).flatMap(list -> Pipeline.from(list));
            case BATCH_BY_WEIGHT -> elements.batchByWeight(1, element -> 2L).flatMap(list -> Pipeline.from(list));
            case TIMED_BATCH -> elements.batch(1, ONE_DAY).flatMap(list -> Pipeline.from(list));
            case TIMED_BATCH_BY_WEIGHT -> elements.batchByWeight(1, ONE_DAY, _ -> 2L).flatMap(list -> Pipeline.from(list));
            case IDLE_TIMEOUT -> elements.idleTimeout(ONE_DAY);
            case DISTINCT_WITHIN -> elements.distinctWithin(2);
            case THROTTLE -> elements.throttle(1_000_000, Duration.ofSeconds(1));
            case CONCAT -> Pipeline.<Integer>empty().concat(elements);
            case INTERLEAVE -> Pipeline.<Integer>empty().interleave(elements);
            case ZIP -> elements.zip(endless(), (element, _) -> element);
            case FLAT_MAP -> elements.flatMap(Pipeline::of);
            case OUTCOMES -> elements.outcomes().map(Outcomes::value);
        };
    }

    private static Pipeline<Integer> endless() {
        return Pipeline.unfold(0, number -> Optional.of(new Unfolded<>(number, number)));
    }
}
