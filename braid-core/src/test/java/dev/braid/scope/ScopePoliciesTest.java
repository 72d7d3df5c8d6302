package dev.braid.scope;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** All options of a policy apply to the forks of a scope. */
class ScopePoliciesTest {

    private static final FanOut ANY = FanOut.unlimited().withName("crawl");

    private final ManualHost host = new ManualHost();

    @Test
    void P8_the_per_key_limit_applies_to_forks_without_blocking_other_keys() throws InterruptedException {
        var running = new AtomicInteger();
        var peak = new AtomicInteger();
        var other = new CountDownLatch(1);

        ANY.withLimitPer(String::length, 1).scopeRun(scope -> {
            for (int i = 0; i < 50; i++) {
                scope.forkRun("host", name -> {
                    other.await(); // counted down by a later fork with a different key
                    peak.accumulateAndGet(running.incrementAndGet(), Math::max);
                    Thread.yield();
                    running.decrementAndGet();
                });
            }
            scope.forkRun("another host", name -> other.countDown());
        });

        assertThat(peak).hasValue(1);
    }

    /** In a crawler, for example, an unresponsive site must not delay requests to other sites. */
    @Test
    void P4_a_large_backlog_of_forks_for_one_key_does_not_delay_other_keys() throws InterruptedException {
        FanOut.limit(2).withLimitPer(String::length, 1).scopeRun(scope -> {
            var other = new CountDownLatch(1);
            for (int i = 0; i < 1_000; i++) {
                scope.forkRun("host", name -> other.await());
            }
            scope.forkRun("another host", name -> other.countDown());
        });
    }

    @Test
    void P4_forks_deferred_by_the_per_key_limit_are_cancelled_with_the_scope() {
        List<Fork<Integer>> setAside = new ArrayList<>();
        var ran = new AtomicInteger();

        assertThatThrownBy(() -> ANY.withLimitPer(String::length, 1).scopeRun((Scope<IOException> scope) -> {
                    var allForked = new CountDownLatch(1);
                    scope.forkRun("host", name -> {
                        allForked.await();
                        throw new IOException("disk on fire");
                    });
                    for (int i = 0; i < 100; i++) {
                        setAside.add(scope.fork("host", name -> ran.incrementAndGet()));
                    }
                    scope.forkRun("another host", name -> allForked.countDown()); // by the time this runs, the 100 forks have been deferred
                    scope.join();
                }))
                .isInstanceOf(IOException.class);

        assertThat(ran).hasValue(0);
        assertThat(setAside).allSatisfy(fork -> assertThat(fork.state()).isEqualTo(Fork.State.CANCELLED));
    }

    @Test
    void under_a_per_key_limit_a_fork_without_an_argument_fails_with_a_clear_message() {
        assertThatThrownBy(() -> ANY.withLimitPer(String::length, 1).scopeRun(scope -> {
                    scope.fork(() -> 1);
                    scope.join();
                }))
                .isInstanceOf(ClassCastException.class)
                .hasMessageStartingWith("FanOut.withLimitPer: the key function does not accept task crawl/0");
    }

    /** Later joins must not reuse the fork count from the first join. */
    @Test
    void each_join_applies_the_tolerated_fraction_to_all_forks_so_far() throws Exception {
        FanOut.limit(1).toleratingFraction(0.5).scopeRun((Scope<IOException> scope) -> {
            for (int join = 0; join < 3; join++) {
                scope.forkRun(() -> {
                    throw new IOException("disk on fire");
                });
                scope.forkRun(() -> {});
                assertThatCode(scope::join).as("%s of %s forks failed", join + 1, 2 * (join + 1)).doesNotThrowAnyException();
            }
        });
    }

    @Test
    void tolerated_failures_are_recorded_in_their_forks_and_the_first_excess_failure_is_thrown() throws IOException, InterruptedException {
        ANY.tolerating(1).scopeRun((Scope<IOException> scope) -> {
            Fork<Integer> bad = scope.fork(() -> {
                throw new IOException("disk on fire");
            });
            Fork<Integer> good = scope.fork(() -> 1);
            scope.join();
            assertThat(bad.state()).isEqualTo(Fork.State.FAILED);
            assertThat(scope.<Integer>joinOutcomes(List.of(bad, good)))
                    .satisfiesExactly(
                            first -> assertThat(first).isInstanceOf(Outcome.Failure.class),
                            second -> assertThat(second).isEqualTo(new Outcome.Success<>(1)));
            scope.forkRun(() -> {
                throw new IOException("once more");
            });
            assertThatThrownBy(scope::join).hasMessage("once more").satisfies(thrown -> assertThat(thrown.getSuppressed())
                    .anySatisfy(earlier -> assertThat(earlier).hasMessage("disk on fire")));
        });
    }

    @Test
    void join_throws_if_the_failures_exceed_the_tolerated_fraction() throws IOException, InterruptedException {
        ANY.toleratingFraction(0.5).scopeRun((Scope<IOException> scope) -> {
            scope.fork(() -> 1);
            scope.forkRun(() -> {
                throw new IOException("half of them");
            });
            scope.join();
            scope.forkRun(() -> {
                throw new IOException("two of three");
            });
            assertThatThrownBy(scope::join).isInstanceOf(IOException.class).hasMessage("two of three");
        });
    }

    @Test
    void without_a_join_the_tolerated_fraction_applies_to_all_forks() {
        assertThatThrownBy(() -> ANY.toleratingFraction(0.5).scopeRun((Scope<IOException> scope) -> {
                    scope.fork(() -> 1);
                    for (int i = 0; i < 2; i++) {
                        scope.forkRun(() -> {
                            throw new IOException("two of three");
                        });
                    }
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("two of three");
    }

    @Test
    void a_scope_reports_its_start_and_end_to_observers_and_does_not_leak_its_deadline_timer() throws InterruptedException {
        List<String> events = new ArrayList<>();
        var observer = new Observer() {
            @Override
            public void runStarted(Run run) {
                events.add(run.name() + " begins");
            }

            @Override
            public void runEnded(Run run, Summary summary) {
                events.add(summary.succeeded() + " have succeeded");
            }
        };

        host.run(() -> ANY.withTimeout(Duration.ofHours(1)).withObserver(observer).scopeRun(scope -> scope.fork(() -> 1)));

        assertThat(events).containsExactly("crawl begins", "1 have succeeded");
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void a_fork_is_retried_and_its_outcome_reports_the_number_of_attempts() throws IOException, InterruptedException {
        var tries = new AtomicInteger();

        ANY.withRetry(Retry.times(2)).scopeRun((Scope<IOException> scope) -> {
            Fork<String> fork = scope.fork(() -> {
                if (tries.incrementAndGet() < 3) {
                    throw new IOException("not yet");
                }
                return "done";
            });
            scope.join();
            assertThat(fork.outcome()).isEqualTo(new Outcome.Success<>("done", 3));
        });
        ANY.withRetry(Retry.times(2)).toleratingAll().scopeRun((Scope<IOException> scope) -> {
            Fork<String> fork = scope.fork(() -> {
                throw new IOException("never");
            });
            scope.join();
            assertThat(fork.outcome().attempts()).isEqualTo(3);
        });
    }

    @Test
    void P9_at_the_deadline_finished_forks_keep_their_results_and_the_other_forks_are_cancelled() throws InterruptedException {
        FanOut hour = ANY.withTimeout(Duration.ofHours(1)).withPartialOnDeadline();

        List<Outcome<Integer>> outcomes = host.call(() -> hour.scope(scope -> {
            var done = new CountDownLatch(1);
            Fork<Integer> quick = scope.fork(() -> 1);
            Fork<Integer> slow = scope.fork(() -> {
                done.countDown();
                untilCancelled();
                return 2;
            });
            done.await();
            while (!quick.state().isEnded()) {
                Thread.onSpinWait();
            }
            host.advance(Duration.ofHours(1));
            return scope.joinOutcomes(List.of(quick, slow));
        }));

        assertThat(outcomes.getFirst()).isEqualTo(new Outcome.Success<>(1));
        assertThat(outcomes.getLast()).satisfies(outcome -> assertThat(((Outcome.Cancelled<Integer>) outcome).cause())
                .isInstanceOf(DeadlineExceededException.class));
    }
}
