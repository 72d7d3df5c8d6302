package dev.braid.limits;

import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.TaskRunnable;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Under overload, a shared limit still completes requests at more than 90% of its capacity. The capacity is 200 tasks per second, and each
 * task takes 100 ms.
 */
@Tag("slow")
class GoodputTest {

    private static final int CAPACITY = 200;
    private static final FanOut REQUESTS = FanOut.unlimited().withTimeout(ofSeconds(1));

    /** Long enough for fresh samples to replace the samples taken when the overload started. */
    private static final int SECONDS = 25;

    /** A lower target for calls that need at least half of their timeout. They have little slack, and each failure wastes more capacity. */
    private static final double TIGHT_DEADLINE_TARGET = 0.85;

    private final Random random = new Random(1);

    enum Limit {
        PERMITS, RATE, SLIDING_WINDOW, TWO_RATES, TWO_POOLS, PERMITS_AND_RATE;

        FanOut newPolicy() {
            return switch (this) {
                case PERMITS -> REQUESTS.withPermits(Permits.of(20));
                case RATE -> REQUESTS.withRate(Rate.of(CAPACITY, ofSeconds(1)));
                case SLIDING_WINDOW -> REQUESTS.withRate(Rate.slidingWindow(CAPACITY, ofSeconds(1)));
                case TWO_RATES -> REQUESTS.withRate(Rate.of(250, ofSeconds(1)), Rate.of(CAPACITY, ofSeconds(1)));
                case TWO_POOLS -> REQUESTS.withPermits(Permits.of(50), Permits.of(20));
                case PERMITS_AND_RATE -> RATE.newPolicy().withPermits(Permits.of(50));
            };
        }
    }

    enum ServiceTime { CONSTANT, EXPONENTIAL }

    static List<Arguments> overloads() {
        List<Arguments> all = new ArrayList<>();
        for (Limit limit : Limit.values()) {
            boolean isBasic = limit == Limit.PERMITS || limit == Limit.RATE;
            for (double load : isBasic ? List.of(1.2, 2.0, 5.0) : List.of(2.0)) {
                for (ServiceTime time : isBasic ? List.of(ServiceTime.values()) : List.of(ServiceTime.EXPONENTIAL)) {
                    all.add(Arguments.of(limit, load, 1, time));
                    all.add(Arguments.of(limit, load, 10, time));
                }
            }
        }
        return all;
    }

    @ParameterizedTest(name = "{0} at {1} times the capacity, {2} tasks, {3}")
    @MethodSource("overloads")
    void goodput_stays_near_the_capacity(Limit limit, double load, int tasks, ServiceTime time) {
        FanOut policy = limit.newPolicy();

        assertGoodput(CAPACITY / tasks, load, () -> policy.forEach(nCopies(tasks, time), this::serve));
    }

    @Test
    void calls_still_finish_if_their_concurrency_limit_forces_them_to_queue_repeatedly() {
        FanOut policy = Limit.PERMITS.newPolicy().withLimit(2);

        assertGoodput(TIGHT_DEADLINE_TARGET, CAPACITY / 10, 2, () -> policy.forEach(nCopies(10, ServiceTime.CONSTANT), this::serve));
    }

    @ParameterizedTest
    @EnumSource(names = {"RATE", "TWO_RATES"})
    void rate_limits_also_give_priority_to_calls_that_have_already_started(Limit limit) {
        FanOut policy = limit.newPolicy().withLimit(1);

        assertGoodput(CAPACITY / 10, 2, () -> policy.forEach(nCopies(10, ofMillis(20)), Context::sleep));
    }

    @Test
    void an_oversized_queue_bound_does_not_weaken_overload_protection() {
        FanOut policy = REQUESTS.withPermits(Permits.of(5).withMaxWaiting(70));

        assertGoodput(50, 10, () -> policy.run(() -> Context.sleep(ofMillis(random.nextInt(201)))));
    }

    @Test
    void successive_calls_under_one_deadline_are_admitted_together() {
        FanOut queries = FanOut.unlimited().withPermits(Permits.of(20)).withMargin(ofMillis(50));

        assertGoodput(CAPACITY / 2, 2, () -> Context.current().withTimeout(ofSeconds(1)).run(() -> {
            queries.run(() -> serve(ServiceTime.CONSTANT));
            queries.run(() -> serve(ServiceTime.CONSTANT));
        }));
    }

    @Test
    void overload_protection_works_for_a_policy_that_is_rebuilt_for_each_call() {
        Permits pool = Permits.of(20);

        assertGoodput(CAPACITY, 2, () -> REQUESTS.withPermits(pool).run(() -> serve(ServiceTime.CONSTANT)));
    }

    @Test
    void overload_protection_works_for_limits_acquired_inside_the_function() {
        Permits pool = Permits.of(20);
        Rate rate = Rate.of(CAPACITY, ofSeconds(1));

        assertGoodput(CAPACITY / 10, 2, () -> REQUESTS.forEach(nCopies(10, ServiceTime.CONSTANT), time -> pool.run(() -> serve(time))));
        assertGoodput(CAPACITY, 2, () -> REQUESTS.run(() -> rate.run(() -> serve(ServiceTime.CONSTANT))));
    }

    @Test
    void overload_protection_accounts_for_the_wait_for_all_tokens_of_a_call_even_if_its_tasks_take_no_time() {
        FanOut policy = Limit.RATE.newPolicy();

        assertGoodput(CAPACITY / 10, 2, () -> policy.forEach(nCopies(10, "task"), _ -> {}));
    }

    @Test
    void attempts_cut_short_by_the_deadline_do_not_skew_the_duration_estimate() {
        FanOut policy = Limit.RATE.newPolicy();

        assertGoodput(CAPACITY, 2, () -> policy.run(() -> Context.sleep(ofMillis(random.nextInt(10) < 7 ? 1 : 300))));
    }

    @Test
    void calls_that_need_most_of_their_deadline_still_finish() {
        FanOut policy = REQUESTS.withPermits(Permits.of(40));

        assertGoodput(TIGHT_DEADLINE_TARGET, 50, 2, () -> policy.run(() -> Context.sleep(ofMillis(800))));
    }

    @Test
    void requests_keep_enough_time_for_the_work_that_follows_the_limited_call() {
        FanOut queries = FanOut.unlimited().withPermits(Permits.of(5));

        assertGoodput(50, 2, () -> REQUESTS.run(() -> {
            queries.run(() -> serve(ServiceTime.CONSTANT));
            Context.sleep(ofMillis(150));
        }));
    }

    @Test
    void a_client_timeout_just_before_the_deadline_counts_as_a_missed_deadline() {
        FanOut policy = REQUESTS.withPermits(Permits.of(5));

        assertGoodput(50, 2, () -> policy.run(() -> {
            long timeout = Context.current().remaining().orElseThrow().toMillis() - 5;
            Context.sleep(ofMillis(Math.min(timeout, 100)));
            if (timeout < 100) {
                throw new TimeoutException();
            }
        }));
    }

    private static void assertGoodput(int capacity, double load, TaskRunnable<Exception> request) {
        assertGoodput(0.9, capacity, load, request);
    }

    private static void assertGoodput(double target, int capacity, double load, TaskRunnable<Exception> request) {
        withSchedule(0, simulation -> {
            Traffic traffic = Traffic.send(simulation, capacity * load, SECONDS, request);

            assertThat(traffic.servedPerSecond()).isGreaterThan(target * capacity);
        });
    }

    private void serve(ServiceTime time) throws InterruptedException {
        Context.sleep(ofNanos((long) (1e8 * (time == ServiceTime.CONSTANT ? 1 : random.nextExponential()))));
    }
}
