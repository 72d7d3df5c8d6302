package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.Rate;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An attempt that is waiting for one limit must not prevent other attempts from using a different limit. */
class LimitIsolationTest {

    private static final FanOut ALL = FanOut.unlimited();

    @ParameterizedTest
    @CsvSource({"true, 20", "false, 20", "true, 5", "false, 5"})
    void a_batch_that_waits_for_its_own_pool_leaves_the_shared_pool_to_others(boolean sharedIsOlder, int sharedSize) {
        inManySchedules(simulation -> {
            Permits older = Permits.of(sharedIsOlder ? sharedSize : 8);
            Permits newer = Permits.of(sharedIsOlder ? 8 : sharedSize);
            Permits shared = sharedIsOlder ? older : newer;
            startBatch(simulation, ALL.withPermits((sharedIsOlder ? newer : older).weighing(2), shared), 30, 10);
            sleep(15);

            assertThat(shared.inUse()).isEqualTo(4);
            assertThat(ALL.withPermits(Permits.of(8), shared).call(simulation::seconds)).isEqualTo(15);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_quiet_tenant_does_not_queue_behind_the_backlogs_of_busy_tenants() {
        inManySchedules(simulation -> {
            Permits shared = Permits.of(4);
            for (int tenant = 0; tenant < 3; tenant++) {
                startBatch(simulation, ALL.withPermits(Permits.of(2), shared), 20, 10);
            }
            sleep(15);

            assertThat(ALL.withPermits(Permits.of(2), shared).call(simulation::seconds)).isLessThanOrEqualTo(30);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_paused_rate_limit_does_not_block_the_pool_even_if_rate_limited_attempts_fill_the_queue() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1).withMaxWaiting(3);
            Rate rate = Rate.of(1, ofSeconds(1));
            rate.pause(ofSeconds(100));
            FanOut paused = ALL.withPermits(pool).withRate(rate);
            startBatch(simulation, paused, 4, 1);
            sleep(1);

            assertThatThrownBy(() -> paused.run(() -> {})).isInstanceOf(QueueFullException.class);
            assertThat(pool.call(simulation::seconds)).isEqualTo(1);
            assertThat(pool.tryRun(() -> {})).isTrue();
            try (var executor = ALL.withPermits(pool).executor()) {
                executor.execute(() -> simulation.note("command"));
            }
            assertThat(simulation.notes()).containsExactly("command at 1");
            Simulation.awaitOthers();
        });
    }

    @Test
    void an_exhausted_pool_neither_blocks_other_users_of_the_rate_limit_nor_causes_a_later_burst() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(3);
            Rate rate = Rate.of(1, ofSeconds(2));
            rate.run(() -> {});
            simulation.runConcurrently(() -> ALL.withPermits(pool).withRate(rate).forEach(nCopies(3, "start"), simulation::note));
            sleep(1);
            startBatch(simulation, ALL.withPermits(pool), 3, 99);
            sleep(9);

            assertThat(rate.call(simulation::seconds)).isEqualTo(10);
            Simulation.awaitOthers();
            assertThat(simulation.notes()).containsExactly("start at 100", "start at 102", "start at 104");

            startBatch(simulation, ALL.withPermits(pool).withRate(rate), 10, 0);
            sleep(1);
            assertThat(pool.inUse()).as("permits in use after the congestion is over").isZero();
            Simulation.awaitOthers();
        });
    }

    @Test
    void P4_a_heavy_attempt_that_needs_several_busy_limits_does_not_starve() {
        inManySchedules(simulation -> {
            Permits first = Permits.of(2);
            Permits second = Permits.of(2);
            Rate rate = Rate.of(1, ofSeconds(1));
            for (FanOut others : List.of(ALL.withPermits(first), ALL.withPermits(second), ALL.withRate(rate))) {
                startBatch(simulation, others.withLimit(5), 200, 3);
                Context.sleep(ofMillis(1_300));
            }

            assertThat(ALL.withPermits(first.weighing(2), second.weighing(2)).withRate(rate).call(simulation::seconds)).isLessThan(60);
            Simulation.awaitOthers();
        });
    }

    @Test
    void reserved_permits_are_released_if_the_wait_for_the_next_pool_takes_too_long() {
        inManySchedules(simulation -> {
            Permits first = Permits.of(1);
            Permits second = Permits.of(1);
            startBatch(simulation, ALL.withPermits(second), 1, 3);
            sleep(1);
            simulation.runConcurrently(() -> ALL.withPermits(first, second).run(() -> simulation.note("both")));
            sleep(1);
            startBatch(simulation, ALL.withPermits(first), 1, 3);
            startBatch(simulation, ALL.withPermits(second), 1, 97);
            sleep(4);

            // The "both" attempt waited 2 seconds to reacquire this permit, and has kept it reserved since second 5.
            first.run(() -> simulation.note("first"));

            Simulation.awaitOthers();
            assertThat(simulation.notes()).containsExactly("first at 9", "both at 100");
        });
    }

    @Test
    void P4_reservations_do_not_stall_nested_calls() {
        inManySchedules(simulation -> {
            Permits outer = Permits.of(2);
            Permits inner = Permits.of(1);
            // Combining the outer pool with a second pool makes attempts queue for the inner pool first.
            ALL.withPermits(outer, Permits.of(1)).run(() -> {});
            startBatch(simulation, FanOut.limit(8).withPermits(outer, inner), 20, 1);

            FanOut.limit(8).withPermits(outer).forEach(nCopies(20, 1), seconds -> inner.run(() -> sleep(seconds)));

            assertThat(simulation.seconds()).isLessThanOrEqualTo(40);
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_queue_bound_holds_across_policies_that_wait_for_the_same_rate() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(2).withMaxWaiting(3);
            Rate shared = Rate.of(1, ofSeconds(1));
            shared.pause(ofSeconds(10));

            ALL.outcomes(nCopies(20, "tenant"), name -> ALL.withPermits(pool).withRate(shared, Rate.of(9, ofSeconds(1))).call(() -> name));

            assertThat(pool.rejected()).isEqualTo(15);
        });
    }

    @Test
    void attempts_that_wait_briefly_for_tokens_do_not_keep_losing_their_permits_to_long_tasks() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            startBatch(simulation, FanOut.limit(1).withPermits(pool), 20, 100);

            ALL.withPermits(pool).withRate(Rate.of(1, ofSeconds(1))).forEach(nCopies(20, "query"), _ -> {});

            assertThat(simulation.seconds()).isLessThan(330);
            Simulation.awaitOthers();
        });
    }

    @Test
    void P4_random_users_of_overlapping_limits_finish_and_leak_no_permits() {
        for (long seed = 0; seed < 150; seed++) {
            var random = new Random(seed);
            List<Permits> pools = random.ints(3, 2, 5).mapToObj(Permits::of).toList();
            Rate rate = Rate.of(4, ofSeconds(1)).burst(1 + random.nextInt(2));

            withSchedule(seed, _ -> ALL.forEach(nCopies(30, "user"), _ -> useRandomly(pools, rate, random)));

            assertThat(pools).as("seed %d", seed).allMatch(pool -> pool.inUse() == 0 && pool.waiting() == 0);
        }
    }

    private static void useRandomly(List<Permits> pools, Rate rate, Random random) throws InterruptedException {
        List<Permits> needed = new ArrayList<>(pools);
        Collections.shuffle(needed, random);
        Permits[] others = needed.subList(1, 1 + random.nextInt(3)).toArray(Permits[]::new);
        Permits view = needed.getFirst().weighing(1 + random.nextInt(2));
        FanOut policy = ALL.withPermits(random.nextInt(4) == 0 ? view.withMaxWaiting(random.nextInt(6)) : view, others);
        policy = random.nextBoolean() ? policy.withRate(rate) : policy;
        policy = random.nextInt(4) == 0 ? policy.withHedge(ofMillis(100)) : policy;
        policy = random.nextInt(3) == 0 ? policy.withTimeout(ofMillis(1 + random.nextInt(5_000))) : policy;
        Context.sleep(ofMillis(100L * random.nextInt(50)));
        try {
            policy.forEach(nCopies(2, "task"), _ -> {
                assertThat(pools).allMatch(pool -> pool.inUse() <= pool.total());
                assertThat(others).allMatch(pool -> pool.inUse() > 0);
                Context.sleep(ofMillis(100L * random.nextInt(5)));
            });
        } catch (DeadlineExceededException | QueueFullException _) {
            // Expected. A timeout or rejection at any point must leave the limits intact.
        }
    }

    private static void startBatch(Simulation simulation, FanOut policy, int tasks, int seconds) {
        simulation.runConcurrently(() -> policy.forEach(nCopies(tasks, seconds), Simulation::sleep));
    }
}
