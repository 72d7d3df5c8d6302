package dev.braid.forms;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import dev.braid.internal.crew.UninterruptibleWait;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every element that a run has taken from an iterator is passed to a task, even if the run is cancelled. This lets the task requeue the
 * element. A per-key limit withholds such elements instead.
 */
class TakenElementsTest {

    /** A form that reads an iterator. */
    @FunctionalInterface
    interface Form {
        void run(FanOut policy, Iterator<Integer> tasks, TaskFunction<Integer, Integer, Exception> function) throws Exception;
    }

    static Stream<Arguments> formsAndPolicies() {
        return Stream.of(
                        Named.<Form>of("map", FanOut::map),
                        Named.<Form>of("forEach", (policy, tasks, function) -> policy.forEach(tasks, function::apply)),
                        Named.<Form>of("outcomes", (policy, tasks, function) -> policy.tolerating(0).outcomes(tasks, function)),
                        Named.<Form>of("collect", (policy, tasks, function) -> policy.collect(tasks, function, Collectors.counting())),
                        Named.<Form>of("stream", (policy, tasks, function) -> {
                            try (Stream<Integer> results = policy.stream(tasks, function)) {
                                results.forEach(_ -> {});
                            }
                        }))
                .flatMap(form -> Stream.of(
                                Named.of("limit 2", FanOut.limit(2)),
                                Named.of("unlimited", FanOut.unlimited()),
                                Named.of("without interrupts", FanOut.limit(2).withoutInterrupts()),
                                Named.of("with all attempts", FanOut.limit(2)
                                        .withRetry(Retry.times(1))
                                        .withHedge(ofHours(1))
                                        .withTaskTimeout(ofHours(1))))
                        .map(policy -> Arguments.of(form, policy)));
    }

    /** The iterator returns the second element just after the failure of the first task has cancelled the run. */
    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("formsAndPolicies")
    void P3_an_element_taken_during_cancellation_reaches_its_task_and_no_more_are_taken(Form form, FanOut policy) {
        var taking = new CountDownLatch(1);
        var cancelled = new CountDownLatch(1);
        Set<Integer> taken = Collections.synchronizedSet(new HashSet<>());
        Set<Integer> received = Collections.synchronizedSet(new HashSet<>());
        Set<Boolean> cancelledInTask = Collections.synchronizedSet(new HashSet<>());
        Iterator<Integer> tasks = Stream.iterate(0, i -> i + 1)
                .peek(i -> {
                    if (i == 1) {
                        Context.current().onCancel(_ -> cancelled.countDown());
                        taking.countDown();
                        UninterruptibleWait.await(cancelled::await);
                    }
                    taken.add(i);
                })
                .iterator();

        Throwable thrown = catchThrowable(() -> form.run(policy, tasks, i -> {
            received.add(i);
            if (i == 0) {
                taking.await();
                throw new IOException("disk on fire");
            }
            cancelledInTask.add(Context.current().isCancelled());
            return i;
        }));

        assertThat(thrown).satisfiesAnyOf(
                t -> assertThat(t).isInstanceOf(IOException.class), t -> assertThat(t).hasCauseInstanceOf(IOException.class));
        assertThat(taken).containsExactlyInAnyOrder(0, 1);
        assertThat(received).containsExactlyInAnyOrder(0, 1);
        assertThat(cancelledInTask).containsExactly(true);
    }

    /** The two attempts of a hedged task form a nested run, and a cancelled run normally starts no tasks. */
    @Test
    void P3_an_element_reaches_a_hedged_task_that_is_cancelled_just_before_its_first_attempt() throws Exception {
        assertThat(attemptedWhenCancelledBeforeRun(2, FanOut.limit(1).withHedge(ofHours(1)))).containsExactly(1);
    }

    @Test
    void P3_a_per_key_limit_withholds_the_element_from_such_a_hedged_task() throws Exception {
        assertThat(attemptedWhenCancelledBeforeRun(2, FanOut.limit(1).withHedge(ofHours(1)).withLimitPer(_ -> "key", 1))).isEmpty();
    }

    @Test
    void P3_a_hedged_task_is_not_retried_after_its_run_was_cancelled() throws Exception {
        assertThat(attemptedWhenCancelledBeforeRun(3, FanOut.limit(1).withHedge(ofHours(1)).withRetry(Retry.times(1)))).containsExactly(1);
    }

    /**
     * Cancels the enclosing context just before run {@code number} starts, and returns the elements that the function received. The outer
     * run is number 1, and the nested runs for hedging are numbered from 2.
     */
    private static List<Integer> attemptedWhenCancelledBeforeRun(int number, FanOut policy) throws Exception {
        var context = new AtomicReference<@Nullable CancellableContext>();
        var host = new ManualHost() {
            private int runs;

            @Override
            public ThreadFactory threads(String name) {
                if (++runs == number) {
                    Objects.requireNonNull(context.get()).cancel();
                }
                return super.threads(name);
            }
        };
        List<Integer> received = Collections.synchronizedList(new ArrayList<>());

        Throwable thrown = host.call(() -> {
            CancellableContext around = Context.current().withCancel();
            context.set(around);
            return catchThrowable(() -> around.run(() -> policy.forEach(List.of(1).iterator(), task -> {
                received.add(task);
                throw new IOException("disk on fire");
            })));
        });

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(FanOut.unstarted(thrown)).hasSize(1 - received.size());
        return received;
    }

    @Test
    void P3_an_element_that_matches_no_handlingUnstarted_action_still_reaches_its_task() {
        Simulation.inManySchedules(_ -> {
            List<Object> started = new CopyOnWriteArrayList<>();
            List<Object> unstarted = new CopyOnWriteArrayList<>();
            Iterator<Object> elements = List.<Object>of("slow", 1, "text", 2).iterator();
            FanOut policy = FanOut.limit(4).withLimitPer(_ -> "same key", 1).handlingUnstarted(String.class, unstarted::add);

            policy.firstSuccess(elements, element -> {
                started.add(element);
                Simulation.sleep(1);
                return element;
            });

            assertThat(started).containsExactly("slow", 1, 2);
            assertThat(unstarted).containsExactly("text");
        });
    }
}
