package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.CancelledException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.TasksFailedException;
import dev.braid.support.UnprintableException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the accessors for a single outcome and for collections of outcomes. */
class OutcomesTest {

    private final IOException fire = new IOException("disk on fire");
    private final IllegalStateException broken = new IllegalStateException("broken");
    private final CancelledException enough = new CancelledException("enough");

    private Outcome<String> success(String value) {
        return new Outcome.Success<>(value);
    }

    private Outcome<String> failure(Throwable exception) {
        return new Outcome.Failure<>(exception);
    }

    private Outcome<String> cancelled() {
        return new Outcome.Cancelled<>(enough, Optional.empty());
    }

    // One outcome

    @Test
    @SuppressWarnings("NullAway") // one result is null
    void orElseGet_uses_the_fallback_only_for_a_failed_or_cancelled_task() {
        List<Outcome<String>> outcomes = List.of(
                new Outcome.Success<>("page"),
                new Outcome.Success<>(null),
                new Outcome.Failure<>(new IOException("offline")),
                new Outcome.Cancelled<>(new IOException("too late"), Optional.of(new InterruptedException())));

        assertThat(outcomes).map(outcome -> outcome.orElseGet(Throwable::getMessage)).containsExactly("page", null, "offline", "too late");
    }

    @Test
    void getOrThrow_returns_the_value_even_if_it_is_null() {
        assertThat(success("page").getOrThrow()).isEqualTo("page");
        assertThat(new Outcome.Success<@Nullable String>(null).getOrThrow()).isNull();
    }

    @Test
    void getOrThrow_rethrows_unchecked_exceptions_and_wraps_checked_exceptions() {
        var overflow = new StackOverflowError();

        assertThatThrownBy(() -> failure(broken).getOrThrow()).isSameAs(broken);
        assertThatThrownBy(() -> failure(overflow).getOrThrow()).isSameAs(overflow);
        assertThatThrownBy(() -> failure(fire).getOrThrow())
                .isInstanceOf(FanOutException.class)
                .hasMessage("java.io.IOException: disk on fire")
                .cause()
                .isSameAs(fire);
    }

    @Test
    void P6_getOrThrow_of_a_cancelled_task_throws_a_CancelledException_with_the_cause() {
        assertThatThrownBy(() -> cancelled().getOrThrow())
                .isInstanceOf(CancelledException.class)
                .hasMessage("the task was cancelled: dev.braid.CancelledException: enough")
                .cause()
                .isSameAs(enough);
    }

    // Many outcomes

    private final List<Outcome<String>> mixed =
            List.of(success("a"), failure(fire), cancelled(), success("b"), failure(broken));

    private Map<String, Outcome<String>> byCity() {
        Map<String, Outcome<String>> outcomes = new LinkedHashMap<>();
        outcomes.put("Rome", success("sunny"));
        outcomes.put("Atlantis", failure(fire));
        outcomes.put("Oslo", success("rainy"));
        outcomes.put("Lima", cancelled());
        return outcomes;
    }

    @Test
    void P7_successes_and_failures_keep_their_order_and_cancelled_tasks_are_among_the_failures() {
        assertThat(Outcomes.successes(mixed)).containsExactly("a", "b");
        assertThat(Outcomes.failures(mixed)).containsExactly(fire, enough, broken);
        assertThat(Outcomes.failuresByIndex(mixed)).containsExactly(Map.entry(1, fire), Map.entry(2, enough), Map.entry(4, broken));
    }

    @Test
    void P7_the_success_and_failure_maps_preserve_the_keys_and_order_of_the_input() {
        assertThat(Outcomes.successes(byCity())).containsExactly(Map.entry("Rome", "sunny"), Map.entry("Oslo", "rainy"));
        assertThat(Outcomes.failures(byCity())).containsExactly(Map.entry("Atlantis", fire), Map.entry("Lima", enough));
    }

    @Test
    void the_result_map_compares_keys_like_the_input_map() throws InterruptedException {
        Map<String, Integer> tasks = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        tasks.putAll(Map.of("a", 1, "b", 2));

        Map<String, Integer> results = Outcomes.successes(FanOut.limit(2).outcomes(tasks, task -> task));

        assertThat(results.get("B")).isEqualTo(2);
        assertThat(results.get("c")).isNull();
    }

    @Test
    void getOrThrow_returns_all_values_if_no_task_failed() {
        assertThat(Outcomes.getOrThrow(List.of(success("a"), success("b")))).containsExactly("a", "b");
        assertThat(Outcomes.getOrThrow(Map.of("Rome", success("sunny")))).isEqualTo(Map.of("Rome", "sunny"));
        assertThat(Outcomes.getOrThrow(List.<Outcome<String>>of())).isEmpty();
        List<Outcome<@Nullable String>> none = List.of(new Outcome.Success<@Nullable String>(null));
        assertThat(Outcomes.<@Nullable String>getOrThrow(none)).containsExactly((String) null);
    }

    @Test
    void getOrThrow_throws_one_exception_that_lists_the_failed_tasks_and_contains_their_failures() {
        assertThatThrownBy(() -> Outcomes.getOrThrow(mixed))
                .isInstanceOf(TasksFailedException.class)
                .hasMessage("2 of 5 tasks failed: task 1 (java.io.IOException: disk on fire),"
                        + " task 4 (java.lang.IllegalStateException: broken); 1 cancelled")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).containsExactly(fire, broken));
        assertThatThrownBy(() -> Outcomes.getOrThrow(byCity()))
                .isInstanceOf(TasksFailedException.class)
                .hasMessage("1 of 4 tasks failed: task 1 (java.io.IOException: disk on fire); 1 cancelled");
    }

    @Test
    void P2_the_exception_exposes_all_failures_but_describes_only_three_and_suppresses_only_sixteen() {
        List<IOException> exceptions = IntStream.range(0, 100).mapToObj(i -> new IOException("no " + i)).toList();
        List<Outcome<String>> outcomes = exceptions.stream().map(this::failure).toList();

        TasksFailedException thrown = catchThrowableOfType(TasksFailedException.class, () -> Outcomes.getOrThrow(outcomes));

        assertThat(thrown)
                .hasMessage("100 of 100 tasks failed: task 0 (java.io.IOException: no 0), task 1 (java.io.IOException: no 1),"
                        + " task 2 (java.io.IOException: no 2) and 97 more");
        assertThat(thrown.getSuppressed()).containsExactly(exceptions.subList(0, 16).toArray(Throwable[]::new));
        assertThat(thrown.failures()).isEqualTo(exceptions);
    }

    @Test
    void P6_getOrThrow_throws_a_CancelledException_if_no_task_failed_but_some_were_cancelled() {
        assertThatThrownBy(() -> Outcomes.getOrThrow(List.of(success("a"), cancelled(), cancelled())))
                .isInstanceOf(CancelledException.class)
                .hasMessage("2 of 3 tasks were cancelled: dev.braid.CancelledException: enough")
                .cause()
                .isSameAs(enough);
    }

    @Test
    void the_message_truncates_long_text_and_survives_an_unprintable_exception() {
        Map<Object, Outcome<String>> outcomes = new LinkedHashMap<>();
        outcomes.put("x".repeat(10_000), failure(new IOException("first line\nsecond line")));
        outcomes.put(2, failure(new UnprintableException()));

        System.setProperty("braid.element-text", "true");
        try {
            assertThatThrownBy(() -> Outcomes.getOrThrow(outcomes))
                    .hasMessage("2 of 2 tasks failed: task " + "x".repeat(79) + "… (java.io.IOException: first line…),"
                            + " task 2 (dev.braid.support.UnprintableException)");
        } finally {
            System.clearProperty("braid.element-text");
        }
    }

    @Test
    void the_exception_keeps_its_failures_after_serialization() throws Exception {
        TasksFailedException thrown = catchThrowableOfType(TasksFailedException.class, () -> Outcomes.getOrThrow(mixed));
        var bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject(thrown);

        var copy = (TasksFailedException) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThat(copy.failures()).extracting(Throwable::getMessage).containsExactly("disk on fire", "broken");
    }

    @Test
    void each_success_and_failure_is_extracted_exactly_once_from_a_random_mix_of_outcomes() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<Outcome<Integer>> outcomes = new ArrayList<>();
            List<Integer> values = new ArrayList<>();
            List<Throwable> failures = new ArrayList<>();
            List<Throwable> rest = new ArrayList<>();
            for (int i = random.nextInt(40); i > 0; i--) {
                switch (random.nextInt(3)) {
                    case 0 -> {
                        values.add(i);
                        outcomes.add(new Outcome.Success<>(i));
                    }
                    case 1 -> {
                        failures.add(new IOException("no " + i));
                        outcomes.add(new Outcome.Failure<>(failures.getLast()));
                        rest.add(failures.getLast());
                    }
                    default -> {
                        outcomes.add(new Outcome.Cancelled<>(enough, Optional.empty()));
                        rest.add(enough);
                    }
                }
            }

            assertThat(Outcomes.successes(outcomes)).as("seed %d", seed).isEqualTo(values);
            assertThat(Outcomes.failures(outcomes)).as("seed %d", seed).isEqualTo(rest);
            if (!failures.isEmpty()) {
                TasksFailedException thrown = catchThrowableOfType(TasksFailedException.class, () -> Outcomes.getOrThrow(outcomes));
                assertThat(thrown.failures()).as("seed %d", seed).isEqualTo(failures);
            }
        }
    }

    @Test
    @NullUnmarked
    void a_null_argument_is_rejected_with_the_parameter_name() {
        List<Outcome<String>> list = null;
        Map<String, Outcome<String>> map = null;

        for (var call : List.<ThrowingCallable>of(
                () -> Outcomes.successes(list),
                () -> Outcomes.successes(map),
                () -> Outcomes.failures(list),
                () -> Outcomes.failures(map),
                () -> Outcomes.getOrThrow(list),
                () -> Outcomes.getOrThrow(map))) {
            assertThatThrownBy(call).isInstanceOf(NullPointerException.class).hasMessage("outcomes");
        }
    }

    @Test
    @NullUnmarked
    void a_null_outcome_is_not_mistaken_for_a_cancelled_task() {
        List<Outcome<String>> list = new ArrayList<>();
        list.add(null);
        Map<String, Outcome<String>> map = new LinkedHashMap<>();
        map.put("a", null);

        for (var call : List.<ThrowingCallable>of(
                () -> Outcomes.successes(list), () -> Outcomes.successes(map), () -> Outcomes.failures(list), () -> Outcomes.failures(map))) {
            assertThatThrownBy(call).isInstanceOf(NullPointerException.class).hasMessage("an outcome is null");
        }
    }

    // By contrast, in Go's conc library, one failure discards the results of all other tasks.
    @Test
    void one_failure_does_not_discard_the_results_of_the_other_tasks() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();

        List<Outcome<Integer>> outcomes = FanOut.limit(4).outcomes(tasks, task -> {
            if (task == 50) {
                throw new IOException("disk on fire");
            }
            return task;
        });

        for (int i = 0; i < 100; i++) {
            if (i == 50) {
                assertThat(outcomes.get(i)).isInstanceOf(Outcome.Failure.class);
            } else {
                assertThat(outcomes.get(i)).isEqualTo(new Outcome.Success<>(i));
            }
        }
    }
}
