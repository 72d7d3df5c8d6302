package dev.braid.spec;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An attempt releases its permits after its outcome has taken effect (P3), but before any user callback runs. Callbacks run after the
 * release because they may need the same permits (P4).
 */
class PermitsSpecTest {

    private static final int CALLS = 200;

    private final Permits one = Permits.of(1);
    private final FanOut policy = FanOut.unlimited().withPermits(one);

    private void acquireAndReleasePermit() {
        try {
            one.run(() -> {});
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    static Stream<Combination> failFastUnlimited() {
        return Combination.unlimited().filter(Combination::isFailFast);
    }

    @ParameterizedTest
    @MethodSource("failFastUnlimited")
    void P3_tasks_waiting_for_a_permit_do_not_start_after_the_first_failure(Combination combination) {
        var began = new AtomicInteger();

        for (int call = 0; call < CALLS; call++) {
            assertThatThrownBy(() -> combination.run(policy, 3, _ -> {
                began.incrementAndGet();
                throw new IOException("disk on fire");
            })).satisfies(thrown -> assertThat(combination.unwrapped(thrown)).isInstanceOf(IOException.class));
        }

        assertThat(began).hasValue(CALLS);
    }

    static Stream<Arguments> policiesForAttempts() {
        return Stream.of(
                Arguments.of("a retry", FanOut.unlimited().withRetry(Retry.times(1)), 2),
                Arguments.of("an observed retry", FanOut.unlimited().withRetry(Retry.times(1)).withObserver(new Observer() {}), 2),
                Arguments.of("an observed hedge", FanOut.unlimited().withHedge(ofMinutes(1)).withObserver(new Observer() {}), 1),
                Arguments.of("a timeout", FanOut.unlimited().withTaskTimeout(ofMinutes(1)), 1),
                Arguments.of("a hedge", FanOut.unlimited().withHedge(ofMinutes(1)), 1));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("policiesForAttempts")
    void P3_attempts_waiting_for_a_permit_do_not_start_after_a_task_fails_its_last_attempt(String name, FanOut attempts, int number) {
        for (int call = 0; call < CALLS; call++) {
            var attemptsOfTask = new AtomicIntegerArray(3);
            var failed = new AtomicBoolean();
            var late = new AtomicBoolean();

            assertThatThrownBy(() -> attempts.withPermits(one).forEach(List.of(0, 1, 2), task -> {
                late.compareAndSet(false, failed.get());
                failed.set(attemptsOfTask.incrementAndGet(task) == number);
                throw new IOException("disk on fire");
            })).isInstanceOf(IOException.class);

            assertThat(late).isFalse();
        }
    }

    static Stream<FanOut> policiesForRaces() {
        return Stream.of(
                FanOut.unlimited(),
                FanOut.unlimited().withHedge(ofMinutes(1)),
                FanOut.unlimited().withHedge(ofMinutes(1)).withRetry(Retry.times(1)).withObserver(new Observer() {}));
    }

    @ParameterizedTest
    @MethodSource("policiesForRaces")
    void P3_a_task_waiting_for_a_permit_does_not_start_after_the_race_is_won(FanOut attempts) throws Exception {
        for (int call = 0; call < CALLS; call++) {
            var began = new AtomicInteger();

            attempts.withPermits(one).race(began::incrementAndGet, began::incrementAndGet);

            assertThat(began).hasValue(1);
        }
    }

    @RepeatedTest(CALLS)
    void P3_a_hedge_waiting_for_a_permit_does_not_start_after_the_first_attempt_succeeds() throws Exception {
        var began = new AtomicInteger();

        policy.withHedge(ofNanos(1)).run(() -> {
            if (began.incrementAndGet() == 1) {
                while (one.waiting() == 0) {
                    Polling.pause();
                }
            }
        });

        assertThat(began).hasValue(1);
    }

    @Test
    void P4_collectors_and_observers_can_acquire_the_permits_that_their_task_held() throws Exception {
        var used = new AtomicInteger();
        var observer = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration took) {
                acquireAndReleasePermit();
                used.incrementAndGet();
            }
        };
        Collector<Integer, AtomicInteger, Integer> sum = Collector.of(AtomicInteger::new, (total, result) -> {
            acquireAndReleasePermit();
            total.addAndGet(result);
        }, (left, _) -> left, AtomicInteger::get);

        assertThat(policy.withObserver(observer).withRetry(Retry.times(1)).collect(List.of(1, 2, 3), i -> i, sum)).isEqualTo(6);
        assertThat(used).hasValue(3);
    }

    @Test
    void P4_retry_callbacks_and_attempt_observers_can_acquire_the_permits_that_the_attempt_held() throws Exception {
        var asked = new AtomicInteger();
        Retry retry = Retry.times(1)
                .onResult(result -> {
                    acquireAndReleasePermit();
                    return asked.incrementAndGet() == 1;
                })
                .delayFrom(Integer.class, _ -> {
                    acquireAndReleasePermit();
                    return Optional.empty();
                });
        var observer = new Observer() {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task) {
                        return new OfTask() {
                            @Override
                            public OfAttempt attemptStarted(Attempt attempt) {
                                return new OfAttempt() {
                                    @Override
                                    public void ended(Outcome<?> outcome) {
                                        acquireAndReleasePermit();
                                        asked.addAndGet(10);
                                    }
                                };
                            }
                        };
                    }
                };
            }
        };

        int result = policy.withRetry(retry.returningLastResult()).withObserver(observer).call(() -> 7);

        assertThat(result).isEqualTo(7);
        assertThat(asked).as("callbacks, counting 1 per predicate call and 10 per finished attempt").hasValue(21);
    }

    @Test
    void P4_onCancel_and_discard_actions_can_acquire_the_permits_that_the_failed_task_held() {
        var used = new AtomicInteger();
        FanOut discarding = policy.withLimit(1).handlingDiscarded(Integer.class, _ -> one.run(used::incrementAndGet));

        assertThatThrownBy(() -> discarding.scopeRun((Scope<IOException> scope) -> {
            Context.current().onCancel(_ -> {
                acquireAndReleasePermit();
                used.incrementAndGet();
            });
            scope.fork(() -> 1);
            scope.forkRun(() -> {
                throw new IOException("disk on fire");
            });
            scope.join();
        })).isInstanceOf(IOException.class);

        assertThat(used).hasValue(2);
    }
}
