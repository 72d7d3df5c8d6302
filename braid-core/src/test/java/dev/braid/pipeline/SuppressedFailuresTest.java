package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** If a second failure occurs after the source has failed, the thrown exception contains both failures. */
class SuppressedFailuresTest {

    /** The stages between the source and the sink. */
    @SuppressWarnings("ImmutableEnumChecker") // these functions have no state
    enum Shape {
        NOTHING(all -> all),
        BATCH(all -> all.batch(10)),
        BATCH_WITH_A_TIME(all -> all.batch(10, ofSeconds(9))),
        BATCH_BY_WEIGHT(all -> all.batchByWeight(10, _ -> 1L)),
        BATCH_BY_WEIGHT_WITH_A_TIME(all -> all.batchByWeight(10, ofSeconds(9), _ -> 1L)),
        IDLE_TIMEOUT(all -> all.idleTimeout(ofSeconds(9))),
        MERGE_SORTED(all -> all.mergeSorted(Comparator.naturalOrder(), Pipeline.of(9))),
        BUFFER(all -> all.buffer(10)),
        PARALLEL(all -> all.parallel(FanOut.limit(2), i -> i)),
        GROUPS(all -> all.groupBy(_ -> 0, 2, (_, group) -> group.batch(10))),
        BROADCAST(all -> all.broadcast(branch -> branch.batch(10))),
        PARTITION(all -> all.partition(_ -> true, (some, others) -> some.merge(others).batch(10))),
        BALANCE(all -> all.balance(1, branch -> branch.batch(10)));

        private final Function<Pipeline<Integer>, Pipeline<?>> stages;

        Shape(Function<Pipeline<Integer>, Pipeline<?>> stages) {
            this.stages = stages;
        }

        Pipeline<?> of(Pipeline<Integer> source) {
            return stages.apply(source);
        }
    }

    private final IOException lost = new IOException("connection lost");

    private Pipeline<Integer> failing(Pipeline<Integer> numbers) {
        return numbers.map(number -> {
            if (number == 5) {
                throw lost;
            }
            return number;
        });
    }

    private static Pipeline<Integer> numbers() {
        return Pipeline.of(1, 2, 3, 4, 5, 6);
    }

    private static List<Throwable> all(Throwable thrown) {
        List<Throwable> found = new ArrayList<>();
        Deque<Throwable> open = new ArrayDeque<>(List.of(thrown));
        for (Throwable next = open.poll(); next != null; next = open.poll()) {
            if (!found.contains(next)) {
                found.add(next);
                open.addAll(Arrays.asList(next.getSuppressed()));
                if (next.getCause() != null) {
                    open.add(next.getCause());
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @EnumSource
    void P2_a_failure_is_thrown_even_if_closing_the_source_fails_too(Shape shape) {
        var broken = new IllegalStateException("already closed");
        Pipeline<Integer> source = Pipeline.using(() -> "connection", _ -> failing(numbers()), _ -> {
            throw broken;
        });

        Throwable thrown = catchThrowable(shape.of(source)::count);

        assertThat(thrown).hasCause(lost);
        assertThat(all(thrown)).contains(broken);
    }

    /** A stage emits its buffered elements before it forwards an upstream failure, and those elements can fail downstream. */
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = {"NOTHING", "BUFFER", "PARALLEL", "IDLE_TIMEOUT", "MERGE_SORTED"})
    void P2_a_failure_while_flushing_earlier_elements_does_not_hide_the_first_failure(Shape shape) {
        var full = new IllegalStateException("disk full");
        Pipeline<?> stored = shape.of(failing(numbers())).map(_ -> {
            throw full;
        });

        assertThat(all(catchThrowable(stored::count))).contains(lost);
    }
}
