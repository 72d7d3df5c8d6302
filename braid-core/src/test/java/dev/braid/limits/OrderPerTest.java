package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.TaskSkippedException;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code withOrderPer} in calls that survive a failure. An event's key is its first letter, and it fails if it ends with "!". */
class OrderPerTest {

    private static final FanOut IN_ORDER = FanOut.limit(4).withOrderPer((String event) -> event.charAt(0));
    private static final List<String> EVENTS = List.of("a0", "b0", "a1!", "b1", "a2", "a3", "b2");

    private final List<String> received = new CopyOnWriteArrayList<>();

    private String apply(String event) throws Exception {
        received.add(event);
        sleep(1);
        if (event.endsWith("!")) {
            throw new IOException(event + " rejected");
        }
        return event;
    }

    /** Applies a function to the events, and returns the results. */
    interface Form {
        List<String> run(FanOut policy, TaskFunction<String, String, Exception> apply) throws Exception;
    }

    static List<Named<Form>> surviving() {
        return List.of(
                named("outcomes", (policy, apply) -> Outcomes.successes(policy.outcomes(EVENTS, apply))),
                named("outcomes over a stream", (policy, apply) -> Outcomes.successes(policy.outcomes(EVENTS.stream(), apply))),
                named("outcomes over a map", (policy, apply) -> Outcomes.successes(policy.outcomes(FanOut.keyed(EVENTS), apply).values())),
                named("map", (policy, apply) -> policy.tolerating(3).map(EVENTS, apply)),
                named("a window of 1", (policy, apply) -> policy.toleratingAll().withWindow(1).map(EVENTS.iterator(), apply)),
                named("collect", (policy, apply) -> policy.toleratingAll().collect(EVENTS.stream(), apply, Collectors.toList())),
                named("stream", (policy, apply) -> policy.toleratingAll().stream(EVENTS, apply).toList()),
                named("quorum", (policy, apply) -> policy.quorum(4, EVENTS.stream(), apply)),
                named("a scope", (policy, apply) -> policy.toleratingAll().scope((Scope<Exception> scope) -> Outcomes.successes(
                        scope.<String>joinOutcomes(EVENTS.stream().map(event -> scope.<String, String>fork(event, apply)).toList())))),
                named("a tolerant stage", (policy, apply) -> Pipeline.from(EVENTS).parallel(policy.tolerating(3), apply).toList()),
                named("a stage that may stop early", (policy, apply) ->
                        Pipeline.from(EVENTS).parallel(policy.tolerating(3), apply).take(9).toList()),
                named("dropFailed", (policy, apply) -> Pipeline.from(EVENTS).parallelUnordered(policy, apply).dropFailed(_ -> {}).toList()),
                named("a stage with outcomes", (policy, apply) ->
                        Outcomes.successes(Pipeline.from(EVENTS.stream()).parallel(policy, apply).outcomes().toList())));
    }

    @ParameterizedTest
    @MethodSource("surviving")
    void a_failure_skips_the_rest_of_its_key_and_other_keys_continue(Form form) {
        inManySchedules(_ -> {
            received.clear();

            List<String> results = form.run(IN_ORDER, this::apply);

            assertThat(received).filteredOn(event -> event.startsWith("a")).containsExactly("a0", "a1!");
            assertThat(results).containsExactlyInAnyOrder("a0", "b0", "b1", "b2").containsSubsequence("b0", "b1", "b2");
        });
    }

    @Test
    void the_cause_of_every_skip_is_the_failure_of_its_own_key() {
        inManySchedules(_ -> {
            List<Throwable> failures = Outcomes.failures(IN_ORDER.outcomes(List.of("a1!", "b1!", "a2", "b2", "a3"), this::apply));

            assertThat(failures.subList(2, 5)).hasOnlyElementsOfType(TaskSkippedException.class)
                    .extracting(Throwable::getCause)
                    .containsExactly(failures.get(0), failures.get(1), failures.get(0));
            assertThat(failures.get(2)).hasMessageContaining("task fan-out/2 was skipped, because an earlier task with its key failed");
        });
    }

    @Test
    void the_cause_is_the_wrapper_if_the_failure_had_to_be_wrapped() throws Exception {
        List<Throwable> failures = Outcomes.failures(IN_ORDER.outcomes(List.of("a1", "a2"), _ -> {
            throw new InterruptedException();
        }));

        assertThat(failures.get(1).getCause()).isSameAs(failures.get(0)).isInstanceOf(FanOutException.class);
    }

    @Test
    void skipped_tasks_count_toward_the_tolerance() {
        inManySchedules(_ -> assertThatThrownBy(() -> IN_ORDER.tolerating(2).map(EVENTS, this::apply))
                .isInstanceOf(TaskSkippedException.class)
                .hasRootCauseMessage("a1! rejected"));
    }

    @Test
    void a_fail_fast_call_throws_the_failure_itself_and_returns_the_rest_as_unstarted() {
        inManySchedules(_ -> {
            Throwable thrown = catchThrowable(() -> IN_ORDER.map(Stream.of("a1!", "a2", "a3"), this::apply));

            assertThat(thrown).isInstanceOf(IOException.class);
            assertThat(thrown.getSuppressed()).noneMatch(TaskSkippedException.class::isInstance);
            assertThat(FanOut.unstarted(thrown)).containsExactly("a2", "a3");
        });
    }

    @Test
    void a_key_stays_failed_while_it_is_idle() {
        inManySchedules(simulation -> {
            received.clear();
            Stream<String> events = Stream.of("a1!", "b1", "c1", "a2").peek(_ -> simulation.sleepUninterruptibly(5));

            assertThat(IN_ORDER.outcomes(events, this::apply).getLast()).isInstanceOf(Outcome.Failure.class);
            assertThat(received).containsExactly("a1!", "b1", "c1");
        });
    }

    @Test
    void the_next_call_of_the_policy_has_no_failed_keys() {
        inManySchedules(_ -> {
            IN_ORDER.toleratingAll().forEach(List.of("a1!", "a2"), this::apply);

            assertThat(IN_ORDER.map(List.of("a2"), this::apply)).containsExactly("a2");
        });
    }

    @Test
    void a_key_fails_only_after_the_last_attempt_and_a_skipped_task_takes_no_token_and_no_retry() {
        inManySchedules(simulation -> {
            received.clear();
            FanOut policy = IN_ORDER.withRetry(Retry.times(1)).withRate(Rate.slidingWindow(4, ofDays(1)));

            policy.toleratingAll().forEach(List.of("a0", "a1!", "a2", "a3"), event -> apply(received.isEmpty() ? "a0!" : event));

            assertThat(received).containsExactly("a0!", "a0", "a1!", "a1!");
            assertThat(simulation.seconds()).isEqualTo(4);
        });
    }

    @Test
    void a_task_timeout_fails_the_key() {
        inManySchedules(_ -> {
            List<Outcome<String>> outcomes = IN_ORDER.withTaskTimeout(ofMillis(10)).outcomes(List.of("a1", "a2"), this::apply);

            assertThat(Outcomes.failures(outcomes).getLast()).hasCauseInstanceOf(TaskTimeoutException.class);
        });
    }

    @Test
    void P3_a_drained_race_does_not_pass_an_element_whose_predecessor_it_has_abandoned() {
        inManySchedules(_ -> {
            received.clear();
            CancellableContext context = Context.current().withCancel();
            Permits busy = Permits.of(1);

            Throwable thrown = catchThrowable(() -> FanOut.unlimited().all(
                    () -> busy.call(() -> {
                        sleep(2);
                        return context.drain();
                    }),
                    () -> {
                        sleep(1);
                        return context.call(() -> IN_ORDER.withPermits(busy).firstSuccess(Stream.of("a1", "a2"), this::apply));
                    },
                    (_, first) -> first));

            assertThat(received).isEmpty();
            assertThat(FanOut.unstarted(thrown)).containsExactly("a1", "a2");
        });
    }

    @Test
    void P8_a_key_is_forgotten_unless_it_has_failed() throws Exception {
        List<WeakReference<Object>> keys = new ArrayList<>();
        FanOut policy = FanOut.limit(1).toleratingAll().withOrderPer(_ -> {
            var key = new Object();
            keys.add(new WeakReference<>(key));
            return key;
        });

        policy.forEach(Stream.of(0, 1, 2, 3), task -> {
            if (task == 0) {
                throw new IOException();
            }
            while (task == 3 && !keys.get(1).refersTo(null)) {
                System.gc();
            }
            received.add(task + (keys.getFirst().refersTo(null) ? " lacks" : " has") + " the failed key");
        });

        assertThat(received).last().isEqualTo("3 has the failed key");
    }

    @Test
    void an_executor_rejects_it_and_the_remedy_keeps_the_order() throws Exception {
        assertThatIllegalStateException().isThrownBy(IN_ORDER::executor).withMessageContaining("use withLimitPer(key, 1)");

        try (var executor = FanOut.limit(4).withLimitPer(_ -> "a", 1).executor()) {
            EVENTS.forEach(event -> executor.execute(() -> received.add(event)));
        }
        assertThat(received).isEqualTo(EVENTS);
    }

    @Test
    void an_element_of_another_type_fails_with_an_explanation() {
        assertThatThrownBy(() -> IN_ORDER.forEach(List.of(1), _ -> {})).hasMessageStartingWith("FanOut.withOrderPer: the key function");
    }

    @Test
    void the_policy_describes_it() {
        assertThat(IN_ORDER.toString()).contains("order per key");
    }
}
