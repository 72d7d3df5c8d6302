package dev.braid.limits;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Rate;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An attempt may release its permits to wait for another limit. Such an attempt neither hangs nor starves, and remains subject to the queue
 * bound.
 */
class JointLimitsTest {

    private static final FanOut ALL = FanOut.unlimited();

    @Test
    void P4_calls_that_nest_pools_in_creation_order_finish() {
        inManySchedules(simulation -> {
            Permits jobs = Permits.of(2);
            Permits files = Permits.of(1);
            Permits gpu = Permits.of(1);
            startAt(simulation, 0, () -> gpu.run(() -> sleep(10)));
            startAt(simulation, 1, () -> ALL.withPermits(jobs, gpu).run(() -> sleep(1)));
            startAt(simulation, 2, () -> ALL.withPermits(jobs, files, gpu).run(() -> sleep(1)));
            sleep(3);

            ALL.withPermits(jobs).forEach(List.of(1, 2), _ -> {
                sleep(20);
                ALL.withPermits(files, gpu).run(() -> simulation.note("nested"));
            });

            Simulation.awaitOthers();
            assertThat(simulation.notes()).hasSize(2).contains("nested at 23");
        });
    }

    @Test
    void P4_heavy_attempts_with_two_rates_do_not_wait_for_a_whole_batch() {
        inFewSchedules(simulation -> {
            Permits database = Permits.of(10);
            Rate reportRate = Rate.of(1, ofSeconds(1));
            Rate apiRate = Rate.of(10, ofSeconds(1));
            FanOut reports = FanOut.limit(8).withPermits(database.weighing(5)).withRate(reportRate, apiRate);
            FanOut batch = FanOut.limit(32).withPermits(database).withRate(apiRate);
            startAt(simulation, 2, () -> batch.forEach(nCopies(600, ofMillis(100)), Context::sleep));

            reports.forEach(nCopies(20, ofMillis(100)), Context::sleep);

            assertThat(simulation.seconds()).isLessThan(30);
            Simulation.awaitOthers();
        });
    }

    @Test
    void writers_that_run_one_at_a_time_pass_their_connection_permit_to_the_next_writer() {
        inManySchedules(simulation -> {
            Permits connections = Permits.of(4);
            Permits writer = Permits.of(1);
            startAt(simulation, 1, () -> ALL.withPermits(connections).forEach(nCopies(12, 100), Simulation::sleep));

            ALL.withPermits(connections, writer).forEach(nCopies(30, 2), Simulation::sleep);

            assertThat(simulation.seconds()).isEqualTo(60);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_rate_limited_batch_keeps_most_of_its_throughput_while_sharing_a_pool_with_long_tasks() {
        withSchedule(0, simulation -> {
            Permits pool = Permits.of(10);
            var random = new Random(1);
            startAt(simulation, 1, () -> FanOut.limit(12).withPermits(pool).forEach(nCopies(150, 10_000), mean -> work(random, mean)));

            ALL.withPermits(pool).withRate(Rate.of(20, ofSeconds(1))).forEach(nCopies(800, 10), mean -> work(random, mean));

            assertThat(simulation.seconds()).as("elapsed seconds (40 with the rate limit alone)").isLessThan(75);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_stall_does_not_make_a_batch_hoard_permits() {
        inFewSchedules(simulation -> {
            Permits pool = Permits.of(10);
            FanOut batch = FanOut.limit(32).withPermits(pool).withRate(Rate.of(1, ofSeconds(1)));
            startAt(simulation, 0, () -> batch.forEach(nCopies(100, ofMillis(100)), Context::sleep));
            sleep(5);
            ALL.withPermits(pool).forEach(nCopies(10, 30), Simulation::sleep);
            sleep(10); // wait until the ten attempts that the stall delayed have received their tokens

            for (int i = 0; i < 40; i++) {
                Context.sleep(ofMillis(1_010));
                assertThat(pool.available()).isGreaterThanOrEqualTo(8);
            }
            Simulation.awaitOthers();
        });
    }

    @ParameterizedTest(name = "the first one gets its tokens: {0}")
    @ValueSource(booleans = {false, true})
    void small_prompts_overtake_large_prompts_that_cannot_get_their_tokens_in_time(boolean firstFits) {
        inManySchedules(simulation -> {
            Rate tokens = Rate.slidingWindow(30_000, ofMinutes(1)).weighing(Integer::longValue);
            FanOut prompts = ALL.withPermits(Permits.of(4)).withRate(tokens);
            prompts.forEach(List.of(firstFits ? 1 : 5_000), _ -> {});
            tokens.pause(ofSeconds(firstFits ? 1 : 0));
            for (int i = 0; i < 6; i++) {
                startAt(simulation, 0, () -> send(prompts, ofSeconds(58), firstFits ? 16_000 : 28_000));
            }
            sleep(2);

            assertThat(ALL.map(nCopies(10, 200), size -> send(prompts, ofSeconds(50), size))).containsOnly(true);
            Simulation.awaitOthers();
        });
    }

    @Test
    void an_attempt_that_costs_no_tokens_overtakes_attempts_waiting_for_the_rate_limit() {
        inManySchedules(simulation -> {
            FanOut policy = ALL.withPermits(Permits.of(2)).withRate(Rate.of(1, ofSeconds(10)).weighing(Integer::longValue));
            startAt(simulation, 0, () -> policy.forEach(nCopies(8, 1), _ -> {}));
            sleep(1);

            assertThat(policy.map(List.of(0), _ -> simulation.seconds())).containsExactly(1L);
            Simulation.awaitOthers();
        });
    }

    @Test
    void an_attempt_that_is_reacquiring_its_permits_counts_as_waiting() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            FanOut policy = loseThePermitsDuringAPause(simulation, pool);
            simulation.noteAt(30, pool::waiting);

            policy.run(() -> simulation.note("started"));

            assertThat(simulation.notes()).containsExactly("1 at 30", "started at 61");
        });
    }

    @Test
    void an_attempt_that_cannot_reacquire_its_permits_is_rejected_if_the_queue_bound_is_zero() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1).withMaxWaiting(0);

            runOrNoteRejection(simulation, loseThePermitsDuringAPause(simulation, pool), "first");

            assertThat(simulation.notes()).containsExactly("first rejected at 10");
            assertThat(pool.rejected()).isEqualTo(1);
            Simulation.awaitOthers();
        });
    }

    @Test
    void an_attempt_that_returns_to_a_full_queue_displaces_the_newest_waiter() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1).withMaxWaiting(2);
            startAt(simulation, 2, () -> runOrNoteRejection(simulation, ALL.withPermits(pool), "second"));
            startAt(simulation, 3, () -> runOrNoteRejection(simulation, ALL.withPermits(pool), "third"));

            runOrNoteRejection(simulation, loseThePermitsDuringAPause(simulation, pool), "first");

            Simulation.awaitOthers();
            assertThat(simulation.notes()).containsExactly("third rejected at 10", "first at 61", "second at 61");
        });
    }

    @Test
    void a_task_passed_to_execute_may_wait_to_reacquire_permits_but_a_task_passed_to_submit_is_rejected() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(2).withMaxWaiting(0);

            try (var executor = loseThePermitsDuringAPause(simulation, pool).executor()) {
                executor.execute(() -> simulation.note("command, cancelled: " + Context.current().isCancelled()));
                var future = executor.submit(() -> true);
                sleep(20);

                assertThat(future.exceptionNow()).isInstanceOf(QueueFullException.class);
                sleep(60); // otherwise close() would wait in real time
            }

            assertThat(simulation.notes()).containsExactly("command, cancelled: false at 61");
        });
    }

    @Test
    void attempts_waiting_for_a_paused_rate_do_not_block_other_calls_that_use_the_same_pools() {
        inManySchedules(simulation -> {
            Permits quiet = Permits.of(2);
            Permits busy = Permits.of(2);
            Permits global = Permits.of(2).withMaxWaiting(10);
            Rate rate = Rate.of(1, ofSeconds(1));
            rate.pause(ofSeconds(100));
            startAt(simulation, 0, () -> ALL.withPermits(busy, global).withRate(rate).forEach(nCopies(4, "call"), _ -> {}));
            startAt(simulation, 1, () -> ALL.withPermits(quiet, global).withRate(rate).forEach(nCopies(4, "call"), _ -> {}));
            sleep(2);

            assertThat(global.waiting()).isEqualTo(2);
            assertThat(ALL.withPermits(quiet, global).call(simulation::seconds)).isEqualTo(2);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_running_batch_moves_its_backlog_to_its_own_pool_when_a_second_tenant_appears() {
        inManySchedules(simulation -> {
            Permits global = Permits.of(2);
            FanOut batch = FanOut.limit(16).withPermits(global, Permits.of(2));
            FanOut second = ALL.withPermits(global, Permits.of(2));
            startAt(simulation, 0, () -> batch.forEach(nCopies(100, 1), Simulation::sleep));
            sleep(1);
            second.run(() -> {});
            sleep(20);
            long arrival = simulation.seconds();

            assertThat(second.call(simulation::seconds) - arrival).isLessThanOrEqualTo(1);
            Simulation.awaitOthers();
        });
    }

    @Test
    void an_attempt_that_needs_no_permits_skips_the_queues_of_all_its_pools() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            startAt(simulation, 0, () -> ALL.withPermits(pool).forEach(nCopies(2, 10), Simulation::sleep));
            sleep(1);

            assertThat(ALL.withPermits(pool.weighing(_ -> 0), Permits.of(1).weighing(_ -> 0)).call(simulation::seconds)).isEqualTo(1);
            Simulation.awaitOthers();
        });
    }

    @Test
    void reserved_permits_cause_no_rejections_for_a_batch_that_fits_in_the_pool() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(4).withMaxWaiting(0);
            Rate rate = Rate.of(1, ofSeconds(2));
            rate.run(() -> {});
            startAt(simulation, 1, () -> pool.weighing(4).run(() -> sleep(60)));
            // This attempt is slow to reacquire its permit, so later attempts get a lease: they keep permits reserved while they wait.
            ALL.withPermits(pool.withMaxWaiting(1)).withRate(rate).run(() -> {});

            FanOut.limit(4).withPermits(pool, Permits.of(1)).withRate(rate).forEach(nCopies(20, 1), Simulation::sleep);

            assertThat(pool.rejected()).isZero();
        });
    }

    @Test
    void the_right_to_reserve_permits_does_not_carry_over_to_attempts_with_other_limits() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            loseThePermitsDuringAPause(simulation, pool).run(() -> {});
            FanOut other = ALL.withPermits(pool).withRate(Rate.of(1, ofSeconds(30)));
            startAt(simulation, 0, () -> other.forEach(nCopies(2, "call"), _ -> {}));
            sleep(1);

            assertThat(pool.call(simulation::seconds)).isEqualTo(62);
            Simulation.awaitOthers();
        });
    }

    @Test
    void growing_a_pool_drains_a_queue_that_is_backed_up_behind_a_rate_limit() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(2);
            startAt(simulation, 0, () -> ALL.withPermits(pool).withRate(Rate.of(1, ofMinutes(1))).forEach(nCopies(5, "call"), _ -> {}));
            sleep(1);
            assertThat(pool.waiting()).isEqualTo(2);

            pool.resize(4);

            assertThat(pool.waiting()).isZero();
            Simulation.awaitOthers();
        });
    }

    /** Returns a policy whose rate is paused until second 10. Another thread holds the whole pool from second 1 to second 61. */
    private static FanOut loseThePermitsDuringAPause(Simulation simulation, Permits pool) {
        Rate rate = Rate.of(1, ofSeconds(1));
        rate.pause(ofSeconds(10));
        startAt(simulation, 1, () -> pool.weighing(pool.total()).run(() -> sleep(60)));
        return ALL.withPermits(pool).withRate(rate);
    }

    private static void runOrNoteRejection(Simulation simulation, FanOut policy, String name) throws InterruptedException {
        try {
            policy.run(() -> simulation.note(name));
        } catch (QueueFullException _) {
            simulation.note(name + " rejected");
        }
    }

    private static boolean send(FanOut prompts, Duration timeout, int tokens) throws InterruptedException {
        try {
            prompts.withTimeout(timeout).forEach(List.of(tokens), _ -> sleep(1));
            return true;
        } catch (DeadlineExceededException _) {
            return false;
        }
    }

    private static void work(Random random, int meanMillis) throws InterruptedException {
        Context.sleep(ofNanos((long) (1e6 * meanMillis * random.nextExponential())));
    }

    private static void startAt(Simulation simulation, int second, TaskRunnable<Exception> block) {
        simulation.runConcurrently(() -> {
            sleep(second);
            block.run();
        });
    }
}
