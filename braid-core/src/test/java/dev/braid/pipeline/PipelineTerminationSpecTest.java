package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.pipeline.PipelineProbe.Place;
import dev.braid.support.Blocking;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Once a pipeline has terminated, no task is running and all resources are closed, regardless of its stages and of how it terminated (P1,
 * P2, P4).
 */
class PipelineTerminationSpecTest {

    private static final int AT = 20;
    private static final int MANY = 1_000;

    /** Ways to cancel a pipeline. */
    enum StopCause {
        INTERRUPT,
        PARENT,
        DEADLINE
    }

    static Stream<Arguments> stops() {
        return Stream.of(Boundary.values()).flatMap(boundary -> EnumSet.range(Place.OPEN, Place.SINK).stream()
                .flatMap(place -> Stream.of(StopCause.values()).map(cause -> Arguments.of(boundary, place, cause))));
    }

    static Stream<Arguments> places() {
        return Stream.of(Boundary.values()).flatMap(boundary -> Stream.of(Place.values()).map(place -> Arguments.of(boundary, place)));
    }

    static Stream<Arguments> placesWithEarlierElements() {
        return Stream.of(Boundary.values()).flatMap(boundary ->
                Stream.of(Place.SOURCE, Place.BEFORE, Place.AFTER).map(place -> Arguments.of(boundary, place)));
    }

    @ParameterizedTest
    @MethodSource("stops")
    void P1_P4_a_cancelled_pipeline_stops_all_its_work(Boundary boundary, Place waits, StopCause cause) {
        Simulation.inFewSchedules(simulation -> {
            var probe = new PipelineProbe(waits, AT, Blocking::untilCancelled);
            Thread caller = Thread.currentThread();
            CancellableContext parent = Context.current().withCancel();
            var reason = new IllegalStateException("enough");
            FanOut policy = cause == StopCause.DEADLINE ? FanOut.unlimited().withTimeout(Duration.ofSeconds(10)) : FanOut.unlimited();
            simulation.runConcurrently(() -> {
                Simulation.sleep(10);
                if (cause == StopCause.INTERRUPT) {
                    caller.interrupt();
                } else if (cause == StopCause.PARENT) {
                    parent.cancel(reason);
                }
            });

            Throwable thrown = catchThrowable(
                    () -> parent.run(() -> probe.pipeline(boundary, MANY).under(policy).forEach(probe::sink)));

            probe.assertEnded();
            int calls = probe.calls();
            assertThat(simulation.seconds()).as("the pipeline must stop as soon as it is cancelled").isEqualTo(10);
            switch (cause) {
                case INTERRUPT -> assertThat(thrown).isExactlyInstanceOf(InterruptedException.class);
                case PARENT -> assertThat(thrown).isInstanceOf(CancelledException.class).hasCause(reason);
                case DEADLINE -> assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
            }
            assertThat(Thread.currentThread().isInterrupted()).as("the caller's interrupt status after the call").isFalse();
            Simulation.sleep(100);
            assertThat(probe.calls()).as("no function may be called after the pipeline has stopped").isEqualTo(calls);
        });
    }

    @ParameterizedTest
    @MethodSource("places")
    void P1_P2_a_failure_anywhere_stops_the_pipeline_and_is_thrown(Boundary boundary, Place fails) {
        Simulation.inFewSchedules(simulation -> {
            var failure = new IOException("disk on fire");
            var probe = new PipelineProbe(fails, AT, () -> {
                throw failure;
            });

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, MANY).forEach(probe::sink));

            probe.assertEnded();
            int calls = probe.calls();
            assertThat(thrown).isInstanceOf(FanOutException.class).hasCause(failure);
            Simulation.sleep(100);
            assertThat(probe.calls()).as("no function may be called after the pipeline has stopped").isEqualTo(calls);
        });
    }

    @ParameterizedTest
    @MethodSource("placesWithEarlierElements")
    void elements_before_a_failure_are_processed_in_order(Boundary boundary, Place fails) {
        Simulation.inFewSchedules(_ -> {
            var probe = new PipelineProbe(fails, AT, () -> {
                throw new IllegalStateException("disk on fire");
            });

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, MANY).forEach(probe::sink));

            assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
            List<Integer> before = IntStream.range(0, AT).boxed().toList();
            if (boundary.isOrdered()) {
                assertThat(probe.arrived()).isEqualTo(before);
            } else if (fails != Place.AFTER) {
                assertThat(probe.arrived()).containsExactlyInAnyOrderElementsOf(before);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P1_a_pipeline_that_runs_to_completion_emits_all_elements_and_closes_its_source(Boundary boundary) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();

            probe.pipeline(boundary, MANY).forEach(probe::sink);

            probe.assertEnded();
            List<Integer> all = IntStream.range(0, MANY).boxed().toList();
            if (boundary.isOrdered()) {
                assertThat(probe.arrived()).isEqualTo(all);
            } else {
                assertThat(probe.arrived()).containsExactlyInAnyOrderElementsOf(all);
            }
            assertThat(probe.timesOpened()).isEqualTo(1);
            assertThat(probe.requested()).as("reads of the source: one per element, plus one to find its end").isEqualTo(MANY + 1);
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P1_a_pipeline_can_be_run_by_several_threads_at_once(Boundary boundary) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();
            Pipeline<Integer> pipeline = probe.pipeline(boundary, 50);

            List<Long> counts = FanOut.unlimited().map(List.of(1, 2, 3), _ -> pipeline.count());

            assertThat(counts).containsExactly(50L, 50L, 50L);
            assertThat(probe.timesOpened()).isEqualTo(3);
            probe.assertEnded();
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P3_nothing_is_opened_in_a_cancelled_context(Boundary boundary) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();
            CancellableContext parent = Context.current().withCancel();
            parent.cancel();

            Throwable thrown = catchThrowable(() -> parent.run(() -> probe.pipeline(boundary, MANY).forEach(probe::sink)));

            assertThat(thrown).isInstanceOf(CancelledException.class);
            assertThat(probe.calls()).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P3_nothing_is_opened_if_the_caller_is_already_interrupted(Boundary boundary) {
        Simulation.inFewSchedules(_ -> {
            var probe = PipelineProbe.withoutAction();
            Thread.currentThread().interrupt();

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, MANY).forEach(probe::sink));

            assertThat(thrown).isInstanceOf(InterruptedException.class);
            assertThat(probe.calls()).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void P1_the_pipeline_waits_for_a_function_that_ignores_interrupts(Boundary boundary) {
        Simulation.inFewSchedules(simulation -> {
            var probe = new PipelineProbe(Place.BEFORE, AT, () -> simulation.sleepUninterruptibly(30));

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, MANY)
                    .under(FanOut.unlimited().withTimeout(Duration.ofSeconds(10)))
                    .forEach(probe::sink));

            probe.assertEnded();
            assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(30);
        });
    }
}
