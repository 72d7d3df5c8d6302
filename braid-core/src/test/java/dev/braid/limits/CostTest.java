package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Scope;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests per-task costs for permits and rate limits. */
class CostTest {

    private static final ToLongFunction<Integer> VALUE = Integer::longValue;

    @Test
    void cheap_tasks_do_not_overtake_an_expensive_task_but_zero_cost_tasks_do() {
        assertStarts(policy -> policy.withPermits(Permits.of(10).weighing(VALUE)), List.of(6, 10, 1, 0), 0, 1, 2, 0);
        assertStarts(policy -> policy.withRate(bucket()), List.of(6, 10, 1, 0), 0, 6, 7, 0);
        assertStarts(policy -> policy.withRate(window()), List.of(6, 10, 1, 0), 0, 10, 20, 0);
    }

    @Test
    void a_task_whose_cost_exceeds_the_pool_size_runs_alone() {
        assertStarts(policy -> policy.withPermits(Permits.of(10).weighing(VALUE)), List.of(1, 25, 1), 0, 1, 2);
        assertStarts(policy -> policy.withPermits(Permits.of(10).weighing(_ -> Long.MAX_VALUE)), List.of(1, 1), 0, 1);
    }

    @Test
    void a_task_that_costs_more_than_the_burst_size_waits_for_all_tokens_and_delays_later_tasks() {
        assertStarts(policy -> policy.withRate(bucket()), List.of(2, 25, 5, 1), 0, 2, 22, 23);
        assertStarts(policy -> policy.withRate(window()), List.of(2, 25, 5, 1), 0, 10, 30, 40);
    }

    @Test
    void P4_an_enormous_cost_neither_overflows_nor_hangs() {
        for (Rate rate : List.of(bucket(), window(), Rate.slidingWindow(1, ofMillis(1)))) {
            withSchedule(0, _ -> {
                rate.weighing(_ -> Long.MAX_VALUE).run(() -> {});
                FanOut next = FanOut.unlimited().withRate(rate).withTimeout(ofDays(1_000));

                for (int i = 0; i < 2; i++) {
                    assertThatThrownBy(() -> next.forEach(List.of(1), _ -> {})).isInstanceOf(DeadlineExceededException.class);
                }
            });
        }
    }

    @Test
    void the_cost_function_receives_the_element_in_every_form() {
        withSchedule(0, _ -> {
            List<String> seen = new ArrayList<>();
            ToLongFunction<String> cost = element -> seen.add(element) ? 1 : 0;
            FanOut policy = FanOut.limit(1).withPermits(Permits.of(1).weighing(cost)).withRate(bucket().weighing(cost));

            policy.forEach(List.of("list"), _ -> {});
            policy.forEach(Map.of(1, "map"), _ -> {});
            policy.withLimitPer(String::length, 1).withHedge(ofSeconds(1)).forEach(Map.of(1, "keyed"), _ -> {});
            policy.scopeRun((Scope<RuntimeException> scope) -> scope.fork("fork", String::length));
            assertThat(policy.stream(Map.of(1, "stream"), String::length)).hasSize(1);
            assertThat(Pipeline.of("stage").parallel(policy, String::length).toList()).hasSize(1);

            assertThat(seen).hasSize(12).containsOnly("list", "map", "keyed", "fork", "stream", "stage");
        });
    }

    @Test
    void an_invalid_cost_fails_the_task_before_its_function_runs_and_leaks_no_permits() {
        withSchedule(0, simulation -> {
            Permits pool = Permits.of(1);
            FanOut policy = FanOut.limit(1).withPermits(pool).withRate(bucket());

            assertThatThrownBy(() -> policy.forEach(List.of(-3), simulation::note))
                    .hasMessage("Rate.weighing: the cost function returned -3; the cost must not be negative, and 0 is free");
            assertThatThrownBy(() -> policy.forEach(List.of("text"), simulation::note))
                    .hasMessageStartingWith("Rate.weighing: the cost function does not accept a java.lang.String");
            assertThatThrownBy(() -> pool.weighing(VALUE).run(() -> simulation.note("call"))).hasMessageContaining("weighing(_ -> cost)");
            assertThat(simulation.notes()).isEmpty();
            assertThat(pool.inUse()).isZero();
        });
    }

    private static Rate bucket() {
        return Rate.of(1, ofSeconds(1)).weighing(VALUE).burst(10);
    }

    private static Rate window() {
        return Rate.slidingWindow(10, ofSeconds(10)).weighing(VALUE);
    }

    /**
     * Asserts that tasks with the given costs start at the given times. The tasks arrive in order and take one second each. Their task
     * timeout is shorter than most of the waits.
     */
    private static void assertStarts(UnaryOperator<FanOut> limit, List<Integer> costs, int... seconds) {
        inManySchedules(simulation -> {
            FanOut policy = limit.apply(FanOut.unlimited().withTaskTimeout(ofMillis(1_500)));
            int[] starts = new int[costs.size()];

            FanOut.unlimited().forEach(IntStream.range(0, costs.size()).boxed(), index -> {
                Context.sleep(ofMillis(index));
                policy.forEach(List.of(costs.get(index)), _ -> {
                    starts[index] = (int) simulation.seconds();
                    sleep(1);
                });
            });

            assertThat(starts).containsExactly(seconds);
        });
    }
}
