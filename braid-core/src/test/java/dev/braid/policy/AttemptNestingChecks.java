package dev.braid.policy;

import static dev.braid.policy.SlotNestingChecks.heldPermits;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.TestInternals.limiter;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Checks used by {@link NestingTableTest}. They cover the options that wrap an attempt, and the deadline that encloses those options. */
final class AttemptNestingChecks {

    private static final FanOut ANY = FanOut.unlimited();

    private AttemptNestingChecks() {}

    private static Duration remaining() {
        return Context.current().remaining().orElseThrow();
    }

    private static void assertFree(Permits permits, int count) {
        assertThat(permits.available()).isEqualTo(count);
        assertThat(permits.waiting()).isZero();
    }

    /** Returns a rate limit of one token every five seconds, with its first token already consumed. */
    private static Rate usedRate() throws InterruptedException {
        Rate rate = Rate.of(1, ofSeconds(5));
        rate.run(() -> {});
        return rate;
    }

    // Options nested inside the deadline

    static void no_backoff_outlasts_the_deadline(Simulation simulation) {
        FanOut policy = ANY.withTimeout(ofSeconds(1)).withRetry(Retry.times(1).backoff(ofMinutes(1)));

        assertThatThrownBy(() -> policy.map(List.of(1), task -> {
                    throw new IOException("no");
                }))
                .isInstanceOf(IOException.class);
        assertThat(simulation.seconds()).isZero();
    }

    static void both_attempts_are_cancelled_at_the_deadline(Simulation simulation) {
        FanOut policy = ANY.withTimeout(ofSeconds(2)).withHedge(ofSeconds(1));

        assertThatThrownBy(() -> policy.forEach(List.of(1), task -> {
                    try {
                        sleep(20);
                    } finally {
                        simulation.note("ended");
                    }
                }))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.notes()).containsExactly("ended at 2", "ended at 2");
    }

    static void no_wait_for_permits_outlasts_the_deadline(Simulation simulation) throws Exception {
        Permits permits = heldPermits(simulation);

        assertThatThrownBy(() -> ANY.withTimeout(ofSeconds(1)).withPermits(permits).forEach(List.of("begun"), simulation::note))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.seconds()).isEqualTo(1);
        assertThat(permits.waiting()).isZero();
        sleep(10);
        assertFree(permits, 1);
        assertThat(simulation.notes()).isEmpty();
    }

    static void no_wait_for_a_token_outlasts_the_deadline(Simulation simulation) throws Exception {
        Rate rate = usedRate();

        assertThatThrownBy(() -> ANY.withTimeout(ofSeconds(1)).withRate(rate).forEach(List.of("begun"), simulation::note))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.seconds()).isEqualTo(1);
        assertThat(limiter(rate).waiting()).isZero();
        ANY.withRate(rate).forEach(List.of("next"), simulation::note);
        assertThat(simulation.notes()).containsExactly("next at 5");
    }

    static void the_earlier_of_the_deadline_and_the_timeout_cancels_the_attempt(Simulation simulation) {
        FanOut policy = ANY.withTimeout(ofSeconds(2));

        assertThatThrownBy(() -> policy.withTaskTimeout(ofSeconds(1)).forEach(List.of(20), Simulation::sleep))
                .isInstanceOf(TaskTimeoutException.class);
        assertThat(simulation.seconds()).isEqualTo(1);
        assertThatThrownBy(() -> policy.withTaskTimeout(ofSeconds(3)).forEach(List.of(20), Simulation::sleep))
                .isInstanceOf(DeadlineExceededException.class);
        assertThat(simulation.seconds()).isEqualTo(3);
        assertThatThrownBy(() -> policy.withTaskTimeout(ofSeconds(2)).forEach(List.of(20), Simulation::sleep))
                .isInstanceOf(DeadlineExceededException.class);
    }

    // Options nested inside a retry

    static void each_attempt_is_hedged_separately(Simulation simulation) throws Exception {
        FanOut policy = ANY.withRetry(Retry.times(1)).withHedge(ofSeconds(1));

        List<Outcome<String>> outcomes = policy.outcomes(List.of(1), task -> {
            simulation.note("begun");
            if (simulation.seconds() == 5) {
                return "fourth";
            }
            sleep(3);
            throw new IOException("no");
        });

        assertThat(outcomes).containsExactly(new Outcome.Success<>("fourth", 2));
        assertThat(simulation.notes()).containsExactly("begun at 0", "begun at 1", "begun at 4", "begun at 5");
    }

    static void no_permit_is_held_during_a_backoff(Simulation simulation) {
        Permits permits = Permits.of(2);
        FanOut policy = ANY.withRetry(Retry.times(1).backoff(ofSeconds(10)))
                .withPermits(permits)
                .withObserver(new Observer() {
                    @Override
                    public void taskRetried(Task task, Outcome<?> attempt, Duration backOff) {
                        takeInBackOff(permits, simulation); // succeeds only if this thread holds no permit
                    }
                });

        simulation.noteAt(5, permits::available);
        assertThatThrownBy(() -> policy.forEach(List.of(1), task -> {
                    simulation.note(permits.available());
                    throw new IOException("no");
                }))
                .isInstanceOf(IOException.class);
        assertThat(simulation.notes()).containsExactly("1 at 0", "took one of 2 at 0", "2 at 5", "1 at 10");
        assertFree(permits, 2);
    }

    private static void takeInBackOff(Permits permits, Simulation simulation) {
        int available = permits.available();
        try {
            permits.run(() -> simulation.note("took one of " + available));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static void each_attempt_consumes_a_token(Simulation simulation) {
        Rate rate = Rate.of(1, ofSeconds(5));

        assertThatThrownBy(() -> ANY.withRetry(Retry.times(2)).withRate(rate).forEach(List.of(1), task -> {
                    simulation.note("begun");
                    throw new IOException("no");
                }))
                .isInstanceOf(IOException.class);
        assertThat(simulation.notes()).containsExactly("begun at 0", "begun at 5", "begun at 10");
    }

    static void each_attempt_gets_the_full_timeout(Simulation simulation) throws Exception {
        FanOut policy = ANY.withRetry(Retry.times(1)).withTaskTimeout(ofSeconds(2));

        List<String> results = policy.map(List.of(1), task -> {
            simulation.note(remaining());
            if (simulation.seconds() == 0) {
                sleep(20);
            }
            return "second";
        });

        assertThat(results).containsExactly("second");
        assertThat(simulation.notes()).containsExactly("PT2S at 0", "PT2S at 2");
    }

    // Options nested inside a hedge

    static void the_second_attempt_takes_its_own_permits(Simulation simulation) throws Exception {
        Permits permits = Permits.of(2);

        ANY.withHedge(ofSeconds(1)).withPermits(permits).forEach(List.of(1), task -> {
            simulation.note(permits.available());
            sleep(3);
        });

        assertThat(simulation.notes()).containsExactly("1 at 0", "0 at 1");
        assertFree(permits, 2);
    }

    static void the_second_attempt_consumes_its_own_token(Simulation simulation) throws Exception {
        Rate rate = Rate.of(1, ofSeconds(5));

        simulation.noteAt(3, limiter(rate)::waiting);
        ANY.withHedge(ofSeconds(1)).withRate(rate).forEach(List.of(1), task -> {
            simulation.note("begun");
            sleep(10);
        });

        assertThat(simulation.notes()).containsExactly("begun at 0", "1 at 3", "begun at 5");
    }

    static void the_second_attempt_has_its_own_timeout(Simulation simulation) {
        FanOut policy = ANY.withHedge(ofSeconds(1)).withTaskTimeout(ofSeconds(3));

        assertThatThrownBy(() -> policy.forEach(List.of(1), task -> {
                    simulation.note(remaining());
                    try {
                        sleep(20);
                    } finally {
                        simulation.note("ended");
                    }
                }))
                .isInstanceOf(TaskTimeoutException.class);
        assertThat(simulation.notes()).containsExactly("PT3S at 0", "PT3S at 1", "ended at 3", "ended at 4");
    }

    // Options nested inside permits and rate limits

    static void an_attempt_releases_its_permits_while_it_waits_for_a_token(Simulation simulation) throws Exception {
        Permits permits = Permits.of(2);
        Rate rate = usedRate();

        simulation.noteAt(3, permits::available);
        ANY.withPermits(permits).withRate(rate).forEach(List.of(1), task -> simulation.note(permits.available()));

        assertThat(simulation.notes()).containsExactly("2 at 3", "1 at 5");
        assertFree(permits, 2);
    }

    static void the_timeout_excludes_the_wait_for_permits_and_does_not_release_them(Simulation simulation) throws Exception {
        Permits permits = heldPermits(simulation);
        FanOut policy = ANY.withPermits(permits).withTaskTimeout(ofSeconds(1));

        simulation.noteAt(15, permits::available);
        policy.forEach(List.of(1), task -> {
            simulation.note(remaining());
            simulation.sleepUninterruptibly(10);
        });

        assertThat(simulation.notes()).containsExactly("PT1S at 10", "0 at 15");
        assertThat(simulation.seconds()).isEqualTo(20);
        assertFree(permits, 1);
    }

    static void waiting_for_a_token_does_not_count_toward_the_timeout(Simulation simulation) throws Exception {
        Rate rate = usedRate();

        ANY.withRate(rate).withTaskTimeout(ofSeconds(1)).forEach(List.of(1), task -> simulation.note(remaining()));

        assertThat(simulation.notes()).containsExactly("PT1S at 5");
    }
}
