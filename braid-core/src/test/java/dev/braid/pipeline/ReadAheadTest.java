package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks how many elements have been read from the source but not processed when a pipeline stops early. The expected bounds come from the
 * table of lost elements in the {@linkplain dev.braid.pipeline package documentation}.
 */
class ReadAheadTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Builds a pipeline that passes the source's elements through the stage under test to a function. */
    @FunctionalInterface
    interface Boundary {

        Pipeline<Integer> before(Pipeline<Integer> source, TaskFunction<Integer, Integer, Exception> function);
    }

    private static Arguments boundary(String how, int bound, Boundary boundary) {
        return Arguments.of(how, bound, boundary);
    }

    static Stream<Arguments> boundaries() {
        FanOut policy = FanOut.limit(3).withWindow(7);
        return Stream.of(
                boundary("fused", 0, (in, f) -> in.map(f)),
                boundary("parallel", 3, (in, f) -> in.parallel(policy, f)),
                boundary("parallelUnordered", 3, (in, f) -> in.parallelUnordered(policy, f)),
                boundary("parallelPer", 7 + 3, (in, f) -> in.parallelPer(_ -> 1, policy, f)),
                boundary("balance", 3, (in, f) -> in.balance(3, b -> b.map(f))),
                boundary("buffer", 5 + 2, (in, f) -> in.buffer(5).map(f)),
                boundary("merge", 256 + 2, (in, f) -> in.merge(Pipeline.empty()).map(f)),
                boundary("merge with a buffer", 5 + 2, (in, f) -> in.buffer(5).merge(Pipeline.empty()).map(f)),
                boundary("publisher with a buffer", 2 * 5 + 2, (in, f) -> Pipeline.from(in.publisher()).buffer(5).map(f)),
                boundary("broadcast with a buffer", 5 + 2, (in, f) -> in.<Integer>broadcast(b -> b.buffer(5).map(f))),
                boundary("groupBy with a buffer", 5 + 2, (in, f) -> in.groupBy(_ -> 1, 1, (_, group) -> group.buffer(5).map(f))),
                boundary("broadcast", 256 + 2, (in, f) -> in.<Integer>broadcast(b -> b.map(f))),
                boundary("partition", 256 + 2, (in, f) -> in.partition(_ -> true, (b, none) -> b.map(f).merge(none))),
                boundary("groupBy", 256 + 2, (in, f) -> in.groupBy(_ -> 1, 1, (_, group) -> group.map(f))),
                boundary("batch with a time", 256 + 2, (in, f) -> in.batch(1, SECOND).map(all -> f.apply(all.getFirst()))));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("boundaries")
    void P8_read_ahead_stays_within_the_documented_bound(String how, int bound, Boundary boundary) {
        Simulation.inManySchedules(_ -> {
            var taken = new AtomicInteger();
            var given = new AtomicInteger();

            boundary.before(
                            Pipeline.from(IntStream.range(0, 5_000).peek(_ -> taken.incrementAndGet()).iterator()),
                            i -> {
                                given.incrementAndGet();
                                Simulation.sleep(2);
                                return i;
                            })
                    .take(20)
                    .count();

            assertThat(taken.get() - given.get()).as(how).isBetween(0, bound);
        });
    }

    /** P8 recommends this pattern instead of {@code Stream.flatMap}, whose iterator would read all 100,000 rows first. */
    @Test
    void P8_flatMap_reads_an_inner_stream_on_demand() {
        Simulation.inManySchedules(_ -> {
            var read = new AtomicInteger();

            Pipeline.from(Stream.of("monday.csv", "tuesday.csv"))
                    .flatMap(_ -> Pipeline.from(IntStream.range(0, 100_000).peek(_ -> read.incrementAndGet()).boxed()))
                    .parallel(FanOut.limit(3).withWindow(7), row -> row)
                    .take(5)
                    .count();

            assertThat(read).hasValueBetween(5, 5 + 7);
        });
    }
}
