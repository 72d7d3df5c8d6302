package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid input is rejected before any task runs, with a message that gives the argument's name and value. */
@NullUnmarked
class BadInputTest {

    private static final Duration HUGE = Duration.ofSeconds(Long.MAX_VALUE);

    private final AtomicInteger ran = new AtomicInteger();

    private Integer run(Integer task) {
        ran.incrementAndGet();
        return task;
    }

    @Test
    void a_limit_below_one_is_rejected() {
        assertThatThrownBy(() -> FanOut.limit(0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("FanOut.limit(0): the limit must be at least 1; use FanOut.unlimited() for no limit");
        assertThatThrownBy(() -> FanOut.unlimited().withLimit(-3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("FanOut.withLimit(-3)");
    }

    @Test
    void a_window_below_one_and_a_blank_name_are_rejected() {
        assertThatThrownBy(() -> FanOut.unlimited().withWindow(0)).hasMessageStartingWith("FanOut.withWindow(0)");
        assertThatThrownBy(() -> FanOut.unlimited().withName(" ")).hasMessageStartingWith("FanOut.withName(\" \")");
    }

    static Stream<Function<Duration, Object>> timeouts() {
        return Stream.of(
                FanOut.unlimited()::withTimeout,
                FanOut.unlimited()::withTaskTimeout,
                FanOut.unlimited()::withGrace,
                Context.current()::withTimeout);
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void a_timeout_that_is_not_positive_is_rejected(Function<Duration, Object> timeout) {
        for (Duration wrong : List.of(Duration.ZERO, Duration.ofNanos(-1), HUGE.negated())) {
            assertThatThrownBy(() -> timeout.apply(wrong))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("(" + wrong + ")")
                    .hasMessageEndingWith("must be positive");
        }
    }

    @Test
    void a_huge_timeout_never_expires() throws InterruptedException {
        FanOut policy = FanOut.limit(2)
                .withTimeout(HUGE)
                .withTaskTimeout(HUGE)
                .withGrace(HUGE)
                .withDeadline(Instant.MAX);

        assertThat(policy.map(List.of(1, 2), this::run)).containsExactly(1, 2);
        assertThat(Context.current().withTimeout(HUGE).call(() -> policy.map(List.of(3), this::run)))
                .containsExactly(3);
        assertThat(Context.current().withTimeout(HUGE).remaining()).isPresent();
    }

    @Test
    void a_deadline_in_the_distant_past_fails_the_call_before_any_task_runs() {
        assertThatThrownBy(() -> FanOut.limit(2).withDeadline(Instant.MIN).map(List.of(1), this::run))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void a_null_task_is_rejected_with_its_index_or_key() {
        List<Integer> tasks = Arrays.asList(1, 2, null, 4);
        assertThatThrownBy(() -> FanOut.limit(2).map(tasks, this::run))
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith("tasks[2] is null");
        assertThatThrownBy(() -> FanOut.limit(2).map(Collections.singletonMap("a", (Integer) null), this::run))
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith("the value of entry 0 is null");
        assertThat(ran).as("tasks run before the rejection").hasValue(0);

        assertThatThrownBy(() -> FanOut.limit(1).map(tasks.iterator(), this::run))
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith("task 2 is null");
        assertThatThrownBy(() -> FanOut.limit(1).map(tasks.stream(), this::run))
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith("task 2 is null");
    }

    @Test
    void a_null_argument_is_rejected_with_the_parameter_name() {
        FanOut policy = FanOut.limit(2);
        assertThatThrownBy(() -> policy.map(List.of(1), null)).hasMessage("function");
        assertThatThrownBy(() -> policy.map(Map.of(1, 1), null)).hasMessage("function");
        assertThatThrownBy(() -> policy.outcomes(Map.of(1, 1), null)).hasMessage("function");
        assertThatThrownBy(() -> policy.stream(List.of(1), null)).hasMessage("function");
        assertThatThrownBy(() -> policy.forEach(List.of(1), null)).hasMessage("consumer");
        assertThatThrownBy(() -> policy.collect(List.of(1), this::run, null)).hasMessage("collector");
        assertThatThrownBy(() -> policy.map((Collection<Integer>) null, this::run)).hasMessage("tasks");
        assertThatThrownBy(() -> policy.map((Iterator<Integer>) null, this::run)).hasMessage("tasks");
        assertThatThrownBy(() -> policy.map((Stream<Integer>) null, this::run)).hasMessage("tasks");
        assertThatThrownBy(() -> policy.map((Map<Integer, Integer>) null, this::run)).hasMessage("tasks");
        assertThatThrownBy(() -> policy.withObserver(null)).hasMessage("observer");
        assertThatThrownBy(() -> policy.withDeadline(null)).hasMessage("deadline");
        assertThat(ran).hasValue(0);
    }

    @Test
    void an_impossible_quorum_is_rejected_before_any_task_runs() {
        FanOut policy = FanOut.limit(2);
        assertThatThrownBy(() -> policy.quorum(0, List.of(1), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("quorum(0");
        assertThatThrownBy(() -> policy.quorum(3, List.of(1, 2), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("3 successes are required, but the number of tasks is 2");
        assertThatThrownBy(() -> policy.firstSuccess(List.<Integer>of(), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1 success is required, but the number of tasks is 0");
        assertThat(ran).hasValue(0);
    }

    @Test
    void a_source_with_too_few_tasks_for_the_quorum_fails_the_call() {
        assertThatThrownBy(() -> FanOut.limit(2).firstSuccess(List.<Integer>of().iterator(), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the number of tasks is 0");
        assertThatThrownBy(() -> FanOut.limit(2).quorum(3, List.of(1, 2).stream(), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the number of tasks is 2");
    }

    @Test
    void null_is_a_valid_result() throws InterruptedException {
        FanOut policy = FanOut.limit(2);
        TaskFunction<Integer, Integer, RuntimeException> nothing = task -> null;

        assertThat(policy.map(List.of(1, 2), nothing)).containsExactly(null, null);
        assertThat(policy.map(Map.of("a", 1), nothing)).containsEntry("a", null);
        assertThat(policy.outcomes(List.of(1), nothing)).containsExactly(new Outcome.Success<>(null));
        assertThat(policy.firstSuccess(List.of(1), nothing)).isNull();
        assertThat(policy.quorum(1, List.of(1), nothing)).containsExactly((Integer) null);
        try (Stream<Integer> stream = policy.stream(List.of(1, 2), nothing)) {
            List<Integer> read = new ArrayList<>();
            stream.forEach(read::add);
            assertThat(read).containsExactly(null, null);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 64})
    void one_policy_can_be_used_by_many_threads_at_once(int limit) throws InterruptedException {
        FanOut shared = FanOut.limit(limit).withName("shared");
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();

        List<List<Integer>> all =
                FanOut.unlimited().map(IntStream.range(0, 50).boxed().toList(), caller -> shared.map(tasks, i -> i + caller));

        for (int caller = 0; caller < 50; caller++) {
            int offset = caller;
            assertThat(all.get(caller)).isEqualTo(tasks.stream().map(i -> i + offset).toList());
        }
    }

    @Test
    void setting_an_option_does_not_modify_the_original_policy() {
        FanOut policy = FanOut.limit(2);
        FanOut changed = policy.withName("other").withLimit(5).withTimeout(Duration.ofSeconds(1));

        assertThat(policy).isEqualTo(FanOut.limit(2)).isNotEqualTo(changed);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, Integer.MIN_VALUE})
    void the_message_includes_the_rejected_number(int wrong) {
        assertThatThrownBy(() -> FanOut.limit(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("FanOut.limit(" + wrong + ")");
        assertThatThrownBy(() -> FanOut.limit(1).withLimit(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("FanOut.withLimit(" + wrong + ")");
        assertThatThrownBy(() -> FanOut.limit(1).withWindow(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("FanOut.withWindow(" + wrong + ")");
        assertThatThrownBy(() -> FanOut.limit(1).quorum(wrong, List.of(1).iterator(), this::run))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("FanOut.quorum(" + wrong + ", …)");
        assertThat(ran).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "\t\n"})
    void the_message_quotes_a_blank_name(String blank) {
        assertThatThrownBy(() -> FanOut.limit(1).withName(blank))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("FanOut.withName(\"" + blank + "\"): the name must not be blank");
    }

    @Test
    void the_largest_limit_and_window_are_accepted() throws InterruptedException {
        FanOut policy = FanOut.limit(Integer.MAX_VALUE - 1).withWindow(Integer.MAX_VALUE);

        assertThat(policy.map(List.of(1, 2, 3), this::run)).containsExactly(1, 2, 3);
        assertThat(policy.collect(List.of(1, 2, 3), this::run, Collectors.toList())).containsExactly(1, 2, 3);
        assertThat(FanOut.limit(Integer.MAX_VALUE - 1).collect(List.of(4), this::run, Collectors.toList()))
                .containsExactly(4);
    }

    @Test
    void a_context_accepts_the_earliest_and_the_latest_possible_deadline() throws InterruptedException {
        Context never = Context.current().withDeadline(Instant.MAX);
        assertThat(never.isCancelled()).isFalse();
        assertThat(never.remaining().orElseThrow()).isGreaterThan(Duration.ofDays(365 * 100));
        assertThat(never.withTimeout(HUGE).withTimeout(Duration.ofHours(1)).remaining().orElseThrow())
                .isBetween(Duration.ofSeconds(1), Duration.ofHours(1));
        assertThat(never.call(() -> FanOut.limit(1).map(List.of(1), this::run))).containsExactly(1);

        Context past = Context.current().withDeadline(Instant.MIN);
        assertThat(past.remaining()).contains(Duration.ZERO);
        assertThat(past.cause()).containsInstanceOf(DeadlineExceededException.class);
        assertThatThrownBy(() -> past.run(() -> FanOut.limit(1).map(List.of(2), this::run)))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(ran).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, Integer.MAX_VALUE})
    void every_form_rejects_a_null_task_from_an_iterator_or_stream_and_reports_the_index(int limit) {
        List<Integer> tasks = Arrays.asList(1, 2, 3, null);
        FanOut policy = FanOut.limit(limit);

        List<ThrowingCallable> calls = List.of(
                () -> policy.map(tasks.iterator(), this::run),
                () -> policy.forEach(tasks.stream(), this::run),
                () -> policy.outcomes(tasks.iterator(), this::run),
                () -> policy.collect(tasks.stream(), this::run, Collectors.counting()),
                () -> policy.stream(tasks.iterator(), this::run).toList(),
                () -> policy.quorum(4, tasks.stream(), this::run));
        for (ThrowingCallable call : calls) {
            assertThatThrownBy(call)
                    .isInstanceOf(NullPointerException.class)
                    .hasMessage("task 3 is null; the iterator must not return null");
        }
    }

    @Test
    void a_null_setting_is_rejected_with_the_parameter_name() {
        FanOut policy = FanOut.limit(2);
        assertThatThrownBy(() -> policy.withName(null)).hasMessage("name");
        assertThatThrownBy(() -> policy.withTimeout(null)).hasMessage("timeout");
        assertThatThrownBy(() -> policy.withTaskTimeout(null)).hasMessage("timeout");
        assertThatThrownBy(() -> policy.withGrace(null)).hasMessage("grace");
        assertThatThrownBy(() -> Context.current().withTimeout(null)).hasMessage("timeout");
        assertThatThrownBy(() -> Context.current().withDeadline(null)).hasMessage("deadline");
    }
}
