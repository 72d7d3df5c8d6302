package dev.braid.executor;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A command that times out while it waits still runs, within the permits but without a token. */
class LateCommandsTest {

    private static final FanOut TIMED = FanOut.unlimited().withTimeout(ofSeconds(3));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    static Stream<Named<Function<Permits, FanOut>>> policies() {
        return Stream.of(
                named("one pool", TIMED::withPermits),
                named("a concurrency limit", permits -> TIMED.withLimit(5).withPermits(permits)),
                named("two pools", permits -> TIMED.withPermits(Permits.of(10), permits)),
                named("a rate limit", permits -> TIMED.withPermits(permits).withRate(Rate.of(1, ofSeconds(2)))),
                named("no interrupts", permits -> TIMED.withPermits(permits).withoutInterrupts()));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void late_commands_stay_within_the_permits(Function<Permits, FanOut> policy) {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(2);
            var running = new AtomicInteger();
            List<Integer> concurrency = new ArrayList<>();
            List<Boolean> cancelled = new ArrayList<>();
            try (ExecutorService executor = policy.apply(permits).executor()) {
                for (int i = 0; i < 30; i++) {
                    executor.execute(() -> {
                        concurrency.add(running.incrementAndGet());
                        cancelled.add(Context.current().isCancelled());
                        simulation.sleepUninterruptibly(1);
                        running.decrementAndGet();
                    });
                }
                Simulation.awaitOthers();
            }

            assertThat(concurrency).hasSize(30).contains(2).allMatch(count -> count <= 2);
            assertThat(cancelled).endsWith(true);
            assertThat(permits.available()).isEqualTo(2);
        });
        assertThat(log.messages()).as("waiting for permits is not being stuck").isEmpty();
    }

    @Test
    void a_late_command_starts_with_its_interrupt_pending() {
        Simulation.inManySchedules(simulation -> {
            try (ExecutorService executor = TIMED.withPermits(Permits.of(1)).executor()) {
                executor.execute(() -> simulation.sleepUninterruptibly(6));
                sleep(1);
                executor.execute(() -> simulation.note("interrupted: " + Thread.interrupted()));
                Simulation.awaitOthers();
            }

            assertThat(simulation.notes()).containsExactly("interrupted: true at 6");
        });
    }

    @Test
    void late_commands_leave_the_tokens_to_those_that_still_have_time() {
        Simulation.inFewSchedules(_ -> {
            var live = new AtomicInteger();
            try (ExecutorService executor = TIMED.withPermits(Permits.of(2)).withRate(Rate.of(1, ofSeconds(1))).executor()) {
                for (int second = 0; second < 60; second++) {
                    for (int i = 0; i < 3; i++) {
                        executor.execute(() -> live.addAndGet(Context.current().isCancelled() ? 0 : 1));
                    }
                    sleep(1);
                }
                Simulation.awaitOthers();
            }

            assertThat(live).hasValueGreaterThanOrEqualTo(60);
        });
    }

    @Test
    void a_late_command_waits_behind_a_later_command_that_still_has_time() {
        Simulation.inManySchedules(simulation -> {
            try (ExecutorService executor = TIMED.withPermits(Permits.of(1)).executor()) {
                executor.execute(() -> simulation.sleepUninterruptibly(6));
                sleep(1);
                executor.execute(() -> simulation.note("late"));
                sleep(4);
                executor.execute(() -> {
                    simulation.note("in time");
                    simulation.sleepUninterruptibly(1);
                });
                Simulation.awaitOthers();
            }

            assertThat(simulation.notes()).containsExactly("in time at 6", "late at 7");
        });
    }

    static Stream<Named<Function<Permits, FanOut>>> pools() {
        Permits older = Permits.of(4);
        return Stream.of(
                named("one pool", TIMED::withPermits),
                named("behind another pool", permits -> TIMED.withPermits(older, permits)),
                named("before another pool", permits -> TIMED.withPermits(permits, Permits.of(4))));
    }

    @ParameterizedTest
    @MethodSource("pools")
    void late_commands_that_ignore_their_cancellation_get_a_twentieth_of_an_overloaded_pool(Function<Permits, FanOut> policy) {
        Simulation.withSchedule(0, simulation -> {
            var inTime = new AtomicInteger();
            var late = new AtomicInteger();
            try (ExecutorService executor = policy.apply(Permits.of(1)).executor()) {
                for (int second = 0; second < 100; second++) {
                    for (int i = 0; i < 2; i++) {
                        executor.execute(() -> {
                            (Context.current().isCancelled() ? late : inTime).incrementAndGet();
                            simulation.sleepUninterruptibly(1);
                        });
                    }
                    sleep(1);
                }

                assertThat(inTime).hasValueGreaterThanOrEqualTo(94);
                assertThat(late).hasValueBetween(4, 6);
                Simulation.awaitOthers();
            }

            assertThat(inTime.get() + late.get()).isEqualTo(200);
        });
    }

    @ParameterizedTest
    @MethodSource("pools")
    void late_commands_that_return_at_once_do_not_pile_up_under_overload(Function<Permits, FanOut> policy) {
        Simulation.withSchedule(0, simulation -> {
            var unstarted = new AtomicInteger();
            try (ExecutorService executor = policy.apply(Permits.of(1)).executor()) {
                for (int second = 0; second < 40; second++) {
                    for (int i = 0; i < 5; i++) {
                        unstarted.incrementAndGet();
                        executor.execute(() -> {
                            unstarted.decrementAndGet();
                            if (!Context.current().isCancelled()) {
                                simulation.sleepUninterruptibly(1);
                            }
                        });
                    }
                    sleep(1);

                    assertThat(unstarted).as("the commands of the last 3 + 2 seconds").hasValueLessThanOrEqualTo(25);
                }
                Simulation.awaitOthers();
            }
        });
    }

    @Test
    void an_executor_with_a_limit_catches_up_after_a_stall_although_a_batch_keeps_its_pool_busy() {
        Simulation.withSchedule(0, simulation -> {
            Permits permits = Permits.of(10);
            Runnable query = () -> simulation.sleepUninterruptibly(simulation.seconds() == 10 ? 30 : 1);
            simulation.runConcurrently(() -> FanOut.limit(12).withPermits(permits)
                    .forEach(Stream.generate(() -> query).takeWhile(_ -> simulation.seconds() < 200), Runnable::run));
            var inTimeAtTheEnd = new AtomicInteger();
            try (ExecutorService executor = FanOut.limit(16).withTimeout(ofSeconds(10)).withPermits(permits).executor()) {
                for (int second = 0; second < 200; second++) {
                    int weight = second < 150 ? 0 : 1;
                    for (int i = 0; i < 2; i++) {
                        executor.execute(() -> {
                            inTimeAtTheEnd.addAndGet(Context.current().isCancelled() ? 0 : weight);
                            query.run();
                        });
                    }
                    sleep(1);
                }
                Simulation.awaitOthers();
            }

            assertThat(inTimeAtTheEnd).hasValue(100);
        });
    }

    @Test
    void P4_a_late_command_does_not_wait_for_the_permit_of_its_own_submitter() {
        Simulation.inFewSchedules(simulation -> {
            Permits permits = Permits.of(1);
            try (ExecutorService executor = TIMED.withPermits(permits).executor()) {
                permits.run(() -> CompletableFuture.runAsync(() -> simulation.note("ran"), executor).join());
                Simulation.awaitOthers();
            }

            assertThat(simulation.notes()).containsExactly("ran at 3");
        });
    }

    @Test
    void shutdownNow_stops_a_late_command_from_waiting() {
        Simulation.inManySchedules(simulation -> {
            Permits permits = Permits.of(1);
            simulation.runConcurrently(() -> permits.run(() -> sleep(60)));
            sleep(1);
            try (ExecutorService executor = TIMED.withPermits(permits).executor()) {
                executor.execute(() -> simulation.note("ran"));
                sleep(9);
                executor.shutdownNow();
                Simulation.awaitOthers();
            }

            assertThat(simulation.notes()).containsExactly("ran at 10");
            assertThat(permits.available()).isOne();
        });
    }
}
