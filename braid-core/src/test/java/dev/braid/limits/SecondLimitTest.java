package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Adding a limit to a policy never drops one that it has. */
class SecondLimitTest {

    private static final List<Integer> TASKS = List.of(0, 1, 2, 3, 4, 5);

    private static int peakOf(FanOut policy) throws InterruptedException {
        var peak = new Peak();
        policy.forEach(TASKS, _ -> peak.work());
        return peak.most.get();
    }

    private static final class Peak {

        final AtomicInteger running = new AtomicInteger();
        final AtomicInteger most = new AtomicInteger();

        boolean work() throws InterruptedException {
            most.accumulateAndGet(running.incrementAndGet(), Math::max);
            sleep(1);
            return running.decrementAndGet() == 0;
        }
    }

    @Test
    void a_second_pool_adds_to_the_first_in_either_order() {
        inManySchedules(_ -> {
            Permits database = Permits.of(2);
            Permits global = Permits.of(100);

            assertThat(peakOf(FanOut.unlimited().withPermits(database).withPermits(global))).isEqualTo(2);
            assertThat(peakOf(FanOut.unlimited().withPermits(global).withPermits(database))).isEqualTo(2);
            assertThat(FanOut.unlimited().withPermits(global).withPermits(database))
                    .isEqualTo(FanOut.unlimited().withPermits(database, global));
        });
    }

    @Test
    void a_second_rate_adds_to_the_first() {
        inManySchedules(_ -> {
            FanOut quota = FanOut.unlimited().withRate(Rate.slidingWindow(2, ofMinutes(1)));

            assertThat(peakOf(quota.withRate(Rate.slidingWindow(1_000, ofSeconds(1))))).isEqualTo(2);
        });
    }

    @Test
    void naming_a_pool_again_replaces_only_its_cost() {
        inManySchedules(_ -> {
            Permits bytes = Permits.of(6);
            FanOut heavy = FanOut.unlimited().withPermits(bytes.weighing(_ -> 6), Permits.of(4));

            assertThat(peakOf(heavy.withPermits(bytes.weighing(_ -> 2)))).isEqualTo(3);
            assertThat(peakOf(heavy.withPermits(bytes))).isEqualTo(4);
        });
    }

    @Test
    void naming_a_rate_again_replaces_only_its_cost() {
        inManySchedules(_ -> {
            Rate tokens = Rate.slidingWindow(6, ofMinutes(1));
            FanOut heavy = FanOut.unlimited().withRate(tokens.weighing(_ -> 6), Rate.slidingWindow(4, ofMinutes(1)));

            assertThat(peakOf(heavy.withRate(tokens))).isEqualTo(4);
        });
    }

    static Stream<FanOut> keyed() {
        return Stream.of(FanOut.limit(4).withLimitPer(_ -> "account", 1), FanOut.limit(4).withOrderPer(_ -> "account"));
    }

    @ParameterizedTest
    @MethodSource("keyed")
    void a_second_per_key_limit_is_rejected(FanOut policy) {
        Map<String, TaskCallable<?, RuntimeException>> additions = Map.of(
                "FanOut.withLimitPer", () -> policy.withLimitPer(_ -> "host", 4),
                "FanOut.withOrderPer", () -> policy.withOrderPer(_ -> "host"),
                "Pipeline.parallelPer", () -> Pipeline.from(TASKS).parallelPer(_ -> "host", policy, task -> task));

        additions.forEach((method, addition) -> assertThatIllegalStateException().isThrownBy(addition::call)
                .withMessageStartingWith(method + ": the policy already has a per-key limit")
                .withMessageContaining("pools.computeIfAbsent(key, _ -> Permits.of(n)).call("));
    }

    @Test
    void the_remedy_limits_by_a_second_key() {
        inManySchedules(_ -> {
            Map<String, Permits> pools = new ConcurrentHashMap<>();
            var ofHost = new Peak();
            List<Integer> order = new ArrayList<>();

            FanOut.unlimited().withOrderPer((Integer task) -> task % 3).forEach(TASKS, task -> {
                pools.computeIfAbsent("host", _ -> Permits.of(2)).call(ofHost::work);
                order.add(task);
            });

            assertThat(ofHost.most).hasValue(2);
            assertThat(order).containsSubsequence(0, 3).containsSubsequence(1, 4).containsSubsequence(2, 5);
        });
    }
}
