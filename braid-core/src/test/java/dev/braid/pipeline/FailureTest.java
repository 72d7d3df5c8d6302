package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.pipeline.PipelineProbe.Place;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which exception a sink throws when a pipeline fails, and which elements are still processed first. */
class FailureTest {

    /** Kinds of exceptions that a user's function throws. */
    enum FailureKind {
        CHECKED,
        UNCHECKED,
        ERROR,
        CANCELLATION_OF_ITS_OWN,
        INTERRUPT_OF_ITS_OWN;

        Throwable failure() {
            return switch (this) {
                case CHECKED -> new IOException("disk on fire");
                case UNCHECKED -> new IllegalStateException("disk on fire");
                case ERROR -> new StackOverflowError("disk on fire");
                case CANCELLATION_OF_ITS_OWN -> new CancellationException("disk on fire");
                case INTERRUPT_OF_ITS_OWN -> new InterruptedException("disk on fire");
            };
        }

        boolean isThrownUnwrapped() {
            return this != CHECKED && this != INTERRUPT_OF_ITS_OWN;
        }
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <X extends Throwable> RuntimeException raise(Throwable thrown) throws X {
        throw (X) thrown;
    }

    static Stream<Arguments> failures() {
        return Stream.of(Boundary.FUSED, Boundary.PARALLEL, Boundary.BUFFER, Boundary.GENERATE, Boundary.TIMED_BATCH)
                .flatMap(boundary -> Stream.of(Place.values())
                        .flatMap(place -> Stream.of(FailureKind.values()).map(kind -> Arguments.of(boundary, place, kind))));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void P2_P4_unchecked_failures_are_rethrown_and_checked_failures_are_wrapped(Boundary boundary, Place place, FailureKind kind) {
        Simulation.inManySchedules(_ -> {
            Throwable failure = kind.failure();
            var probe = new PipelineProbe(place, 5, () -> {
                throw FailureTest.<RuntimeException>raise(failure);
            });

            Throwable thrown = catchThrowable(() -> probe.pipeline(boundary, 100).forEach(probe::sink));

            if (kind.isThrownUnwrapped()) {
                assertThat(thrown).isSameAs(failure);
            } else {
                assertThat(thrown).isInstanceOf(FanOutException.class);
                Throwable cause = thrown;
                while (cause instanceof FanOutException carrier) {
                    cause = carrier.getCause(); // a generator may already have wrapped the failure once
                }
                assertThat(cause).isSameAs(failure);
            }
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            probe.assertEnded();
        });
    }

    /** Stages that emit lists. */
    enum BatchStage {
        SIZE,
        TIMED,
        WEIGHT,
        TIMED_WEIGHT;

        Pipeline<List<Integer>> of(Pipeline<Integer> elements, int size) {
            return switch (this) {
                case SIZE -> elements.batch(size);
                case TIMED -> elements.batch(size, Duration.ofDays(1));
                case WEIGHT -> elements.batchByWeight(size, _ -> 1L);
                case TIMED_WEIGHT -> elements.batchByWeight(size, Duration.ofDays(1), _ -> 1L);
            };
        }
    }

    static Stream<Arguments> incompleteBatches() {
        return Stream.of(BatchStage.values()).flatMap(stage -> Stream.of(Place.SOURCE, Place.BEFORE, Place.CLOSE)
                .flatMap(place -> IntStream.of(0, 1, 3, 4, 5).mapToObj(count -> Arguments.of(stage, place, count))));
    }

    @ParameterizedTest
    @MethodSource("incompleteBatches")
    void a_partial_batch_is_emitted_before_a_failure_is_thrown(BatchStage stage, Place place, int count) {
        Simulation.inManySchedules(simulation -> {
            var probe = new PipelineProbe(place, count, () -> {
                throw new IllegalStateException("disk on fire");
            });
            List<Integer> flushed = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> stage.of(probe.elements(place == Place.CLOSE ? count : 100)
                    .map(probe.probe(Place.BEFORE, i -> i)), 4)
                    .forEach(flushed::addAll));

            assertThat(thrown).isInstanceOf(IllegalStateException.class);
            assertThat(flushed).isEqualTo(IntStream.range(0, count).boxed().toList());
            assertThat(simulation.seconds()).isZero();
            probe.assertEnded();
        });
    }

    @ParameterizedTest
    @EnumSource(BatchStage.class)
    void consecutive_batch_stages_are_flushed_in_order(BatchStage stage) {
        List<List<List<Integer>>> flushed = new ArrayList<>();
        Pipeline<Integer> failing = Pipeline.of(1, 2, 3, 4).peek(i -> {
            if (i == 4) {
                throw new IllegalStateException("disk on fire");
            }
        });

        assertThatThrownBy(() -> stage.of(failing, 2).batch(4).forEach(flushed::add)).isInstanceOf(IllegalStateException.class);

        assertThat(flushed).containsExactly(List.of(List.of(1, 2), List.of(3)));
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void a_downstream_failure_stops_reads_from_the_source(Boundary boundary) {
        Simulation.inManySchedules(_ -> {
            var probe = new PipelineProbe(Place.SINK, 20, () -> {
                throw new IllegalStateException("disk on fire");
            });

            assertThat(catchThrowable(() -> probe.pipeline(boundary, 100_000).forEach(probe::sink))).isInstanceOf(IllegalStateException.class);

            int slack = boundary.isOrdered() ? 0 : boundary.readAhead();
            assertThat(probe.requested()).isLessThanOrEqualTo(21 + boundary.readAhead() + slack);
        });
    }

    @Test
    void P2_a_suppressed_exception_shows_where_the_sink_was_called() {
        assertThatThrownBy(() -> Pipeline.of(1).forEach(_ -> {
            throw new IllegalStateException("disk on fire");
        })).satisfies(thrown -> assertThat(thrown.getSuppressed())
                .anySatisfy(site -> assertThat(site).hasMessageContaining("Pipeline.forEach was called here")));
    }

    @Test
    void P2_a_reused_exception_accumulates_at_most_16_suppressed_exceptions() {
        var shared = new IllegalStateException("disk on fire");
        for (int i = 0; i < 100; i++) {
            assertThatThrownBy(() -> Pipeline.of(1, 2, 3, 4)
                            .parallel(FanOut.limit(4), _ -> {
                                throw shared;
                            })
                            .buffer(2)
                            .count())
                    .isSameAs(shared);
        }

        assertThat(shared.getSuppressed()).hasSizeLessThanOrEqualTo(16);
    }

    @Test
    void P2_the_outer_pipeline_rethrows_the_failure_of_a_nested_pipeline() {
        var failure = new IllegalStateException("disk on fire");

        assertThatThrownBy(() -> Pipeline.of(1, 2)
                        .parallel(FanOut.limit(2), i -> Pipeline.of(i).map(_ -> {
                            throw failure;
                        }).count())
                        .count())
                .isSameAs(failure);
    }

    @Test
    void P2_the_first_of_several_failures_is_thrown() {
        Simulation.inManySchedules(_ -> {
            Throwable thrown = catchThrowable(() -> Pipeline.of(0, 1, 2)
                    .parallel(FanOut.unlimited(), i -> {
                        Simulation.sleep(3 - i);
                        throw new IllegalStateException("at " + i);
                    })
                    .count());

            assertThat(thrown).hasMessage("at 2");
        });
    }

    /** Runs tasks 0 to 3 in parallel. Task 3 fails after tasks 0 and 2 have finished, while task 1 is still running. */
    private static Pipeline<Integer> failingWhileOneIsMissing() {
        return Pipeline.of(0, 1, 2, 3).parallel(FanOut.limit(4), i -> {
            Simulation.sleep(i == 1 ? 5 : i == 3 ? 2 : 1);
            if (i == 3) {
                throw new IOException("disk on fire");
            }
            return i;
        });
    }

    @Test
    void P2_a_failing_parallel_stage_emits_only_the_results_before_the_first_unfinished_task() {
        Simulation.inManySchedules(_ -> {
            List<Integer> arrived = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> failingWhileOneIsMissing().forEach(arrived::add));

            assertThat(thrown).isInstanceOf(FanOutException.class).cause().hasMessage("disk on fire");
            assertThat(arrived).containsExactly(0);
        });
    }

    @Test
    void P2_outcomes_with_getOrThrow_emits_all_earlier_results_before_throwing_a_failure() {
        Simulation.inManySchedules(_ -> {
            List<Integer> arrived = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> failingWhileOneIsMissing().outcomes().map(Outcome::getOrThrow).forEach(arrived::add));

            assertThat(thrown).isInstanceOf(FanOutException.class).cause().hasMessage("disk on fire");
            assertThat(arrived).containsExactly(0, 1, 2);
        });
    }
}
