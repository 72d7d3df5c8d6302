package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** If a key's {@code hashCode} or {@code equals} throws at any point, the pipeline terminates and throws that exception. */
class ThrowingKeysTest {

    private static final FanOut POLICY = FanOut.limit(3);
    private static final List<Integer> ELEMENTS = List.of(0, 1, 2, 0, 3, 1, 0, 2);

    /** A key whose methods can throw. All keys have the same hash code, so that {@code equals} is called too. */
    private static final class Key {

        private final int number;
        private final Calls calls;

        private Key(int number, Calls calls) {
            this.number = number;
            this.calls = calls;
        }

        @Override
        public int hashCode() {
            calls.count("hashCode");
            return 42;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            calls.count("equals");
            return other instanceof Key key && key.number == number;
        }

        @Override
        public String toString() {
            throw new IllegalStateException("toString");
        }
    }

    /** Counts the method calls on all keys in a run, and makes one chosen call throw. Calls are numbered from 0. */
    static final class Calls {

        private final AtomicInteger remaining;
        private volatile @Nullable IllegalStateException thrown;

        private Calls(int throwing) {
            remaining = new AtomicInteger(throwing);
        }

        private void count(String method) {
            if (remaining.getAndDecrement() == 0) {
                var failure = new IllegalStateException(method);
                thrown = failure;
                throw failure;
            }
        }

        private Key key(int element) {
            count("key");
            return new Key(element, this);
        }
    }

    static Stream<Arguments> keyed() {
        return Stream.of(
                keyed("groupByEvicting", calls -> in().groupByEvicting(calls::key, 2, (_, group) -> group.map(i -> i))),
                keyed("groupBy", calls -> in().groupBy(calls::key, 9, (_, group) -> group.map(i -> i))),
                keyed("distinct", calls -> in().distinct(calls::key)),
                keyed("parallelPer", calls -> in().parallelPer(calls::key, POLICY, i -> i)),
                keyed("withLimitPer", calls -> in().parallel(POLICY.withLimitPer((Integer i) -> calls.key(i), 1), i -> i)));
    }

    private static Arguments keyed(String how, Function<Calls, Pipeline<Integer>> pipeline) {
        return Arguments.of(how, pipeline);
    }

    private static Pipeline<Integer> in() {
        return Pipeline.from(ELEMENTS);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("keyed")
    void P4_the_sink_rethrows_an_exception_thrown_by_a_key(String how, Function<Calls, Pipeline<Integer>> pipeline) {
        assertThat(failEachCallInTurn(calls -> {
            Throwable thrown = catchThrowable(pipeline.apply(calls)::toList);

            if (thrown != null) {
                assertThat(thrown instanceof FanOutException ? thrown.getCause() : thrown).as(how).isSameAs(calls.thrown);
            }
            return thrown != null;
        })).as("calls on keys that were made to throw").isGreaterThanOrEqualTo(2 * ELEMENTS.size());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("keyed")
    void with_a_handler_downstream_a_throwing_key_fails_only_its_own_element(
            String how, Function<Calls, Pipeline<Integer>> pipeline) {
        assertThat(failEachCallInTurn(calls -> {
            List<Outcome<Integer>> outcomes = pipeline.apply(calls).outcomes().toList();

            List<Outcome<Integer>> failed = outcomes.stream().filter(outcome -> outcome instanceof Outcome.Failure).toList();
            assertThat(failed).as(how).hasSizeLessThanOrEqualTo(1);
            if (!how.equals("distinct")) {
                assertThat(outcomes).as(how).hasSameSizeAs(ELEMENTS);
            }
            return !failed.isEmpty();
        })).as("calls on keys that were made to throw").isGreaterThanOrEqualTo(2 * ELEMENTS.size());
    }

    /** A run of a pipeline whose keys throw. */
    @FunctionalInterface
    private interface Round {

        /** Runs the pipeline and returns whether it reported the key's exception. */
        boolean run(Calls calls) throws Exception;
    }

    /**
     * Makes the first call throw, then the second, and so on, until a run finishes without reaching the chosen call. Returns the position,
     * counting from 1, of the last call whose exception was reported.
     */
    private static int failEachCallInTurn(Round round) {
        var observed = new AtomicInteger();
        var last = new AtomicInteger(-1);
        for (int i = 0; last.get() < 0; i++) {
            int throwing = i;
            Simulation.inManySchedules(_ -> {
                Calls calls = new Calls(throwing);
                if (round.run(calls)) {
                    observed.set(throwing + 1);
                }
                if (calls.remaining.get() >= 0) {
                    last.set(throwing);
                }
            });
        }
        return observed.get();
    }
}
