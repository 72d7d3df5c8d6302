package dev.braid.pipeline;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.internal.context.Exceptions;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests failed elements: a function throws for one element, and a downstream stage handles the failure. */
class FailedElementsTest {

    private static int rejectTwo(int i) throws IOException {
        if (i == 2) {
            throw new IOException("no two");
        }
        return i;
    }

    private static boolean acceptsNoTwo(int i) throws IOException {
        rejectTwo(i);
        return true;
    }

    /** Orders integers, but throws when it compares 2. */
    private static Comparator<Integer> rejecting() {
        return (a, b) -> {
            try {
                return Integer.compare(rejectTwo(a), rejectTwo(b));
            } catch (IOException e) {
                throw Exceptions.<RuntimeException>sneakyThrow(e);
            }
        };
    }

    private static Pipeline<Integer> oneToThree() {
        return Pipeline.of(1, 2, 3);
    }

    private static Arguments stage(String name, Pipeline<Integer> pipeline) {
        return Arguments.of(name, pipeline);
    }

    static Stream<Arguments> functions() {
        FanOut policy = FanOut.limit(1);
        return Stream.of(
                stage("map", oneToThree().map(i -> rejectTwo(i))),
                stage("filter", oneToThree().filter(i -> acceptsNoTwo(i))),
                stage("flatMap", oneToThree().flatMap(i -> Pipeline.of(rejectTwo(i)))),
                stage("takeWhile", oneToThree().takeWhile(i -> acceptsNoTwo(i))),
                stage("scan", oneToThree().scan(0, (_, i) -> rejectTwo(i))),
                stage("distinct", oneToThree().distinct(i -> rejectTwo(i))),
                stage("distinctWithin", oneToThree().distinctWithin(1, i -> rejectTwo(i))),
                stage("flatMapAll", oneToThree().flatMapAll(i -> List.of(rejectTwo(i)))),
                stage("mergeSorted", Pipeline.of(1, 2).mergeSorted(rejecting(), Pipeline.of(3))),
                stage("peek", oneToThree().peek(i -> rejectTwo(i))),
                stage("zip", oneToThree().zip(Pipeline.range(0, 9), (i, _) -> rejectTwo(i))),
                stage("parallel", oneToThree().parallel(policy, i -> rejectTwo(i))),
                stage("parallel that tolerates", oneToThree().parallel(policy.toleratingAll(), i -> rejectTwo(i))),
                stage("parallelUnordered", oneToThree().parallelUnordered(policy, i -> rejectTwo(i))),
                stage("parallelPer", oneToThree().parallelPer(_ -> "all", policy, i -> rejectTwo(i))),
                stage("batchByWeight", oneToThree()
                        .batchByWeight(1, i -> (long) rejectTwo(i))
                        .flatMap(list -> Pipeline.from(list))),
                stage("batchByWeight with a time", oneToThree()
                        .batchByWeight(1, Duration.ofDays(1), i -> (long) rejectTwo(i))
                        .flatMap(list -> Pipeline.from(list))),
                stage("flatMap, in the inner pipeline", oneToThree().flatMap(i -> Pipeline.of(i).map(j -> rejectTwo(j)))),
                stage("map, in a merged pipeline", Pipeline.<Integer>empty().merge(oneToThree().map(i -> rejectTwo(i)))),
                stage("map, in a concatenated pipeline", Pipeline.<Integer>empty().concat(oneToThree().map(i -> rejectTwo(i)))),
                stage("map, in an interleaved pipeline", Pipeline.<Integer>empty().interleave(oneToThree().map(i -> rejectTwo(i)))),
                stage("map, before a buffer", oneToThree().map(i -> rejectTwo(i)).buffer(1)),
                stage("map, before another", oneToThree().map(i -> rejectTwo(i)).map(i -> i).filter(_ -> true)));
    }

    @Test
    void a_failed_element_does_not_consume_a_rate_limit_token_in_a_later_stage() throws Exception {
        FanOut twice = FanOut.limit(1).withRate(Rate.slidingWindow(2, Duration.ofDays(1))).withTimeout(Duration.ofHours(1));

        List<Integer> left = oneToThree().parallel(FanOut.limit(1), i -> rejectTwo(i)).parallel(twice, i -> i).dropFailed(_ -> {}).toList();

        assertThat(left).containsExactly(1, 3);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void outcomes_emits_a_failed_element_in_input_order_and_continues(String name, Pipeline<Integer> pipeline) throws Exception {
        List<String> outcomes = pipeline.outcomes().map(Outcomes::text).toList();

        assertThat(outcomes).as(name).containsExactly("1 at 1", "no two at 1", "3 at 1");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void recover_replaces_a_failed_element(String name, Pipeline<Integer> pipeline) throws Exception {
        List<Integer> recovered = pipeline.recover(failure -> failure instanceof IOException ? -2 : -1).toList();

        assertThat(recovered).as(name).containsExactly(1, -2, 3);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void dropFailed_drops_a_failed_element_and_reports_its_failure(String name, Pipeline<Integer> pipeline) throws Exception {
        List<String> reported = Collections.synchronizedList(new ArrayList<>());

        List<Integer> rest = pipeline.dropFailed(failure -> reported.add(failure.getMessage())).toList();

        assertThat(rest).as(name).containsExactly(1, 3);
        assertThat(reported).containsExactly("no two");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void dropFailed_reports_the_input_element_of_the_stage_that_failed(String name, Pipeline<Integer> pipeline) throws Exception {
        List<String> reported = Collections.synchronizedList(new ArrayList<>());
        FailureListener listener = (element, failure) -> reported.add(element + ": " + failure.getMessage());

        assertThat(pipeline.dropFailed(listener).toList()).as(name).containsExactly(1, 3);
        assertThat(pipeline.mapError(failure -> failure).map(i -> "" + i).dropFailed(listener).toList()).containsExactly("1", "3");

        assertThat(reported).containsExactly("2: no two", "2: no two");
    }

    @Test
    void dropFailed_passes_the_exception_as_the_element_if_no_element_caused_the_failure() throws Exception {
        List<Object> reported = new ArrayList<>();
        Collector<Integer, ?, Integer> failing = Collector.of(() -> 0, (_, _) -> {}, (a, _) -> a, _ -> {
            throw new IllegalStateException("disk on fire");
        });

        assertThat(oneToThree().collecting(failing).dropFailed((element, _) -> reported.add(element)).count()).isZero();

        assertThat(reported).singleElement().isInstanceOf(IllegalStateException.class);
    }

    @Test
    void dropFailed_accepts_an_overloaded_method_reference_or_several_listeners() throws Exception {
        List<Throwable> failures = new ArrayList<>();
        List<Object> elements = new ArrayList<>();
        Pipeline<Integer> failing = oneToThree().map(i -> rejectTwo(i));

        failing.dropFailed(failures::add).count();
        failing.dropFailed((element, _) -> elements.add(element), (_, failure) -> elements.add(failure.getMessage())).count();

        assertThat(failures).singleElement().isInstanceOf(IOException.class);
        assertThat(elements).containsExactly(2, "no two");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void mapError_replaces_the_failure_of_an_element(String name, Pipeline<Integer> pipeline) throws Exception {
        Pipeline<Integer> mapped = pipeline.mapError(failure -> new IllegalStateException("mapped: " + failure.getMessage(), failure));

        assertThat(mapped.outcomes().map(Outcomes::text).toList())
                .as(name)
                .containsExactly("1 at 1", "mapped: no two at 1", "3 at 1");
        if (!name.equals("parallel that tolerates")) {
            assertThatThrownBy(mapped::count).isInstanceOf(IllegalStateException.class).hasMessage("mapped: no two");
        }
    }

    @Test
    void dropWhile_emits_a_failed_element_and_keeps_dropping_if_its_predicate_throws() throws Exception {
        assertThat(Pipeline.of(0, 2, 0, 1, 0).dropWhile(i -> rejectTwo(i) == 0).outcomes().map(Outcomes::text).toList())
                .containsExactly("no two at 1", "1 at 1", "0 at 1");
    }

    @Test
    void an_element_fails_if_the_key_function_throws() throws Exception {
        List<Outcome<Integer>> outcomes =
                Pipeline.of(2).parallelPer(i -> rejectTwo(i), FanOut.limit(1), i -> i).outcomes().toList();

        assertThat(outcomes).singleElement().isInstanceOfSatisfying(
                Outcome.Failure.class, failure -> assertThat(failure.exception()).isInstanceOf(IOException.class));
    }

    @ParameterizedTest
    @EnumSource(Boundary.class)
    void a_failed_element_passes_through_any_stage_and_keeps_its_position_in_ordered_stages(Boundary boundary) {
        if (boundary == Boundary.GENERATE) {
            return; // a generator runs a separate pipeline, and a failed element would make that pipeline fail
        }
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> elements = Pipeline.from(IntStream.range(0, 100).boxed().toList()).map(i -> {
                if (i % 10 == 0) {
                    throw new IOException("no " + i);
                }
                return i;
            });

            List<String> outcomes = boundary.applyTo(elements).outcomes().map(Outcomes::text).toList();

            List<String> expected =
                    IntStream.range(0, 100).mapToObj(i -> (i % 10 == 0 ? "no " + i : i) + " at 1").toList();
            if (boundary.isOrdered()) {
                assertThat(outcomes).isEqualTo(expected);
            } else {
                assertThat(outcomes).containsExactlyInAnyOrderElementsOf(expected);
            }
        });
    }

    @Test
    void later_functions_are_not_called_for_a_failed_element() throws Exception {
        List<Integer> received = new ArrayList<>();

        oneToThree().map(i -> rejectTwo(i)).peek(received::add).filter(received::add).outcomes().count();

        assertThat(received).containsExactly(1, 1, 3, 3);
    }

    @Test
    void a_failed_element_flushes_the_current_batch_and_is_emitted_after_that_batch() throws Exception {
        assertThat(Pipeline.of(0, 1, 2, 3, 4).map(i -> rejectTwo(i)).batch(3).outcomes().map(Outcomes::text).toList())
                .containsExactly("[0, 1] at 1", "no two at 1", "[3, 4] at 1");
    }

    @Test
    void each_handler_sees_only_the_failures_that_occur_after_the_previous_handler() throws Exception {
        List<String> all = Pipeline.of(1, 2, 3, 4)
                .map(i -> rejectTwo(i))
                .recover(_ -> 20)
                .map(i -> {
                    if (i == 3) {
                        throw new IOException("no three");
                    }
                    return i;
                })
                .outcomes()
                .map(Outcomes::text)
                .toList();

        assertThat(all).containsExactly("1 at 1", "20 at 1", "no three at 1", "4 at 1");
    }

    @Test
    void a_failure_after_a_handler_is_thrown() {
        assertThatThrownBy(() -> oneToThree().recover(_ -> 0).map(i -> rejectTwo(i)).toList())
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void a_failure_in_recover_is_thrown_even_if_another_handler_follows() {
        Pipeline<Integer> failing = oneToThree().map(i -> rejectTwo(i)).recover(failure -> {
            throw new IllegalStateException("worse", failure);
        });

        assertThatThrownBy(failing::toList).isInstanceOf(IllegalStateException.class).hasMessage("worse");
        assertThatThrownBy(failing.outcomes()::toList).hasMessage("worse");
    }

    @Test
    void the_dropFailed_listener_can_fail_the_pipeline_by_throwing() {
        List<Integer> arrived = new ArrayList<>();

        assertThatThrownBy(() -> oneToThree().map(i -> rejectTwo(i)).dropFailed(_ -> {
            throw new IllegalStateException("one is too many");
        }).forEach(arrived::add)).isInstanceOf(IllegalStateException.class).hasMessage("one is too many");

        assertThat(arrived).containsExactly(1);
    }

    @Test
    void an_Error_also_becomes_a_failed_element() throws Exception {
        List<String> outcomes = oneToThree().map(i -> {
            if (i == 2) {
                throw new StackOverflowError("too deep");
            }
            return i;
        }).outcomes().map(Outcomes::text).toList();

        assertThat(outcomes).containsExactly("1 at 1", "too deep at 1", "3 at 1");
    }

    @Test
    void an_InterruptedException_that_Braid_did_not_cause_is_wrapped() throws Exception {
        List<Outcome<Integer>> outcomes = oneToThree().map(i -> {
            if (i == 2) {
                throw new InterruptedException("of its own");
            }
            return i;
        }).outcomes().toList();

        assertThat(outcomes).hasSize(3);
        assertThat(outcomes.get(1)).isInstanceOfSatisfying(Outcome.Failure.class, failure -> assertThat(failure.exception())
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(InterruptedException.class));
    }

    /** Stages that handle failed elements. */
    enum FailureHandler {
        OUTCOMES,
        RECOVER,
        DROP_FAILED;

        Pipeline<?> of(Pipeline<Integer> pipeline) {
            return switch (this) {
                case OUTCOMES -> pipeline.outcomes();
                case RECOVER -> pipeline.recover(_ -> 0);
                case DROP_FAILED -> pipeline.dropFailed(_ -> {});
            };
        }
    }

    @ParameterizedTest
    @EnumSource(FailureHandler.class)
    void a_source_failure_bypasses_handlers_and_fails_the_pipeline(FailureHandler handler) {
        var arrived = new AtomicInteger();
        var failure = new IllegalStateException("disk on fire");
        Pipeline<Integer> failing = Pipeline.generate(emitter -> {
            emitter.emit(1);
            throw failure;
        });

        for (Boundary boundary : List.of(Boundary.FUSED, Boundary.PARALLEL, Boundary.BUFFER)) {
            arrived.set(0);
            assertThatThrownBy(() -> handler.of(boundary.applyTo(failing)).forEach(_ -> arrived.incrementAndGet())).isSameAs(failure);
            assertThat(arrived).hasValue(1);
        }
    }

    @ParameterizedTest
    @EnumSource(FailureHandler.class)
    void a_failure_to_close_bypasses_handlers_and_fails_the_pipeline(FailureHandler handler) {
        var failure = new IllegalStateException("door stuck");
        Pipeline<Integer> failing = Pipeline.using(() -> "it", _ -> Pipeline.of(1), _ -> {
            throw failure;
        });

        assertThatThrownBy(() -> handler.of(failing).count()).isSameAs(failure);
    }

    @ParameterizedTest
    @EnumSource(FailureHandler.class)
    void P4_a_cancelled_function_does_not_produce_a_failed_element(FailureHandler handler) {
        Simulation.inManySchedules(simulation -> {
            Thread caller = Thread.currentThread();
            var arrived = new AtomicInteger();
            simulation.runConcurrently(() -> {
                Simulation.sleep(5);
                caller.interrupt();
            });

            Throwable thrown = catchThrowable(() -> handler.of(oneToThree().parallel(FanOut.limit(2), i -> {
                untilCancelled();
                return i;
            })).forEach(_ -> arrived.incrementAndGet()));

            assertThat(thrown).isInstanceOf(InterruptedException.class);
            assertThat(arrived).hasValue(0);
        });
    }

    @Test
    void mapError_maps_a_source_failure_but_not_a_downstream_failure() {
        Pipeline<Integer> failing = Pipeline.generate(_ -> {
            throw new IOException("disk on fire");
        });

        assertThatThrownBy(() -> failing.mapError(failure -> new IllegalStateException("mapped", failure)).count())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("mapped")
                .hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> Pipeline.of(1).mapError(IllegalStateException::new).map(_ -> rejectTwo(2)).count())
                .as("a downstream failure must not be mapped")
                .isInstanceOf(FanOutException.class);
    }

    @Test
    void mapError_may_return_a_checked_exception() {
        assertThatThrownBy(() -> Pipeline.of(1).map(_ -> Integer.parseInt("one")).mapError(IOException::new).count())
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void outcomes_after_a_parallel_stage_report_the_number_of_attempts() throws Exception {
        var twos = new AtomicInteger();
        FanOut policy = FanOut.limit(2).withRetry(Retry.times(2));

        List<String> outcomes = oneToThree().parallel(policy, i -> {
            if (i == 3 && twos.incrementAndGet() < 3) {
                throw new IOException("not yet");
            }
            return rejectTwo(i);
        }).outcomes().map(Outcomes::text).toList();

        assertThat(outcomes).containsExactly("1 at 1", "no two at 3", "3 at 3");
    }

    @Test
    void outcomes_report_the_attempt_count_of_a_stage_that_is_named_twice() throws Exception {
        assertThat(Pipeline.of(1)
                        .parallel(FanOut.limit(1).withRetry(Retry.times(2).on(IOException.class)), _ -> {
                            throw new IOException("down");
                        })
                        .named("first")
                        .named("second")
                        .outcomes()
                        .toList())
                .singleElement()
                .extracting(Outcome::attempts)
                .isEqualTo(3);
    }

    @Test
    void a_handler_also_receives_tolerated_failures() throws Exception {
        FanOut policy = FanOut.limit(1).tolerating(0);

        List<String> outcomes = Pipeline.of(2, 1, 2, 2).parallel(policy, i -> rejectTwo(i)).outcomes().map(Outcomes::text).toList();

        assertThat(outcomes).containsExactly("no two at 1", "1 at 1", "no two at 1", "no two at 1");
    }

    @Test
    void a_handler_on_a_derived_pipeline_does_not_change_the_original() throws Exception {
        Pipeline<Integer> common = oneToThree().map(i -> rejectTwo(i));

        assertThat(common.recover(_ -> 0).toList()).containsExactly(1, 0, 3);
        assertThatThrownBy(common::toList).isInstanceOf(FanOutException.class);
    }

    @Test
    void zip_emits_a_failed_element_even_if_the_other_pipeline_is_exhausted() throws Exception {
        List<Outcome<Integer>> outcomes = Pipeline.of(1, 2)
                .map(x -> {
                    if (x == 2) {
                        throw new IOException("second");
                    }
                    return x;
                })
                .zip(Pipeline.of(1), Integer::sum)
                .outcomes()
                .toList();

        assertThat(outcomes).hasSize(2);
        assertThat(outcomes.get(1)).isInstanceOf(Outcome.Failure.class);
    }
}
