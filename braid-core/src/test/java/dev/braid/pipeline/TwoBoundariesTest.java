package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.pipeline.PipelineProbe.Place;
import dev.braid.support.Blocking;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The guarantees for a single {@link Boundary} stage also hold for every pair of consecutive stages (P1, P4). */
class TwoBoundariesTest {

    private static final int AT = 20;

    static Stream<Arguments> pairs() {
        return pairs(_ -> true);
    }

    private static Stream<Arguments> pairs(Predicate<Boundary> seconds) {
        return Stream.of(Boundary.values())
                .flatMap(first -> Stream.of(Boundary.values()).filter(seconds).map(second -> Arguments.of(first, second)));
    }

    private static void assertArrived(PipelineProbe probe, Boundary first, Boundary second, int end) {
        List<Integer> all = IntStream.range(0, end).boxed().toList();
        if (first.isOrdered() && second.isOrdered()) {
            assertThat(probe.arrived()).isEqualTo(all);
        } else {
            assertThat(probe.arrived()).containsExactlyInAnyOrderElementsOf(all);
        }
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void P1_all_elements_arrive_and_the_source_is_closed(Boundary first, Boundary second) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();

            second.applyTo(probe.pipeline(first, 60)).forEach(probe::sink);

            probe.assertEnded();
            assertArrived(probe, first, second, 60);
        });
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void P1_P2_a_source_failure_is_thrown_after_the_earlier_elements_are_delivered(Boundary first, Boundary second) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(Place.SOURCE, AT, () -> {
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> second.applyTo(probe.pipeline(first, 60)).forEach(probe::sink));

            probe.assertEnded();
            assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
            assertArrived(probe, first, second, AT);
        });
    }

    static Stream<Arguments> parallelBehind() {
        return pairs(second -> second.name().startsWith("PARALLEL"));
    }

    static Stream<Arguments> othersBehind() {
        return pairs(second -> !second.name().startsWith("PARALLEL"));
    }

    @ParameterizedTest
    @MethodSource("othersBehind")
    void P1_P4_take_stops_an_infinite_source(Boundary first, Boundary second) {
        assertEndsEarly(first, second);
    }

    @ParameterizedTest
    @MethodSource("parallelBehind")
    void P1_P4_P6_take_stops_an_infinite_source_upstream_of_a_parallel_stage(Boundary first, Boundary second) {
        assertEndsEarly(first, second);
    }

    private static void assertEndsEarly(Boundary first, Boundary second) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();

            second.applyTo(probe.pipeline(first, Integer.MAX_VALUE)).take(AT).forEach(probe::sink);

            probe.assertEnded();
            assertThat(probe.arrived()).hasSize(AT);
            assertThat(probe.requested()).isLessThanOrEqualTo(AT + 2 * (first.readAhead() + second.readAhead()));
        });
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void P1_P4_cancellation_interrupts_a_blocked_function_between_the_two_stages(Boundary first, Boundary second) {
        Simulation.inFewSchedules(simulation -> {
            var probe = new PipelineProbe(Place.AFTER, AT, Blocking::untilCancelled);
            var parent = Context.current().withCancel();
            simulation.runConcurrently(() -> {
                Simulation.sleep(10);
                parent.cancel();
            });

            Throwable thrown = catchThrowable(
                    () -> parent.run(() -> second.applyTo(probe.pipeline(first, Integer.MAX_VALUE)).forEach(probe::sink)));

            probe.assertEnded();
            assertThat(thrown).isInstanceOf(CancelledException.class);
            assertThat(simulation.seconds()).isEqualTo(10);
        });
    }
}
