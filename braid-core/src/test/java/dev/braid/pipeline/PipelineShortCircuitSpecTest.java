package dev.braid.pipeline;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.pipeline.PipelineProbe.Place;
import dev.braid.support.Blocking;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * When a sink needs no more elements, all upstream tasks finish before the sink returns (P1), and the read-ahead stays within its bound.
 */
class PipelineShortCircuitSpecTest {

    private static final int ENDLESS = Integer.MAX_VALUE;
    private static final int NEEDED = 21;

    /** The ways to stop a pipeline after its first {@link #NEEDED} elements. */
    enum EarlyEnd {
        TAKE,
        TAKE_TO_LIST,
        TAKE_WHILE,
        FIRST,
        ANY,
        ALL,
        ZIPPED;

        /** Runs a pipeline whose elements are 0, 1, 2 … in any order. */
        void run(Pipeline<Integer> pipeline) throws Exception {
            switch (this) {
                case TAKE -> assertThat(pipeline.take(NEEDED).count()).isEqualTo(NEEDED);
                case TAKE_TO_LIST -> assertThat(pipeline.take(NEEDED).toList()).hasSize(NEEDED);
                case TAKE_WHILE -> pipeline.takeWhile(number -> number != NEEDED - 1).count();
                case FIRST -> assertThat(pipeline.drop(NEEDED - 1).first()).isPresent();
                case ANY -> assertThat(pipeline.any(number -> number == NEEDED - 1)).isTrue();
                case ALL -> assertThat(pipeline.all(number -> number != NEEDED - 1)).isFalse();
                case ZIPPED -> assertThat(pipeline.zip(Pipeline.range(0, NEEDED), Long::sum).count()).isEqualTo(NEEDED);
            }
        }

        /** Returns the number of extra elements that the pipeline must read before it knows that it can stop. */
        int extraRequests() {
            return this == ZIPPED ? 1 : 0;
        }
    }

    static Stream<Arguments> all() {
        return combined(_ -> true, _ -> true);
    }

    static Stream<Arguments> ordered() {
        return combined(Boundary::isOrdered, _ -> true);
    }

    static Stream<Arguments> exact() {
        return combined(PipelineShortCircuitSpecTest::isExact, end -> end.extraRequests() == 0);
    }

    static Stream<Arguments> exactReadingAhead() {
        return combined(boundary -> isExact(boundary) && boundary.readsAhead(), end -> end.extraRequests() == 0);
    }

    static Stream<Arguments> exactOnDemand() {
        return combined(boundary -> isExact(boundary) && !boundary.readsAhead(), end -> end.extraRequests() == 0);
    }

    static Stream<Arguments> closing() {
        // GENERATE is excluded. An early stop interrupts the generator, and any exception that the generator then throws is ignored,
        // including a failure to close.
        return combined(boundary -> boundary != Boundary.GENERATE, _ -> true);
    }

    /** Returns whether the stage forwards the last needed element without having to read a later element. */
    private static boolean isExact(Boundary boundary) {
        return boundary.isOrdered() && boundary != Boundary.BATCH_BY_WEIGHT;
    }

    private static Stream<Arguments> combined(Predicate<Boundary> which, Predicate<EarlyEnd> how) {
        return Stream.of(Boundary.values())
                .filter(which)
                .flatMap(boundary -> Stream.of(EarlyEnd.values()).filter(how).map(end -> Arguments.of(boundary, end)));
    }

    @ParameterizedTest
    @MethodSource("all")
    void P1_P8_read_ahead_stays_within_its_bound_on_an_early_stop(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();

            end.run(probe.pipeline(boundary, ENDLESS));

            probe.assertEnded();
            int calls = probe.calls();
            // Reordering can delay the last needed element by this many positions.
            int slack = boundary.isOrdered() ? 0 : boundary.readAhead();
            assertThat(probe.requested()).isBetween(NEEDED - slack, NEEDED + end.extraRequests() + boundary.readAhead() + slack);
            Simulation.sleep(100);
            assertThat(probe.calls()).as("no function may be called after the pipeline has stopped").isEqualTo(calls);
        });
    }

    @ParameterizedTest
    @MethodSource("exact")
    void P1_an_early_stop_interrupts_a_blocked_source(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(simulation -> {
            var probe = new PipelineProbe(Place.SOURCE, NEEDED, Blocking::untilCancelled);

            end.run(probe.pipeline(boundary, ENDLESS));

            probe.assertEnded();
            assertThat(simulation.seconds()).isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("exact")
    void P6_an_exception_caused_by_an_early_stop_is_ignored(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(Place.SOURCE, NEEDED, () -> {
                try {
                    untilCancelled();
                } catch (InterruptedException e) {
                    throw new IOException("connection closed", e);
                }
            });

            end.run(probe.pipeline(boundary, ENDLESS));

            probe.assertEnded();
        });
    }

    @ParameterizedTest
    @MethodSource("exactOnDemand")
    void a_failure_after_the_last_needed_element_does_not_change_the_result(Boundary boundary, EarlyEnd end) {
        assertLaterFailureChangesNothing(boundary, end);
    }

    @ParameterizedTest
    @MethodSource("exactReadingAhead")
    void a_failure_while_reading_ahead_past_the_last_needed_element_does_not_change_the_result(
            Boundary boundary, EarlyEnd end) {
        assertLaterFailureChangesNothing(boundary, end);
    }

    private static void assertLaterFailureChangesNothing(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(Place.SOURCE, NEEDED, () -> {
                throw new IllegalStateException("disk on fire");
            });

            end.run(probe.pipeline(boundary, ENDLESS));

            probe.assertEnded();
        });
    }

    @ParameterizedTest
    @MethodSource("ordered")
    void a_failure_to_produce_the_last_needed_element_is_thrown(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(Place.SOURCE, NEEDED - 1, () -> {
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> end.run(probe.pipeline(boundary, ENDLESS)));

            probe.assertEnded();
            assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
        });
    }

    @ParameterizedTest
    @MethodSource("closing")
    void a_failure_to_close_is_thrown_even_if_the_result_is_known(Boundary boundary, EarlyEnd end) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(Place.CLOSE, 0, () -> {
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> end.run(probe.pipeline(boundary, ENDLESS)));

            probe.assertEnded();
            assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
        });
    }
}
