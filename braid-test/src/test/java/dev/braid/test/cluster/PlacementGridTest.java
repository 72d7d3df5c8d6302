package dev.braid.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests task placement on many typical workloads in virtual time, because a rule that helps one workload can easily hurt another. */
class PlacementGridTest {

    /**
     * Returns the workloads. Two of them need more than 1.5 times their ideal time. In the hedged 32+2 case, hedges must use the small
     * member. In the 64+2+2+2 case, a task has only as many attempts as there are members, so its retries must wait for the small members.
     */
    static Stream<Workload> workloads() {
        return Stream.of(
                new Workload("equal 4x8", 8, 8, 8, 8),
                new Workload("unequal 64+2", 64, 2).tasks(800),
                new Workload("slow member (5x)", 8, 8, 8, 8).slowFactor(5),
                new Workload("joining 4, then 32", 4, 32).joinAt(5),
                new Workload("stragglers, hedged", 8, 8, 8, 8).stragglers(0.05).hedge(2),
                new Workload("stragglers, hedged, 32+2", 32, 2).stragglers(0.1).hedge(2).maxSlowdown(1.68),
                new Workload("flaky 20%, 4x8", 8, 8, 8, 8).flaky(0.2),
                new Workload("flaky 20%, 64+2", 64, 2).flaky(0.2).tasks(800),
                new Workload("flaky 20%, 64+2+2+2", 64, 2, 2, 2).flaky(0.2).tasks(800).maxSlowdown(2.7),
                new Workload("flaky 20%, 32+4", 32, 4).flaky(0.2),
                new Workload("flaky 20%, 64+2, two retries", 64, 2).flaky(0.2).tasks(800).retries(2),
                new Workload("flaky 20%, 8+8, one 10x slow", 8, 8).flaky(0.2).slowFactor(10),
                new Workload("flaky 20%, joining 2, then 32", 2, 32).flaky(0.2).joinAt(5),
                new Workload("flaky 20%, backoff 10 s", 4, 4).flaky(0.2).backoff(10).retries(1),
                new Workload("flaky 20%, backoff 10 s, limit 100", 4, 4).flaky(0.2).backoff(10).retries(1).limit(100),
                new Workload("broken 1 of 4", 8, 8, 8, 8).broken(1),
                new Workload("broken 1 of 4, one retry", 8, 8, 8, 8).broken(1).retries(1),
                new Workload("broken large 64+8, one retry", 64, 8).broken(1).retries(1),
                new Workload("broken 3 of 4", 8, 8, 8, 8).broken(3),
                new Workload("broken 2 of 4, two retries", 8, 8, 8, 8).broken(2).retries(2),
                new Workload("broken, fails after 3 s", 8, 8, 8, 8).broken(1).brokenMillis(3000),
                new Workload("10% of files missing at one, 8+8", 8, 8).missing(0.1),
                new Workload("10% of files missing at one, 32+4", 32, 4).missing(0.1),
                new Workload("10% missing, one retry, 32+4", 32, 4).missing(0.1).retries(1),
                new Workload("10% missing at 2 of 4", 8, 8, 8, 8).missing(0.1).missingAt(2),
                new Workload("keys sorted", 4, 4, 4, 4).key(i -> i / 25),
                new Workload("keys skewed (half hot)", 4, 4, 4, 4).key(i -> i % 2 * i),
                new Workload("hot key, flaky, backoff 5 s", 4, 4, 4, 4).key(_ -> 0).tasks(100).flaky(0.3).backoff(5).retries(1),
                new Workload("hot key, stragglers, hedged", 4, 4, 4, 4).key(_ -> 0).tasks(100).stragglers(0.1).hedge(2));
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void no_task_fails_and_the_total_time_is_close_to_the_ideal(Workload workload) throws Exception {
        Workload.Result result = workload.run();

        assertThat(result.failed()).isZero();
        assertThat(result.slowdown()).isLessThanOrEqualTo(workload.maxSlowdown);
    }

    /** Pairs each workload with its baseline: the number of tasks that fail if every task keeps its slot during its backoff. */
    static Stream<Arguments> outages() {
        return Stream.of(
                Arguments.of(new Workload("outage, backoff 2 s", 8, 8).outage(30).backoff(2), 198),
                Arguments.of(new Workload("outage, backoff 10 s", 4, 4).outage(30).backoff(10).retries(1), 16),
                Arguments.of(new Workload("outage after slots were lent", 4, 4).outage(30).backoff(10).retries(1).flaky(0.2), 25),
                Arguments.of(new Workload("outage, slow failures", 8, 8).outage(30).backoff(2).brokenMillis(3_000), 16),
                Arguments.of(new Workload("40% fail", 8, 8).outage(30).outageShare(0.4).backoff(10).retries(1), 14),
                Arguments.of(new Workload("overload, 12 of 16 admitted", 8, 8).admitted(12).backoff(10).retries(1), 8),
                Arguments.of(new Workload("overload, hot key", 16, 16).admitted(12).backoff(10).retries(1).key(_ -> 0), 9),
                Arguments.of(new Workload("outage, hot key", 4, 4).outage(30).backoff(2).tasks(100).key(_ -> 0), 52));
    }

    @ParameterizedTest
    @MethodSource("outages")
    void a_service_outage_or_overload_fails_no_more_tasks_than_the_baseline(Workload workload, int unavoidable) throws Exception {
        assertThat(workload.run().failed()).isBetween(1, unavoidable);
    }
}
