package dev.braid.policy;

import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.TestInternals.limiter;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;

/**
 * Checks used by {@link NestingTableTest}. They cover the concurrency limit and the per-key limit. Tasks are strings, keyed by their first
 * letter.
 */
final class SlotNestingChecks {

    private static final FanOut ONE = FanOut.limit(1);
    private static final FanOut ONE_PER_KEY = FanOut.unlimited().withLimitPer((String task) -> task.charAt(0), 1);
    private static final List<String> TASKS = List.of("a1", "a2", "b1");

    private static void sleepTenSeconds(Simulation simulation, String task) throws InterruptedException {
        simulation.note(task);
        sleep(10);
    }

    /** Records the task, and throws if the simulation has run for less than ten seconds. */
    private static void failInFirstTenSeconds(Simulation simulation, String task) throws IOException {
        simulation.note(task);
        if (simulation.seconds() < 10) {
            throw new IOException("no");
        }
    }

    // Options nested inside the concurrency limit

    static void a_deferred_task_takes_no_slot(Simulation simulation) throws Exception {
        ONE_PER_KEY.withLimit(2).forEach(List.of("a1", "a2", "b1", "c1"), task -> sleepTenSeconds(simulation, task));

        assertThat(simulation.notes().subList(0, 3)).containsExactly("a1 at 0", "b1 at 0", "a2 at 10");
        assertThat(simulation.notes()).hasSize(4).last().isEqualTo("c1 at 10");
    }

    static void the_slot_is_kept_during_the_backoff(Simulation simulation) throws Exception {
        ONE.withRetry(Retry.times(1).backoff(ofSeconds(10))).forEach(List.of("a1", "a2"), task -> failInFirstTenSeconds(simulation, task));

        assertThat(simulation.notes()).containsExactly("a1 at 0", "a1 at 10", "a2 at 10");
    }

    static void the_second_attempt_takes_no_slot(Simulation simulation) throws Exception {
        ONE.withHedge(ofSeconds(1)).forEach(List.of("a1", "a2"), task -> sleepTenSeconds(simulation, task));

        assertThat(simulation.notes()).containsExactly("a1 at 0", "a1 at 1", "a2 at 10", "a2 at 11");
    }

    static void the_slot_is_kept_while_waiting_for_permits(Simulation simulation) throws Exception {
        Permits permits = heldPermits(simulation);

        simulation.noteAt(5, permits::waiting);
        FanOut.limit(2).withPermits(permits).forEach(TASKS, simulation::note);

        assertThat(simulation.notes()).containsExactly("2 at 5", "a1 at 10", "a2 at 10", "b1 at 10");
    }

    /** Returns permits that another thread holds for ten seconds. */
    static Permits heldPermits(Simulation simulation) throws InterruptedException {
        Permits permits = Permits.of(1);
        simulation.runConcurrently(() -> permits.run(() -> sleep(10)));
        while (permits.available() > 0) {
            Polling.pause();
        }
        return permits;
    }

    static void the_slot_is_kept_while_waiting_for_a_token(Simulation simulation) throws Exception {
        Rate rate = Rate.of(1, ofSeconds(10));

        simulation.noteAt(5, limiter(rate)::waiting);
        FanOut.limit(1).withRate(rate).forEach(TASKS, task -> simulation.note("begun"));

        assertThat(simulation.notes()).containsExactly("begun at 0", "1 at 5", "begun at 10", "begun at 20");
    }

    static void the_timeout_excludes_the_wait_for_a_slot_and_does_not_free_the_slot(Simulation simulation) throws Exception {
        assertSlotOutlastsTimeout(simulation, ONE);
    }

    private static void assertSlotOutlastsTimeout(Simulation simulation, FanOut policy) throws InterruptedException {
        policy.withTaskTimeout(ofSeconds(8)).forEach(List.of("a1", "a2"), task -> {
            simulation.note(task);
            sleep(5);
        });
        assertThat(simulation.notes()).containsExactly("a1 at 0", "a2 at 5");

        policy.withTaskTimeout(ofSeconds(8)).forEach(List.of("a3", "a4"), task -> {
            simulation.note(task);
            simulation.sleepUninterruptibly(20);
        });
        assertThat(simulation.notes()).endsWith("a3 at 10", "a4 at 30");
    }

    // Options nested inside the per-key limit

    static void the_per_key_slot_is_kept_during_the_backoff(Simulation simulation) throws Exception {
        ONE_PER_KEY.withRetry(Retry.times(1).backoff(ofSeconds(10))).forEach(TASKS, task -> failInFirstTenSeconds(simulation, task));

        assertThat(simulation.notes()).containsExactly("a1 at 0", "b1 at 0", "a1 at 10", "a2 at 10", "b1 at 10");
    }

    static void the_second_attempt_takes_no_per_key_slot(Simulation simulation) throws Exception {
        ONE_PER_KEY.withHedge(ofSeconds(1)).forEach(TASKS, task -> sleepTenSeconds(simulation, task));

        assertThat(simulation.notes())
                .containsExactly("a1 at 0", "b1 at 0", "a1 at 1", "b1 at 1", "a2 at 10", "a2 at 11");
    }

    static void the_per_key_slot_is_kept_while_waiting_for_permits(Simulation simulation) throws Exception {
        Permits permits = heldPermits(simulation);

        simulation.noteAt(5, permits::waiting);
        ONE_PER_KEY.withPermits(permits).forEach(TASKS, simulation::note);

        assertThat(simulation.notes()).containsExactly("2 at 5", "a1 at 10", "a2 at 10", "b1 at 10");
    }

    static void the_per_key_slot_is_kept_while_waiting_for_a_token(Simulation simulation) throws Exception {
        Rate rate = Rate.of(1, ofSeconds(10));
        FanOut.unlimited().withRate(rate).forEach(List.of("first"), simulation::note);

        simulation.noteAt(5, limiter(rate)::waiting);
        ONE_PER_KEY.withRate(rate).forEach(TASKS, task -> simulation.note("begun"));

        assertThat(simulation.notes())
                .containsExactly("first at 0", "2 at 5", "begun at 10", "begun at 20", "begun at 30");
    }

    static void the_timeout_excludes_the_wait_for_a_per_key_slot_and_does_not_free_the_slot(Simulation simulation)
            throws Exception {
        assertSlotOutlastsTimeout(simulation, ONE_PER_KEY);
    }
}
