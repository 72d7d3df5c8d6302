package dev.braid.errors;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.internal.context.Exceptions;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An exception or {@link Error} from any user function is reported, and neither hangs the call nor leaks a permit (P4). */
class ThrowingFunctionsTest {

    private static final FanOut ANY = FanOut.unlimited().withName("any");
    private static final List<Integer> TASKS = List.of(0, 1, 2, 3, 4, 5);

    private final Permits permits = Permits.of(1);
    private final AtomicInteger ran = new AtomicInteger();

    static Stream<Throwable> thrown() {
        return Stream.of(new IllegalStateException("broken"), new StackOverflowError("broken"), new AssertionError("broken"));
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // never returns, so it fits any type
    private static <R> R raise(Throwable thrown) {
        throw Exceptions.<RuntimeException>sneakyThrow(thrown);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_key_function_fails_only_its_own_task(Throwable broken) throws InterruptedException {
        FanOut policy = ANY.withLimitPer((Integer task) -> task == 3 ? raise(broken) : 1, 1).withPermits(permits);

        List<Outcome<Integer>> outcomes = policy.outcomes(TASKS, task -> ran.incrementAndGet());

        assertThat(outcomes.get(3)).isEqualTo(new Outcome.Failure<>(broken));
        assertThat(ran).hasValue(5);
        assertThatThrownBy(() -> policy.map(TASKS, task -> task)).isSameAs(broken);
        assertThatThrownBy(() -> policy.collect(TASKS.iterator(), task -> task, Collectors.toList())).isSameAs(broken);
        assertThat(permits.available()).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_key_function_fails_its_fork(Throwable broken) throws InterruptedException {
        FanOut policy = ANY.withLimitPer((Integer task) -> task == 3 ? raise(broken) : 1, 1).toleratingAll();

        List<Fork<Integer>> forks = policy.scope((Scope<RuntimeException> scope) ->
                TASKS.stream().map(task -> scope.<Integer, Integer>fork(task, given -> ran.incrementAndGet())).toList());

        assertThat(forks.get(3).cause()).containsSame(broken);
        assertThat(forks).filteredOn(fork -> fork.state() == Fork.State.SUCCEEDED).hasSize(5);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_result_predicate_fails_its_task_without_a_retry(Throwable broken) throws InterruptedException {
        FanOut policy = ANY.withRetry(Retry.times(5).on(Throwable.class).onResult(result -> raise(broken)))
                .withPermits(permits)
                .withHedge(ofSeconds(60));

        List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1), task -> ran.incrementAndGet());

        assertThat(outcomes).containsExactly(new Outcome.Failure<>(broken));
        assertThat(ran).hasValue(1);
        assertThat(permits.available()).isEqualTo(1);
    }

    /** The first attempt fails before the hedge starts. */
    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_hedged_attempt_fails_its_task(Throwable broken) throws InterruptedException {
        FanOut policy = ANY.withHedge(ofSeconds(60)).withPermits(permits);

        assertThat(policy.outcomes(List.of(1), task -> raise(broken))).containsExactly(new Outcome.Failure<>(broken));
        assertThat(permits.available()).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_an_observer_does_not_affect_the_results(Throwable broken) {
        Simulation.inManySchedules(simulation -> {
            var attempts = new AtomicInteger();
            FanOut policy = ANY.withRetry(Retry.times(1)).withHedge(ofSeconds(1)).withObserver(new Observer() {
                @Override
                public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                    raise(broken);
                }

                @Override
                public void taskHedged(Task task, Duration after) {
                    raise(broken);
                }

                @Override
                public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                    raise(broken);
                }
            });

            List<Outcome<Integer>> outcomes = policy.outcomes(List.of(1), task -> {
                if (attempts.incrementAndGet() == 1) {
                    throw new IOException("no");
                }
                Simulation.sleep(5);
                return task;
            });

            assertThat(outcomes).containsExactly(new Outcome.Success<>(1, 2));
        });
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_an_onCancel_action_stops_neither_other_actions_nor_the_cancellation(
            Throwable broken) throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        context.onCancel(cause -> raise(broken));
        context.onCancel(cause -> ran.incrementAndGet());

        Throwable thrown = catchThrowable(() -> context.run(() -> ANY.forEach(List.of(1, 2), task -> {
            Context.current().onCancel(cause -> raise(broken));
            Context.current().onCancel(cause -> ran.incrementAndGet());
            if (task == 2) {
                context.cancel();
            }
            new CountDownLatch(1).await();
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(ran).hasValueGreaterThanOrEqualTo(2);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_propagator_fails_the_call_or_the_task(Throwable broken) throws InterruptedException {
        Throwable thrown = catchThrowable(
                () -> ANY.withPropagator(() -> raise(broken)).withPermits(permits).map(TASKS, task -> ran.incrementAndGet()));
        assertWrapped(thrown, broken);
        assertThat(ran).as("tasks that ran although the propagator threw").hasValue(0);

        List<Outcome<Integer>> outcomes =
                ANY.withPropagator(() -> () -> raise(broken)).withPermits(permits).outcomes(List.of(1), task -> ran.incrementAndGet());
        assertThat(outcomes).singleElement().satisfies(outcome -> assertWrapped(((Outcome.Failure<?>) outcome).exception(), broken));
        assertThat(ran).hasValue(0);
        assertThat(permits.available()).isEqualTo(1);
    }

    /** Asserts that an exception was wrapped in a {@code FanOutException}, or that an {@link Error} was thrown unchanged. */
    private static void assertWrapped(@Nullable Throwable thrown, Throwable broken) {
        if (broken instanceof Error) {
            assertThat(thrown).isSameAs(broken);
        } else {
            assertThat(thrown).isInstanceOf(FanOutException.class).hasCause(broken);
        }
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_collector_fails_the_run_even_if_all_failures_are_tolerated(Throwable broken) {
        var collector = Collector.<Integer, List<Integer>, List<Integer>>of(
                ArrayList::new, (list, result) -> raise(broken), (a, b) -> a, list -> list);

        assertThatThrownBy(() -> ANY.toleratingAll().withPermits(permits).collect(TASKS, task -> task, collector)).isSameAs(broken);
        assertThat(permits.available()).isEqualTo(1);
    }

    @ParameterizedTest
    @MethodSource("thrown")
    void an_exception_from_a_combiner_is_thrown_unchanged(Throwable broken) {
        assertThatThrownBy(() -> ANY.all(() -> 1, () -> 2, (a, b) -> ThrowingFunctionsTest.<Integer>raise(broken))).isSameAs(broken);
    }

    @Test
    void permits_are_released_when_the_block_throws() {
        for (Throwable broken : thrown().toList()) {
            assertThatThrownBy(() -> permits.call(() -> raise(broken))).isSameAs(broken);
            assertThat(permits.available()).isEqualTo(1);
        }
    }
}
