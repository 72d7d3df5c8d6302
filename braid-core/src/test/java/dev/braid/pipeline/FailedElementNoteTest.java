package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collector;
import java.util.stream.Gatherer;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** When the function of a sequential stage or sink throws, a suppressed exception (the note) identifies the element that failed. */
class FailedElementNoteTest {

    private static Pipeline<String> letters() {
        return named(Pipeline.of("a", "b", "c"));
    }

    private static <T> Pipeline<T> named(Pipeline<T> source) {
        return source.under(policy -> policy.withTaskNames(element -> element));
    }

    private static boolean rejectB(String letter) {
        if (letter.equals("b")) {
            throw new IllegalStateException("no b");
        }
        return true;
    }

    private static Arguments call(String stage, ThrowingCallable call) {
        return Arguments.of(stage + ": element 1 (b) failed", call);
    }

    @Test
    void the_pipeline_policy_controls_how_elements_are_named() {
        FanOut quiet = FanOut.unlimited().withTaskNames(_ -> null);

        assertThatThrownBy(() -> letters().map(letter -> rejectB(letter)).under(quiet).count())
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).extracting(Throwable::getMessage).contains("map: element 1 failed"));
    }

    static Stream<Arguments> functions() {
        return Stream.of(
                call("map", () -> letters().map(letter -> rejectB(letter)).count()),
                call("filter", () -> letters().filter(letter -> rejectB(letter)).count()),
                call("flatMap", () -> letters().flatMap(letter -> Pipeline.of(rejectB(letter))).count()),
                call("flatMapAll", () -> letters().flatMapAll(letter -> List.of(rejectB(letter))).count()),
                call("takeWhile", () -> letters().takeWhile(letter -> rejectB(letter)).count()),
                call("dropWhile", () -> letters().dropWhile(letter -> rejectB(letter)).count()),
                call("scan", () -> letters().scan(true, (_, letter) -> rejectB(letter)).count()),
                call("distinct", () -> letters().distinct(letter -> rejectB(letter) ? letter : "").count()),
                call("distinctWithin", () -> letters().distinctWithin(9, letter -> rejectB(letter) ? letter : "").count()),
                call("peek", () -> letters().peek(letter -> rejectB(letter)).count()),
                call("batchByWeight", () -> letters().batchByWeight(9, letter -> rejectB(letter) ? 1L : 0L).count()),
                call("zip", () -> letters().zip(Pipeline.of(1, 2, 3), (letter, _) -> rejectB(letter)).count()),
                call("collecting", () -> letters().collecting(collector()).count()),
                call("gather", () -> letters().gather(Gatherer.<String, Boolean>of((_, letter, out) -> out.push(rejectB(letter)))).count()),
                call("partition", () -> letters().partition(letter -> rejectB(letter), Pipeline::merge).count()),
                call("groupBy", () -> letters().groupBy(letter -> rejectB(letter), 9, (_, group) -> group).count()),
                call("forEach", () -> letters().forEach(letter -> rejectB(letter))),
                call("forEachOnCaller", () -> letters().forEachOnCaller(letter -> rejectB(letter))),
                call("collect", () -> letters().collect(collector())),
                call("fold", () -> letters().fold(true, (_, letter) -> rejectB(letter))),
                call("reduce", () -> letters().reduce((all, letter) -> rejectB(letter) ? all : letter)),
                call("any", () -> letters().any(letter -> !rejectB(letter))),
                call("all", () -> letters().all(letter -> rejectB(letter))),
                call("writeTo", () -> letters().writeTo(new ByteArrayOutputStream(), letter -> rejectB(letter) ? new byte[1] : new byte[0])));
    }

    private static Collector<String, ?, Integer> collector() {
        return Collector.of(() -> 0, (_, letter) -> rejectB(letter), (a, _) -> a);
    }

    private static List<String> notes(Throwable thrown) {
        return Arrays.stream(thrown.getSuppressed())
                .filter(suppressed -> suppressed.getStackTrace().length == 0)
                .map(Throwable::getMessage)
                .toList();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("functions")
    void a_failure_identifies_its_element_and_stage(String note, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessage("no b").satisfies(thrown -> assertThat(notes(thrown)).containsExactly(note));
    }

    @Test
    void a_handled_failure_also_identifies_its_element() throws Exception {
        List<List<String>> notes = letters().map(letter -> rejectB(letter))
                .outcomes()
                .filter(outcome -> outcome instanceof Outcome.Failure<?>)
                .map(outcome -> notes(((Outcome.Failure<?>) outcome).exception()))
                .toList();

        assertThat(notes).containsExactly(List.of("map: element 1 (b) failed"));
    }

    @Test
    void the_reported_index_counts_only_the_elements_that_reached_the_stage() {
        Throwable thrown = catchThrowable(() -> named(Pipeline.range(0, 100)).filter(i -> i % 10 == 0).map(i -> 1 / (i - 50)).count());

        assertThat(notes(thrown)).containsExactly("map: element 5 (50) failed");
    }

    @Test
    void the_name_of_an_element_omits_the_user_information_and_query_of_a_URL() {
        assertThat(notes(failureIn(named(Pipeline.of(URI.create("https://me:secret@shop.example/129?token=secret"))))))
                .containsExactly("map: element 0 (https://shop.example/129) failed");
    }

    @Test
    void an_exception_while_describing_the_element_does_not_mask_the_failure() {
        Map.Entry<String, String> broken = new Map.Entry<>() {
            @Override
            public String getKey() {
                throw new IllegalArgumentException("no key");
            }

            @Override
            public String getValue() {
                return "";
            }

            @Override
            public String setValue(String value) {
                return "";
            }
        };

        assertThat(failureIn(Pipeline.of(broken))).hasMessage("disk on fire");
    }

    private static Throwable failureIn(Pipeline<?> source) {
        return catchThrowable(() -> source.map(_ -> {
            throw new IllegalStateException("disk on fire");
        }).count());
    }

    @Test
    void a_rethrown_failure_is_not_annotated_twice() {
        Pipeline<Boolean> failing = letters().map(letter -> rejectB(letter));

        for (Pipeline<?> passingOn : List.of(
                failing.outcomes().map(Outcome::getOrThrow),
                failing.recover(failure -> {
                    throw (Exception) failure;
                }),
                failing.dropFailed(failure -> {
                    throw (Exception) failure;
                }))) {
            assertThat(notes(catchThrowable(passingOn::count))).containsExactly("map: element 1 (b) failed");
        }
    }

    @Test
    void a_reused_exception_is_not_annotated_twice_for_the_same_element() {
        var shared = new IllegalStateException("disk on fire");
        Pipeline<String> failing = letters().peek(_ -> {
            throw shared;
        });

        assertThat(catchThrowable(failing::count)).isSameAs(shared);
        assertThat(catchThrowable(failing::count)).isSameAs(shared);

        assertThat(notes(shared)).as("notes on the exception after the second run").containsExactly("peek: element 0 failed");
    }

    @Test
    void a_failure_in_an_inner_pipeline_identifies_both_the_inner_and_the_outer_element() {
        Throwable thrown = catchThrowable(
                () -> named(Pipeline.of("x", "y")).flatMap(_ -> Pipeline.of("a", "b").map(letter -> rejectB(letter))).count());

        assertThat(notes(thrown)).containsExactly("map: element 1 (b) failed", "flatMap: element 0 (x) failed");
    }

    @Test
    void a_source_failure_is_not_attributed_to_an_element() {
        Throwable thrown = catchThrowable(() -> Pipeline.generate(emitter -> {
            emitter.emit("a");
            throw new IllegalStateException("disk on fire");
        }).map(letter -> letter).batch(2, Duration.ofDays(1)).count());

        assertThat(notes(thrown)).isEmpty();
    }

    @Test
    void the_element_note_is_attached_to_the_original_checked_exception() {
        Throwable thrown = catchThrowable(() -> letters().peek(_ -> {
            throw new IOException("HTTP 500");
        }).count());

        assertThat(notes(Objects.requireNonNull(thrown.getCause()))).containsExactly("peek: element 0 (a) failed");
    }
}
