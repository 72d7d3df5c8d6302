package dev.braid.memory;

import static dev.braid.memory.SmallRun.NUMBERS;
import static dev.braid.memory.SmallRun.OPEN_RESOURCES;
import static dev.braid.memory.SmallRun.requireEqual;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;

import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Pipelines with few elements. Each pipeline checks its own result. */
public enum SmallPipeline implements Callable<@Nullable Object> {
    ONE_FAILS {
        @Override
        public @Nullable Object call() throws Exception {
            Pipeline.from(NUMBERS)
                    .parallel(FanOut.limit(2), i -> i)
                    .parallelUnordered(FanOut.limit(2), SmallRun::failForOne)
                    .toList();
            throw new AssertionError("the call returned normally although a task should have failed");
        }
    },
    CLOSED_BEFORE_ITS_END {
        @Override
        public @Nullable Object call() {
            try (var results = Pipeline.from(NUMBERS).parallel(FanOut.limit(2), i -> i).buffer(2).stream()) {
                return results.findFirst().orElseThrow();
            }
        }
    },
    MERGE_AND_BROADCAST {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(
                    8,
                    Pipeline.from(NUMBERS)
                            .merge(Pipeline.from(NUMBERS))
                            .broadcast(all -> all.map(i -> i), all -> all.filter(i -> i < 0))
                            .toList()
                            .size());
        }
    },
    PARALLEL {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(
                    NUMBERS, Pipeline.from(NUMBERS).parallel(FanOut.limit(2), i -> i).buffer(2).toList());
        }
    },
    GROUP_BY {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS).groupBy(i -> i % 2, 2, (_, group) -> group));
        }
    },
    BALANCE {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS).balance(2, branch -> branch.map(i -> i)));
        }
    },
    PARTITION {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS).partition(i -> i < 2, Pipeline::merge));
        }
    },
    PARALLEL_REDUCE {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(6, Pipeline.from(NUMBERS).reduce(FanOut.limit(2), Integer::sum).orElseThrow());
        }
    },
    LIMIT_PER_KEY {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS).parallelPer(i -> i % 2, FanOut.limit(2), i -> i));
        }
    },
    ZIP_CONCAT_INTERLEAVE_FLAT_MAP {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS)
                    .zip(Pipeline.from(NUMBERS).concat(Pipeline.empty()), (a, b) -> a)
                    .interleave(Pipeline.empty())
                    .flatMap(Pipeline::of));
        }
    },
    THROTTLE_AND_BATCH {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS)
                    .throttle(4, ofHours(1))
                    .batch(2, ofHours(1))
                    .flatMapAll(batch -> batch));
        }
    },
    MERGE_SORTED_AND_DISTINCT {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS)
                    .mergeSorted(Comparator.naturalOrder(), Pipeline.from(NUMBERS))
                    .distinctWithin(1));
        }
    },
    IDLE_TIMEOUT_AND_BATCH_BY_WEIGHT {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS)
                    .idleTimeout(ofHours(1))
                    .batchByWeight(2, ofHours(1), _ -> 1L)
                    .flatMapAll(batch -> batch));
        }
    },
    FAILURES_THAT_NAME_THEIR_ELEMENT {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(4L, Pipeline.from(NUMBERS).map(SmallRun::failForOne).recover(_ -> 0).count());
        }
    },
    SAMPLE_AND_DEBOUNCE {
        @Override
        public @Nullable Object call() throws Exception {
            return Pipeline.from(NUMBERS).sample(ofMillis(1)).debounce(ofMillis(1)).toList();
        }
    },
    DROP_OLDEST_ON_OVERFLOW {
        @Override
        public @Nullable Object call() throws Exception {
            return Pipeline.from(NUMBERS).buffer(1, Overflow.DROP_OLDEST, _ -> {}).toList();
        }
    },
    CHANNEL {
        @Override
        public @Nullable Object call() throws Exception {
            Channel<Integer> channel = Channel.buffered(1);
            return FanOut.unlimited().<@Nullable Object, Exception>scope(scope -> {
                scope.forkRun(() -> Pipeline.from(NUMBERS).into(channel));
                return requireAllNumbers(Pipeline.from(channel));
            });
        }
    },
    PUBLISHER {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(Pipeline.from(NUMBERS).publisher()));
        }
    },
    GATHERER {
        @Override
        public @Nullable Object call() {
            return requireEqual(
                    NUMBERS,
                    NUMBERS.stream()
                            .gather(Pipeline.<Integer, Integer>gatherer(all -> all.parallel(FanOut.limit(2), i -> i)))
                            .toList());
        }
    },
    OUTCOMES {
        @Override
        public @Nullable Object call() throws Exception {
            return requireEqual(4L, Pipeline.from(NUMBERS).parallel(FanOut.limit(2), SmallRun::failForOne).outcomes().count());
        }
    },
    DISCARDED_RESULTS {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(Pipeline.from(NUMBERS)
                    .parallel(FanOut.limit(2).handlingDiscarded(Integer.class, _ -> {}), i -> i)
                    .<Integer>broadcast(all -> all.distinct(), none -> none.batch(2).drop(2).map(List::getFirst)));
        }
    },
    RESOURCES {
        @Override
        public @Nullable Object call() throws Exception {
            return requireAllNumbers(resource()
                    .merge(resource().concat(resource()))
                    .parallel(FanOut.limit(2), i -> i)
                    .flatMap(i -> Pipeline.of(i).zip(resource(), (a, b) -> a)));
        }

        private Pipeline<Integer> resource() {
            return Pipeline.using(OPEN_RESOURCES::incrementAndGet, _ -> Pipeline.from(NUMBERS), _ -> OPEN_RESOURCES.decrementAndGet());
        }
    };

    /** Checks that the pipeline emits all of {@link SmallRun#NUMBERS}, in any order. */
    private static Object requireAllNumbers(Pipeline<Integer> pipeline) throws InterruptedException {
        return requireEqual(Set.copyOf(NUMBERS), Set.copyOf(pipeline.toList()));
    }
}
