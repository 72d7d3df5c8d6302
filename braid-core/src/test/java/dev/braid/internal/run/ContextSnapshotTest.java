package dev.braid.internal.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.TaskFunction;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** P11: tasks see only the values that the policy propagates. The values are captured when the call is made. */
class ContextSnapshotTest {

    private static final ScopedValue<String> USER = ScopedValue.newInstance();
    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    private static final ThreadLocal<@Nullable String> LOCAL = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable String> OTHER = new ThreadLocal<>();

    /** Runs all tasks on one worker, where a task could see values left by another. */
    private static final FanOut ONE = FanOut.limit(1);

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void clear() {
        LOCAL.remove();
        OTHER.remove();
    }

    private static String user() {
        return USER.orElse("none") + "/" + TENANT.orElse("none");
    }

    // Scoped values

    @Test
    void P11_tasks_see_only_the_scoped_values_that_the_policy_lists() throws Exception {
        FanOut policy = FanOut.limit(2).withScopedValues(USER);

        List<String> users = ScopedValue.where(USER, "ada").where(TENANT, "acme").call(() -> policy.map(
                List.of(1, 2, 3), task -> user()));

        assertThat(users).containsOnly("ada/none");
    }

    @Test
    void P11_withScopedValues_is_cumulative_and_unbound_values_remain_unbound() throws Exception {
        FanOut policy = ONE.withScopedValues(USER).withScopedValues(TENANT);

        assertThat(policy.map(List.of(1), task -> user())).containsExactly("none/none");
        assertThat(ScopedValue.where(TENANT, "acme").call(() -> policy.map(List.of(1), task -> user())))
                .containsExactly("none/acme");
        assertThat(ScopedValue.where(USER, "ada").where(TENANT, "acme").call(() -> policy.map(
                        List.of(1), task -> user())))
                .containsExactly("ada/acme");
    }

    @Test
    void P11_a_scoped_value_bound_to_null_is_bound_to_null_in_tasks() throws Exception {
        ScopedValue<@Nullable String> value = ScopedValue.newInstance();
        FanOut policy = ONE.withScopedValues(value);

        List<String> found = ScopedValue.<@Nullable String>where(value, null)
                .call(() -> policy.map(List.of(1), task -> value.isBound() + " " + value.get()));

        assertThat(found).containsExactly("true null");
    }

    @Test
    void P11_nested_runs_see_the_values_of_their_task() throws Exception {
        FanOut carrying = FanOut.limit(2).withScopedValues(USER);

        List<List<String>> users = ScopedValue.where(USER, "ada").call(() -> carrying.map(List.of(1, 2), task -> List.of(
                ScopedValue.where(USER, "eve").call(() -> carrying.map(List.of(1), inner -> user())).getFirst(),
                carrying.map(List.of(1), inner -> user()).getFirst(),
                ONE.map(List.of(1), inner -> user()).getFirst(),
                user())));

        assertThat(users).containsOnly(List.of("eve/none", "ada/none", "ada/none", "ada/none"));
    }

    @Test
    void P11_a_stream_captures_values_when_it_is_created() throws Exception {
        LOCAL.set("made");
        FanOut policy = ONE.withScopedValues(USER).withPropagator(Propagator.of(LOCAL));
        try (Stream<String> stream = ScopedValue.where(USER, "ada").call(
                () -> policy.stream(List.of(1, 2), task -> user() + " " + LOCAL.get()))) {
            LOCAL.set("read");
            assertThat(ScopedValue.where(USER, "eve").call(stream::toList)).containsOnly("ada/none made");
        }
    }

    @Test
    void P11_a_run_in_a_detached_context_also_captures_values() throws Exception {
        FanOut policy = ONE.withScopedValues(USER);

        assertThat(ScopedValue.where(USER, "ada").call(
                        () -> Context.detached().call(() -> policy.map(List.of(1), task -> user()))))
                .containsExactly("ada/none");
    }

    @Test
    void P2_a_task_exception_is_thrown_unchanged_when_values_are_propagated() {
        FanOut policy = ONE.withScopedValues(USER).withPropagator(Propagator.of(LOCAL));
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> ScopedValue.where(USER, "ada").call(() -> policy.map(List.of(1), task -> {
            throw failure;
        })));

        assertThat(thrown).isSameAs(failure);
    }

    @Test
    void a_function_is_not_wrapped_if_nothing_was_captured() throws InterruptedException {
        TaskFunction<Integer, Integer, RuntimeException> function = task -> task;
        RunPlan plain = Policy.planOf(ONE);

        assertThat(ContextSnapshot.capture(plain).wrap(function)).isSameAs(function);
        assertThat(ContextSnapshot.capture(plain).<String, RuntimeException>call(() -> "called")).isEqualTo("called");
    }

    @Test
    @NullUnmarked
    void P11_null_values_and_propagators_are_rejected() {
        assertThatThrownBy(() -> ONE.withScopedValues(USER, null))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("scopedValues[1]");
        assertThatThrownBy(() -> ONE.withPropagator(null))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("propagator");
        assertThatThrownBy(() -> Propagator.of(null))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("threadLocal");
    }

    // Thread-locals

    @Test
    void P11_a_thread_local_is_set_before_each_task_and_restored_after_it() throws InterruptedException {
        LOCAL.set("caller's");
        FanOut policy = ONE.withPropagator(Propagator.of(LOCAL));

        List<String> values = policy.map(IntStream.range(0, 100).boxed().toList(), task -> {
            String found = LOCAL.get();
            LOCAL.set("task " + task + "'s");
            return String.valueOf(found);
        });

        assertThat(values).containsOnly("caller's");
        assertThat(LOCAL.get()).as("the value of the caller's thread").isEqualTo("caller's");
    }

    @Test
    void P11_a_thread_local_that_is_unset_in_the_caller_is_cleared_for_each_task() throws InterruptedException {
        FanOut policy = ONE.withPropagator(Propagator.of(LOCAL));

        List<String> values = policy.map(List.of(1, 2, 3), task -> {
            String found = LOCAL.get();
            LOCAL.set("left behind");
            return String.valueOf(found);
        });

        assertThat(values).containsOnly("null");
    }

    @Test
    void P11_a_nested_run_captures_the_thread_local_of_the_enclosing_task_without_changing_it() throws InterruptedException {
        LOCAL.set("outer");
        FanOut policy = FanOut.limit(2).withPropagator(Propagator.of(LOCAL));

        List<String> values = policy.map(List.of(1, 2, 3), task -> {
            LOCAL.set("task " + task);
            List<String> inner = policy.map(List.of(1, 2), nested -> {
                String found = String.valueOf(LOCAL.get());
                LOCAL.set("nested");
                return found;
            });
            return inner + " " + LOCAL.get();
        });

        assertThat(values).containsExactly(
                "[task 1, task 1] task 1", "[task 2, task 2] task 2", "[task 3, task 3] task 3");
        assertThat(LOCAL.get()).isEqualTo("outer");
    }

    // Propagators

    /** Records each call. */
    private final class NamedPropagator implements Propagator {

        private final String name;

        NamedPropagator(String name) {
            this.name = name;
        }

        @Override
        public Snapshot capture() {
            events.add("capture " + name);
            return () -> {
                events.add("set " + name);
                return () -> events.add("restore " + name);
            };
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final IllegalStateException broken = new IllegalStateException("broken");

    private final Propagator cannotCapture = new Propagator() {
        @Override
        public Snapshot capture() {
            throw broken;
        }

        @Override
        public String toString() {
            return "bad";
        }
    };

    private final Propagator cannotSet = () -> () -> {
        events.add("set bad");
        throw broken;
    };

    private final Propagator cannotRestore = () -> () -> () -> {
        events.add("restore bad");
        throw broken;
    };

    @Test
    void P11_propagated_values_are_set_in_order_and_restored_in_reverse_order_even_after_a_failure() throws InterruptedException {
        FanOut policy = ONE.withPropagator(new NamedPropagator("a")).withPropagator(new NamedPropagator("b"));

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1, 2), task -> {
            events.add("task " + task);
            if (task == 1) {
                throw new IOException("disk on fire");
            }
            return task;
        });

        assertThat(outcomes.getFirst()).isInstanceOf(Outcome.Failure.class);
        assertThat(events)
                .containsExactly(
                        "capture a", "capture b",
                        "set a", "set b", "task 1", "restore b", "restore a",
                        "set a", "set b", "task 2", "restore b", "restore a");
    }

    @Test
    void P11_propagators_see_the_captured_scoped_values() throws Exception {
        FanOut policy = ONE.withScopedValues(USER).withPropagator(() -> () -> {
            events.add(user());
            return () -> events.add(user());
        });

        ScopedValue.where(USER, "ada").call(() -> policy.map(List.of(1), task -> task));

        assertThat(events).containsExactly("ada/none", "ada/none");
    }

    @Test
    void P11_a_propagator_that_cannot_capture_fails_the_call_before_any_task_runs() {
        var closed = new AtomicBoolean();
        FanOut policy = ONE.withName("crawl").withPropagator(new NamedPropagator("a")).withPropagator(cannotCapture);

        assertThatThrownBy(() -> policy.map(Stream.of(1).onClose(() -> closed.set(true)), task -> events.add("task")))
                .isInstanceOf(FanOutException.class)
                .hasCause(broken)
                .hasMessage("crawl: propagator bad could not capture the caller's values; nothing was run:"
                        + " java.lang.IllegalStateException: broken");
        assertThat(closed).isTrue();
        closed.set(false);
        assertThatThrownBy(() -> policy.stream(Stream.of(1).onClose(() -> closed.set(true)), task -> events.add("task")))
                .isInstanceOf(FanOutException.class)
                .hasCause(broken);
        assertThat(closed).isTrue();
        assertThat(events).containsExactly("capture a", "capture a");
    }

    @Test
    void P11_a_failure_to_set_a_value_fails_the_task_and_earlier_values_are_restored() throws InterruptedException {
        FanOut policy = ONE.withPropagator(new NamedPropagator("a")).withPropagator(cannotSet).withPropagator(new NamedPropagator("c"));

        List<Outcome<Boolean>> outcomes = policy.outcomes(List.of(1), task -> events.add("task"));

        assertFailedWith(outcomes.getFirst(), "could not set the captured values; the task was not run");
        assertThat(events).containsExactly("capture a", "capture c", "set a", "set bad", "restore a");
    }

    @Test
    void P11_a_failure_to_restore_a_value_fails_the_task_and_other_values_are_still_restored() throws InterruptedException {
        FanOut policy = ONE.withPropagator(new NamedPropagator("a"))
                .withPropagator(cannotRestore)
                .withPropagator(new NamedPropagator("c"));

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1), task -> task);

        assertFailedWith(outcomes.getFirst(), "could not restore the thread after a task");
        assertThat(events).endsWith("set a", "set c", "restore c", "restore bad", "restore a");
    }

    private void assertFailedWith(Outcome<?> outcome, String message) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Failure.class, failure -> assertThat(failure.exception())
                .isInstanceOf(FanOutException.class)
                .hasCause(broken)
                .hasMessageContaining(message));
    }

    @Test
    void P2_a_failure_to_restore_does_not_hide_the_failure_of_the_task() {
        FanOut policy = ONE.withPropagator(new NamedPropagator("a")).withPropagator(cannotRestore);
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> policy.map(List.of(1), task -> {
            throw failure;
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(failure.getSuppressed()).anySatisfy(suppressed -> assertThat(suppressed)
                .isInstanceOf(FanOutException.class)
                .hasCause(broken));
        assertThat(events).endsWith("restore bad", "restore a");
    }

    @Test
    @NullUnmarked
    void P11_a_propagator_that_returns_null_fails_the_call_or_the_task() throws InterruptedException {
        assertThatThrownBy(() -> ONE.withPropagator(() -> null).map(List.of(1), task -> task))
                .isInstanceOf(FanOutException.class)
                .hasMessageContaining("capture() returned null");
        assertThatThrownBy(() -> ONE.withPropagator(() -> () -> null).map(List.of(1), task -> task))
                .isInstanceOf(FanOutException.class)
                .hasMessageContaining("set() returned null");
    }

    @Test
    void P11_propagated_values_are_restored_after_a_cancelled_task() {
        var started = new CountDownLatch(1);
        FanOut policy = FanOut.limit(2).withPropagator(new NamedPropagator("a"));

        Throwable thrown = catchThrowable(() -> policy.map(List.of(0, 1), task -> {
            if (task == 0) {
                started.await();
                throw new IOException("disk on fire");
            }
            started.countDown();
            new CountDownLatch(1).await();
            return task;
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(events).containsExactlyInAnyOrder("capture a", "set a", "set a", "restore a", "restore a");
    }

    @Test
    void P11_concurrent_tasks_see_the_values_of_their_own_callers() throws Exception {
        FanOut policy = FanOut.unlimited().withScopedValues(USER).withPropagator(Propagator.of(LOCAL));
        var wrong = new AtomicInteger();

        FanOut.unlimited().forEach(IntStream.range(0, 50).boxed().toList(), caller -> {
            LOCAL.set("local " + caller);
            ScopedValue.where(USER, "user " + caller).call(() -> {
                policy.forEach(IntStream.range(0, 200).boxed().toList(), task -> {
                    String local = LOCAL.get();
                    LOCAL.set("changed");
                    if (!("local " + caller).equals(local) || !USER.get().equals("user " + caller)) {
                        wrong.incrementAndGet();
                    }
                });
                return "";
            });
        });

        assertThat(wrong).hasValue(0);
    }
}
