package dev.braid.executor;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.QueueFullException;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command either runs or is rejected by {@code execute}. A dropped command would leave its future incomplete forever. */
class DroppedCommandsTest {

    private static final int BURST = 20;

    /**
     * Executes one-second commands and counts their outcomes. This class need not be thread-safe, because simulations run one thread at a
     * time.
     */
    private static final class Client {

        private int rejected;
        private int completed;
        private int cancelled;
        private int running;
        private int peak;

        void burst(FanOut policy) throws InterruptedException {
            try (ExecutorService executor = policy.executor()) {
                execute(executor, BURST);
                Simulation.awaitOthers(); // waits in virtual time, whereas close() would wait in real time
            }
        }

        void execute(ExecutorService executor, int commands) {
            for (int id = 0; id < commands; id++) {
                try {
                    executor.execute(new Query(this, id));
                } catch (QueueFullException _) {
                    rejected++;
                }
            }
        }

        void assertCounts(int expectedCompleted, int expectedRejected) {
            assertThat(List.of(completed, rejected, cancelled))
                    .as("completed, rejected and cancelled")
                    .containsExactly(expectedCompleted, expectedRejected, 0);
        }
    }

    private record Query(Client client, int id) implements Runnable {

        @Override
        public void run() {
            client.peak = Math.max(client.peak, ++client.running);
            try {
                sleep(1);
                client.completed++;
            } catch (InterruptedException | RuntimeException _) {
                client.cancelled++;
            } finally {
                client.running--;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({ // in the last four rows, the concurrency limit keeps the queue from overflowing
        "100, 2, 1, 3, 5", "100, 2, 1, 0, 2", "100, 5, 2, 3, 5", "6, 2, 1, 3, 5",
        "5, 2, 1, 3, 20", "2, 2, 1, 3, 20", "2, 2, 1, 0, 20", "2, 4, 2, 0, 20",
    })
    void execute_rejects_exactly_the_commands_that_would_overflow_the_queue(int limit, int permits, int weight, int bound, int accepted) {
        inManySchedules(_ -> {
            Permits pool = Permits.of(permits).weighing(weight).withMaxWaiting(bound);
            var client = new Client();

            client.burst(FanOut.limit(limit).withPermits(pool));

            client.assertCounts(accepted, BURST - accepted);
            assertThat(client.peak).isEqualTo(2);
            assertThat(pool.rejected()).isEqualTo(BURST - accepted);
        });
    }

    @ParameterizedTest
    @CsvSource({"0, 20", "2, 5", "9, 4"})
    void a_cost_function_determines_how_many_commands_fit(int cost, int accepted) {
        inManySchedules(_ -> {
            var client = new Client();

            client.burst(FanOut.unlimited().withPermits(Permits.of(4).weighing(_ -> cost).withMaxWaiting(3)));

            client.assertCounts(accepted, BURST - accepted);
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "5, 20", "10, 10", "20, 5"})
    void commands_waiting_for_a_per_key_limit_do_not_count_toward_the_queue_bound(int keys, int accepted) {
        inManySchedules(_ -> {
            var client = new Client();
            List<Integer> asked = new ArrayList<>();

            client.burst(FanOut.unlimited().withPermits(Permits.of(2).withMaxWaiting(3)).withLimitPer((Query query) -> {
                asked.add(query.id);
                return "host " + (query.id % keys);
            }, 1));

            client.assertCounts(accepted, BURST - accepted);
            assertThat(client.peak).isEqualTo(Math.min(keys, 2));
            assertThat(asked).hasSize(BURST).isSorted();
        });
    }

    @ParameterizedTest
    @CsvSource({"5, 20", "6, 5"})
    void commands_waiting_for_another_pool_do_not_count_toward_the_queue_bound(int firstPool, int accepted) {
        inManySchedules(_ -> {
            var client = new Client();

            client.burst(FanOut.unlimited().withPermits(Permits.of(firstPool), Permits.of(2).withMaxWaiting(3)));

            client.assertCounts(accepted, BURST - accepted);
        });
    }

    @Test
    void a_command_is_accepted_if_the_policy_retries_rejections() {
        Retry retry = Retry.times(BURST).on(QueueFullException.class).backoff(ofSeconds(2));
        inManySchedules(_ -> {
            var client = new Client();

            client.burst(FanOut.unlimited().withPermits(Permits.of(2).withMaxWaiting(3)).withRetry(retry));

            client.assertCounts(BURST, 0);
        });
    }

    @Test
    void a_broad_retry_rule_does_not_turn_load_shedding_off() {
        inManySchedules(_ -> {
            var client = new Client();

            client.burst(FanOut.unlimited().withPermits(Permits.of(2).withMaxWaiting(3)).withRetry(Retry.times(2).on(Exception.class)));

            client.assertCounts(5, BURST - 5);
        });
    }

    @Test
    void a_command_whose_cost_cannot_be_computed_is_rejected() {
        try (ExecutorService executor = FanOut.limit(1).withPermits(Permits.of(1).weighing(_ -> fail(1)).withMaxWaiting(1)).executor()) {
            assertThatThrownBy(() -> executor.execute(() -> {}))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasCauseInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void P4_a_blocked_key_or_cost_function_does_not_block_other_submitters() {
        inManySchedules(simulation -> {
            Function<Query, Integer> slow = query -> {
                simulation.sleepUninterruptibly(query.id);
                return 1;
            };
            Permits pool = Permits.of(2).withMaxWaiting(3).<Query>weighing(slow::apply);
            var client = new Client();

            try (ExecutorService executor = FanOut.unlimited().withPermits(pool).withLimitPer(slow, 2).executor()) {
                simulation.runConcurrently(() -> executor.execute(new Query(client, 10)));
                // Submits once while the other thread is in the key function, and once while that thread is in the cost function.
                for (int second : List.of(7, 14)) {
                    sleep(7);
                    client.execute(executor, 1);
                    assertThat(simulation.seconds()).isEqualTo(second);
                }
                Simulation.awaitOthers();
            }
        });
    }

    @Test
    void tasks_that_wait_for_a_backoff_or_another_pool_do_not_fill_the_queue_for_other_executors() {
        inManySchedules(simulation -> {
            Permits exhausted = Permits.of(5);
            Permits pool = Permits.of(2).withMaxWaiting(3);
            FanOut retrying = FanOut.limit(5).withPermits(pool).withRetry(Retry.times(1).backoff(ofSeconds(60)));
            for (FanOut stuck : List.of(retrying, FanOut.limit(5).withPermits(exhausted, pool))) {
                simulation.runConcurrently(() -> exhausted.weighing(5).run(() -> sleep(60)));
                sleep(1);
                var client = new Client();

                try (ExecutorService executor = stuck.executor()) {
                    for (int i = 0; i < BURST; i++) {
                        var _ = executor.submit(() -> fail("service"));
                    }
                    sleep(1);
                    client.burst(FanOut.unlimited().withPermits(pool));
                }

                client.assertCounts(5, BURST - 5);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6, 100})
    void overloaded_executors_that_share_a_pool_never_exceed_its_permits(int limit) {
        inManySchedules(_ -> {
            FanOut policy = FanOut.limit(limit).withPermits(Permits.of(2).withMaxWaiting(3));
            var client = new Client();

            try (ExecutorService one = policy.executor(); ExecutorService other = policy.executor()) {
                for (int second = 0; second < 10; second++) {
                    client.execute(one, 4);
                    client.execute(other, 4);
                    sleep(1); // the next commands arrive just as others finish
                }
                Simulation.awaitOthers();
            }

            client.assertCounts(80 - client.rejected, client.rejected);
            assertThat(client.completed).isGreaterThanOrEqualTo(20);
            assertThat(client.peak).isEqualTo(2);
        });
    }

    @Test
    void concurrent_submitters_fill_the_queue_exactly() throws InterruptedException {
        var released = new CompletableFuture<Boolean>();
        List<Outcome<CompletableFuture<Boolean>>> submissions;
        try (ExecutorService executor = FanOut.limit(6).withPermits(Permits.of(2).withMaxWaiting(3)).executor()) {
            submissions = FanOut.unlimited().outcomes(nCopies(200, ""),
                    _ -> CompletableFuture.supplyAsync(() -> released.join() && !Context.current().isCancelled(), executor));
            released.complete(true);
        }

        assertThat(Outcomes.successes(submissions)).hasSize(5).allMatch(future -> future.getNow(false));
        assertThat(Outcomes.failures(submissions)).hasOnlyElementsOfType(QueueFullException.class);
    }

    @Test
    void submitted_tasks_count_toward_the_bound_but_are_rejected_through_their_futures() {
        inManySchedules(_ -> {
            var client = new Client();
            List<Future<?>> futures;

            try (ExecutorService executor = FanOut.limit(6).withPermits(Permits.of(2).withMaxWaiting(3)).executor()) {
                futures = IntStream.range(0, 6).<Future<?>>mapToObj(id -> executor.submit(new Query(client, id))).toList();
                client.execute(executor, 1);
                Simulation.awaitOthers();
            }

            client.assertCounts(5, 1);
            assertThat(futures).filteredOn(future -> future.state() == Future.State.FAILED)
                    .singleElement()
                    .matches(future -> future.exceptionNow() instanceof QueueFullException);
        });
    }

    @Test
    void tasks_give_up_their_places_in_the_queue_even_if_they_never_run() {
        inManySchedules(_ -> {
            Permits pool = Permits.of(2).withMaxWaiting(3);
            var earlier = new Client();
            try (ExecutorService executor = FanOut.limit(4).withPermits(pool).withTimeout(ofMillis(500)).executor()) {
                earlier.execute(executor, 5);
                executor.submit(() -> "cancelled").cancel(false);
                var _ = executor.submit(() -> "misses its deadline");
                sleep(1);
                earlier.execute(executor, BURST);
                assertThat(executor.shutdownNow()).hasSizeGreaterThanOrEqualTo(BURST - 4);
                assertThatThrownBy(() -> earlier.execute(executor, 1)).hasMessageContaining("shut down");
                Simulation.awaitOthers();
            }
            earlier.burst(FanOut.unlimited().withPermits(pool, Permits.of(1).withMaxWaiting(0)));
            var client = new Client();

            client.burst(FanOut.unlimited().withPermits(pool));

            client.assertCounts(5, BURST - 5);
        });
    }

    @Test
    void P4_an_accepted_command_that_later_finds_the_queue_full_runs_in_a_cancelled_context() throws Exception {
        Permits pool = Permits.of(1).withMaxWaiting(0);
        var taken = new CompletableFuture<Boolean>();
        Propagator delaying = () -> () -> {
            taken.join();
            return () -> {};
        };
        try (ExecutorService executor = FanOut.limit(1).withPermits(pool).withPropagator(delaying).executor()) {
            var cause = CompletableFuture.supplyAsync(() -> Context.current().cause(), executor);

            pool.run(() -> {
                taken.complete(true);
                executor.shutdown();
                executor.awaitTermination(1, TimeUnit.DAYS);
            });

            assertThat(cause.resultNow()).containsInstanceOf(QueueFullException.class);
        }
    }

    private static <V> V fail(V ignored) {
        throw new IllegalStateException("broken: " + ignored);
    }

    static Stream<FanOut> policiesThatFailBeforeTheFunction() {
        FanOut policy = FanOut.limit(1);
        Propagator unsettable = () -> () -> fail(() -> {});
        Propagator onlyDetached = new Propagator() {
            @Override
            public Snapshot capture() {
                return fail(Snapshot.NOTHING);
            }

            @Override
            public Snapshot captureDetached() {
                return Snapshot.NOTHING;
            }
        };
        return Stream.of(
                policy.withPermits(Permits.of(1).weighing(_ -> fail(1))),
                policy.withPermits(Permits.of(1).weighing(_ -> fail(1))).withRetry(Retry.times(2)),
                policy.withPermits(Permits.of(1).withMaxWaiting(1)).withLimitPer(_ -> fail(1), 1),
                policy.withRate(Rate.of(1, ofSeconds(1)).weighing(_ -> fail(1))),
                policy.withPropagator(unsettable),
                policy.withPropagator(unsettable).withTimeout(ofHours(1)),
                policy.withPropagator(onlyDetached).withTimeout(ofHours(1)));
    }

    @ParameterizedTest
    @MethodSource("policiesThatFailBeforeTheFunction")
    void P4_a_command_runs_once_in_a_cancelled_context_if_setting_up_its_attempt_fails(FanOut policy) {
        List<String> runs = new ArrayList<>();

        try (ExecutorService executor = policy.executor()) {
            executor.execute(() -> runs.add(Context.current().cause() + ", interrupted: " + Thread.interrupted()));
        }

        assertThat(runs).singleElement().asString().contains("broken", "interrupted: true");
    }
}
