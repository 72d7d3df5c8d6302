package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.util.function.Function.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Blocking;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With {@code handlingUnstarted}, every element that a run takes either starts before cancellation or is passed to the handler (P3). */
class UnstartedSpecTest {

    private static final int TASKS = 100;

    private final List<Integer> begun = Collections.synchronizedList(new ArrayList<>());
    private final List<Integer> unstarted = new ArrayList<>(); // written only by the calling thread

    private FanOut handling(FanOut policy) {
        Thread caller = Thread.currentThread();
        return policy.handlingUnstarted(Integer.class, task -> {
            assertThat(Thread.currentThread()).isSameAs(caller);
            unstarted.add(task);
        });
    }

    private static IOException failure() {
        return new IOException("401: no credit");
    }

    static Stream<Arguments> failFast() {
        return Combination.failFast()
                .flatMap(combination -> Stream.of(combination.policy(), combination.policy().withLimitPer(_ -> "api.example", 1))
                        .map(policy -> Arguments.of(combination, policy)));
    }

    @ParameterizedTest
    @MethodSource("failFast")
    void P3_every_element_taken_by_a_failed_run_either_starts_or_is_reported_as_unstarted(Combination combination, FanOut policy) {
        Throwable thrown = catchThrowable(() -> combination.run(handling(policy), TASKS, task -> {
            begun.add(task);
            if (task == 0) {
                throw failure();
            }
            untilCancelled();
            return task;
        }));

        assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class);
        assertThat(unstarted).isSorted();
        List<Integer> taken = Stream.concat(begun.stream(), unstarted.stream()).sorted().toList();
        assertThat(taken).isEqualTo(IntStream.range(0, taken.size()).boxed().toList()); // no duplicates and no gaps
        if (combination.input().isSized()) {
            assertThat(taken).hasSize(TASKS);
        }
    }

    @Test
    void P3_deferred_elements_are_reported_as_unstarted_after_a_failure() {
        var setAside = new CountDownLatch(16);
        Iterator<Integer> calls = Stream.iterate(0, n -> n + 1).peek(_ -> setAside.countDown()).iterator();

        assertThatThrownBy(() -> handling(FanOut.limit(8)).withLimitPer(_ -> "api.example", 1).forEach(calls, n -> {
            begun.add(n);
            setAside.await();
            throw failure();
        })).isInstanceOf(IOException.class);

        assertThat(begun).containsExactly(0);
        assertThat(unstarted).hasSizeGreaterThanOrEqualTo(15).startsWith(1, 2, 3);
        assertThat(calls.next()).as("the first element left in the iterator").isEqualTo(unstarted.getLast() + 1);
    }

    @RepeatedTest(50)
    void P3_no_element_is_lost_while_another_thread_cancels() {
        var taken = new AtomicInteger();
        CancellableContext context = Context.current().withCancel();
        Iterator<Integer> tasks = Stream.iterate(0, n -> n + 1).limit(20_000).peek(_ -> taken.incrementAndGet()).iterator();

        assertThatThrownBy(() -> context.run(() -> handling(FanOut.limit(2)).withWindow(50_000).withLimitPer(_ -> 1, 1).forEach(tasks, n -> {
            begun.add(n);
            Thread.ofPlatform().start(context::cancel);
            while (!Context.current().isCancelled()) {
                Thread.onSpinWait();
            }
        }))).isInstanceOf(CancelledException.class);

        assertThat(begun.size() + unstarted.size()).isEqualTo(taken.get());
    }

    static Stream<Arguments> waitingPolicies() {
        return Stream.of(
                Arguments.of("permits", FanOut.unlimited().withPermits(Permits.of(1))),
                Arguments.of("a rate", FanOut.unlimited().withRate(Rate.of(1, ofDays(1)))),
                Arguments.of("both, a retry and a hedge", FanOut.unlimited()
                        .withPermits(Permits.of(1))
                        .withRate(Rate.of(1, ofDays(1)))
                        .withRetry(Retry.times(1).on(IllegalStateException.class))
                        .withHedge(ofMinutes(1))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("waitingPolicies")
    void P3_an_element_waiting_for_permits_or_a_token_is_not_lost(String name, FanOut policy) {
        Iterator<Integer> tasks = IntStream.range(0, 20).iterator();

        assertThatThrownBy(() -> handling(policy).forEach(tasks, task -> {
            begun.add(task);
            throw failure();
        })).isInstanceOf(IOException.class);

        assertThat(begun).hasSize(1);
        int next = tasks.hasNext() ? tasks.next() : 20;
        assertThat(Stream.concat(begun.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(
                IntStream.range(0, next).boxed().toList());
    }

    @Test
    void P3_an_element_that_an_iterator_returns_after_cancellation_is_not_lost() {
        var asked = new CountDownLatch(1);
        Iterator<Integer> tasks = Stream.iterate(0, n -> n + 1).peek(n -> {
            if (n == 1) {
                asked.countDown();
                var _ = catchThrowable(Blocking::untilCancelled);
            }
        }).iterator();

        assertThatThrownBy(() -> handling(FanOut.limit(2)).forEach(tasks, _ -> {
            asked.await();
            throw failure();
        })).isInstanceOf(IOException.class);

        assertThat(unstarted).containsExactly(1);
    }

    static Stream<FanOut> limitsOfOne() {
        return Stream.of(FanOut.limit(1), FanOut.unlimited().withLimitPer(_ -> "api.example", 1));
    }

    @ParameterizedTest
    @MethodSource("limitsOfOne")
    void P3_the_action_receives_the_arguments_of_forks_that_never_started(FanOut policy) {
        assertThatThrownBy(() -> handling(policy).scopeRun((Scope<IOException> scope) -> {
            var forked = new CountDownLatch(1);
            scope.forkRun(0, _ -> {
                forked.await();
                throw failure();
            });
            IntStream.rangeClosed(1, 5).forEach(task -> scope.forkRun(task, begun::add));
            forked.countDown();
        })).isInstanceOf(IOException.class);

        assertThat(begun).isEmpty();
        assertThat(unstarted).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
    }

    @RepeatedTest(20)
    void P3_elements_that_have_reached_a_pipeline_stage_are_not_lost() {
        List<Integer> read = Collections.synchronizedList(new ArrayList<>());
        List<Integer> handled = Collections.synchronizedList(new ArrayList<>());
        FanOut policy = FanOut.limit(4).withLimitPer(identity(), 1).handlingUnstarted(Integer.class, handled::add);

        assertThatThrownBy(() -> Pipeline.range(0, 1_000).map(Math::toIntExact).peek(read::add).parallel(policy, task -> {
            begun.add(task);
            if (task == 20) {
                throw failure();
            }
            return task;
        }).forEach(_ -> {})).hasRootCauseInstanceOf(IOException.class);

        assertThat(Stream.concat(begun.stream(), handled.stream())).containsExactlyInAnyOrderElementsOf(read);
    }

    @Test
    void P3_firstSuccess_reports_the_remaining_tasks_as_unstarted() throws Exception {
        int first = handling(FanOut.limit(1)).firstSuccess(List.of(1, 2, 3), task -> task);

        assertThat(first).isEqualTo(1);
        assertThat(unstarted).containsExactly(2, 3);
    }

    @Test
    void P3_all_tasks_are_reported_as_unstarted_if_the_caller_is_already_interrupted() {
        FanOut policy = handling(FanOut.limit(2));
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> policy.forEach(List.of(1, 2, 3), begun::add)).isInstanceOf(InterruptedException.class);

        assertThat(begun).isEmpty();
        assertThat(unstarted).containsExactly(1, 2, 3);
    }

    @Test
    void P3_a_run_that_completes_has_no_unstarted_tasks() throws Exception {
        handling(FanOut.limit(2)).withLimitPer((Integer task) -> task % 2, 1).forEach(IntStream.range(0, TASKS).boxed(), begun::add);

        assertThat(begun).hasSize(TASKS);
        assertThat(unstarted).isEmpty();
    }
}
