package dev.braid.test;

import static dev.braid.test.BraidAssertions.assertRecorded;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.test.internal.Seeds;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests scopes and {@code race} in virtual time. */
class ScopesInVirtualTimeTest {

    private static final FanOut CRAWL = FanOut.unlimited().withName("crawl");

    private final RecordingObserver observer = new RecordingObserver();

    /** Forks a task that takes a minute to visit a page and then forks tasks for the page's two links. There are 100 pages in total. */
    private static void visit(Scope<RuntimeException> scope, int page, Set<Integer> seen) {
        if (page < 100 && seen.add(page)) {
            scope.forkRun(page, number -> {
                Context.sleep(ofMinutes(1));
                visit(scope, 2 * number + 1, seen);
                visit(scope, 2 * number + 2, seen);
            });
        }
    }

    @VirtualTimeTest(schedules = 50)
    void nested_forks_take_as_long_as_the_longest_path() throws Exception {
        Set<Integer> seen = new HashSet<>();

        CRAWL.withObserver(observer).scopeRun((Scope<RuntimeException> scope) -> visit(scope, 0, seen));

        assertThat(seen).hasSize(100);
        assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(7)); // a binary tree of 100 pages has seven levels
        assertRecorded(observer).started(100).allEnded().outcomes().allSucceeded();
        // The last level has 37 pages, and tasks from the previous level may still be running.
        assertThat(observer.recording().mostAtOnce()).isGreaterThanOrEqualTo(37);
    }

    @VirtualTimeTest(schedules = 50)
    void P8_the_concurrency_limit_applies_to_nested_forks() throws Exception {
        CRAWL.withLimit(5).withObserver(observer).scopeRun((Scope<RuntimeException> scope) -> visit(scope, 0, new HashSet<>()));

        assertRecorded(observer).withinLimits().started(100);
        assertThat(VirtualTime.elapsed()).isBetween(ofMinutes(20), ofMinutes(24));
    }

    @VirtualTimeTest(schedules = 50)
    void P9_a_deadline_cancels_a_scope_whose_tasks_keep_forking() throws Exception {
        Throwable thrown = catchThrowable(() -> CRAWL.withTimeout(ofMinutes(3)).withObserver(observer).scopeRun(
                (Scope<RuntimeException> scope) -> visit(scope, 0, new HashSet<>())));

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
        assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(3));
        assertRecorded(observer).allEnded().noneStuck();
    }

    @VirtualTimeTest(schedules = 50)
    void a_fork_that_succeeds_after_retries_can_cancel_the_remaining_forks() throws Exception {
        FanOut patient = CRAWL.withRetry(Retry.times(3).backoff(ofHours(1)));

        List<Fork<?>> forks = patient.scope((Scope<IOException> scope) -> {
            Fork<String> third = scope.fork(() -> {
                if (VirtualTime.elapsed().compareTo(ofHours(2)) < 0) {
                    throw new IOException("not yet");
                }
                scope.cancel(new CancelledException("enough"));
                return "third";
            });
            Fork<?> slow = scope.forkRun(() -> Context.sleep(ofHours(10)));
            return List.of(third, slow);
        });

        assertThat(forks).extracting(Fork::state).containsExactly(Fork.State.SUCCEEDED, Fork.State.CANCELLED);
        assertThat(forks.getFirst().outcome().attempts()).isEqualTo(3);
        assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(2));
    }

    @Test
    void the_deadlock_report_identifies_the_fork_that_never_finishes() {
        assertThatThrownBy(() -> VirtualTime.run(() -> CRAWL.scopeRun((Scope<RuntimeException> scope) -> {
                    var never = new CountDownLatch(1);
                    scope.forkRun(never::await);
                    scope.join();
                })))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("deadlock: no thread can run")
                .hasMessageContaining("crawl/0");
    }

    // Races

    private static String race() throws InterruptedException {
        List<String> order = new ArrayList<>();
        CRAWL.forEach(List.of("a", "b", "c"), task -> {
            Context.sleep(ofSeconds(1)); // all tasks wake at the same time, so any order is valid
            order.add(task);
        });
        return CRAWL.race(() -> respond("a"), () -> respond("b"), () -> respond("c")) + " wins after " + order;
    }

    private static String respond(String name) throws InterruptedException {
        Context.sleep(ofSeconds(1));
        return name;
    }

    @Test
    void the_seed_determines_the_completion_order_and_the_winner_of_a_race() throws InterruptedException {
        Map<Long, String> ends = new HashMap<>();
        for (long seed = 0; seed < 200; seed++) {
            ends.put(seed, VirtualTime.withSeed(seed).call(ScopesInVirtualTimeTest::race));
        }

        assertThat(new HashSet<>(ends.values())).as("distinct results (3 winners times 6 completion orders)").hasSize(18);
        for (long seed = 0; seed < 200; seed++) {
            assertThat(VirtualTime.withSeed(seed).call(ScopesInVirtualTimeTest::race)).isEqualTo(ends.get(seed));
        }
    }

    @Test
    void explore_finds_a_specific_race_outcome_and_the_reported_seed_reproduces_that_outcome() {
        Throwable thrown = catchThrowable(() -> VirtualTime.explore(1_000, () -> assertThat(race()).isNotEqualTo("c wins after [b, c, a]")));

        assertThat(thrown).isInstanceOf(AssertionError.class);
        long seed = Seeds.parse("braid.seed", thrown.getSuppressed()[0].toString().replaceAll(".*seed=(0x[0-9a-f]+),.*", "$1")).orElseThrow();
        assertThat(catchThrowable(() -> assertThat(VirtualTime.withSeed(seed).call(ScopesInVirtualTimeTest::race))
                        .isEqualTo("c wins after [b, c, a]")))
                .isNull();
    }
}
