package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AllAndRaceTest {

    private static final FanOut CALLS = FanOut.unlimited().withName("calls");

    private static String user(int id) throws IOException {
        if (id < 0) {
            throw new IOException("no such user");
        }
        return "user" + id;
    }

    private static int order(int id) throws GeneralSecurityException {
        if (id < 0) {
            throw new GeneralSecurityException("no such order");
        }
        return id;
    }

    /** Blocks until interrupted. */
    private static String untilCancelled() throws InterruptedException {
        new CountDownLatch(1).await();
        throw new AssertionError("await() returned on a latch that is never released");
    }

    @Test
    void the_all_method_combines_two_to_five_results()
            throws IOException, GeneralSecurityException, TimeoutException, InterruptedException {
        String two = CALLS.all(() -> user(1), () -> order(2), (user, order) -> user + order);
        String three = CALLS.all(() -> user(1), () -> order(2), () -> 'c', (user, order, c) -> user + order + c);
        String four = CALLS.all(() -> 'a', () -> 'b', () -> user(3), () -> order(4), (a, b, user, order) -> {
            if (order != 4) {
                throw new TimeoutException();
            }
            return "" + a + b + user + order;
        });
        String five =
                CALLS.all(() -> 1, () -> 2L, () -> 3.0, () -> "4", () -> '5', (a, b, c, d, e) -> a + " " + b + " " + c + " " + d + " " + e);

        assertThat(two).isEqualTo("user12");
        assertThat(three).isEqualTo("user12c");
        assertThat(four).isEqualTo("abuser34");
        assertThat(five).isEqualTo("1 2 3.0 4 5");
    }

    @Test
    void calls_and_the_combiner_may_return_null() throws InterruptedException {
        @Nullable String none = CALLS.<@Nullable String, @Nullable String, @Nullable String, RuntimeException, RuntimeException,
                        RuntimeException>
                all(() -> null, () -> null, (a, b) -> a);

        assertThat(none).isNull();
    }

    @Test
    void P10_the_calls_run_concurrently() throws Exception {
        var both = new CyclicBarrier(2);

        int sum = CALLS.all(
                () -> {
                    both.await();
                    return 1;
                },
                () -> {
                    both.await();
                    return 2;
                },
                Integer::sum);

        assertThat(sum).isEqualTo(3);
    }

    @Test
    void P2_each_call_declares_its_own_exception_type_and_the_first_failure_cancels_the_others() throws Exception {
        var stopped = new AtomicReference<Throwable>();
        var started = new CountDownLatch(1);
        try {
            CALLS.all(
                    () -> {
                        started.countDown();
                        try {
                            return untilCancelled();
                        } catch (InterruptedException e) {
                            stopped.set(e);
                            throw e;
                        }
                    },
                    () -> {
                        started.await();
                        return order(-1);
                    },
                    (user, order) -> user + order);
            throw new AssertionError("nothing was thrown");
        } catch (GeneralSecurityException e) { // compiles only because all() declares the exception type of each call
            assertThat(e).hasMessage("no such order");
        }
        assertThat(stopped.get()).isInstanceOf(InterruptedException.class);
        assertThatThrownBy(() -> CALLS.all(() -> user(-1), AllAndRaceTest::untilCancelled, (user, order) -> ""))
                .isInstanceOf(IOException.class)
                .hasMessage("no such user")
                .satisfies(thrown -> assertThat(thrown.getSuppressed())
                        .anySatisfy(at -> assertThat(at).hasMessage("calls: task 0 failed; all was called here")));
    }

    @Test
    void an_exception_from_the_combiner_reaches_the_caller() {
        assertThatThrownBy(() -> CALLS.all(() -> 1, () -> 2, (a, b) -> {
                    throw new TimeoutException("too late");
                }))
                .isInstanceOf(TimeoutException.class);
    }

    @Test
    void P9_the_task_timeout_applies_to_calls_passed_to_the_all_method() {
        Simulation.inManySchedules(_ -> {
            assertThatThrownBy(() -> CALLS.withTaskTimeout(Duration.ofMillis(1))
                            .all(() -> 1, () -> untilCancelled().length(), Integer::sum))
                    .isInstanceOf(TaskTimeoutException.class)
                    .hasMessage("task calls/1 exceeded its timeout of 1 ms");
        });
    }

    @Test
    void P9_the_task_timeout_applies_to_calls_passed_to_the_race_method() {
        FanOut brief = CALLS.withTaskTimeout(Duration.ofMillis(1));
        TaskCallable<String, RuntimeException> endless = AllAndRaceTest::untilCancelled;

        List<ThrowingCallable> races = List.of(
                () -> brief.race(endless, endless),
                () -> brief.race(endless, endless, endless),
                () -> brief.race(endless, endless, endless, endless),
                () -> brief.race(endless, endless, endless, endless, endless));

        assertThat(races).allSatisfy(race -> assertThatThrownBy(race)
                .isInstanceOf(TaskTimeoutException.class)
                .hasMessageStartingWith("task calls/"));
    }

    @Test
    void the_first_success_wins_a_race_and_cancels_the_losers() throws IOException, GeneralSecurityException, InterruptedException {
        String two = CALLS.race(AllAndRaceTest::untilCancelled, () -> user(1));
        String three = CALLS.race(() -> user(-1), AllAndRaceTest::untilCancelled, () -> user(2));
        String four = CALLS.race(
                () -> user(-1), () -> "order" + order(-1), () -> user(3), AllAndRaceTest::untilCancelled);
        String five = CALLS.race(
                () -> user(-1),
                () -> "order" + order(-1),
                () -> user(-2),
                AllAndRaceTest::untilCancelled,
                () -> user(4));

        assertThat(two).isEqualTo("user1");
        assertThat(three).isEqualTo("user2");
        assertThat(four).isEqualTo("user3");
        assertThat(five).isEqualTo("user4");
    }

    @Test
    void P2_a_race_without_a_success_throws_the_first_failure_with_the_others_suppressed() {
        assertThatThrownBy(() -> FanOut.limit(1).race(() -> user(-1), () -> "order" + order(-1)))
                .isInstanceOf(IOException.class)
                .hasMessage("no such user")
                .satisfies(thrown -> assertThat(thrown.getSuppressed())
                        .extracting(Throwable::getMessage)
                        .containsExactly("fan-out: task 0 failed; race was called here", "no such order"));
    }

    @Test
    @SuppressWarnings("NullAway") // passes null on purpose
    void null_arguments_are_rejected_before_anything_runs() {
        TaskCallable<Integer, RuntimeException> none = null;

        assertThatThrownBy(() -> CALLS.all(() -> 1, none, Integer::sum))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("tasks[1] is null; a task must not be null");
        assertThatThrownBy(() -> CALLS.all(() -> 1, () -> 2, null))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("combiner");
        List<ThrowingCallable> more = List.of(
                () -> CALLS.all(() -> 1, () -> 2, () -> 3, null),
                () -> CALLS.all(() -> 1, () -> 2, () -> 3, () -> 4, null),
                () -> CALLS.all(() -> 1, () -> 2, () -> 3, () -> 4, () -> 5, null));
        assertThat(more).allSatisfy(all -> assertThatThrownBy(all)
                .isInstanceOf(NullPointerException.class)
                .hasMessage("combiner"));
        assertThatThrownBy(() -> CALLS.race(none, () -> 1))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("tasks[0] is null; a task must not be null");
    }

    /**
     * The calls passed to {@code all} have no element from which to compute a key. Ignoring the per-key limit would silently change the
     * policy.
     */
    @Test
    void calls_without_an_element_fail_with_a_clear_message_under_a_per_key_limit() {
        FanOut policy = FanOut.unlimited().withLimitPer(String::length, 1);

        assertThatThrownBy(() -> policy.all(() -> 1, () -> 2, Integer::sum))
                .isInstanceOf(ClassCastException.class)
                .hasMessageStartingWith("FanOut.withLimitPer: the key function does not accept task ");
    }
}
