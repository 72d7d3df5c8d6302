package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A slow task on a cluster does not delay other tasks. */
class SlowTaskIsolationTest {

    @VirtualTimeTest(schedules = 20)
    void P7_a_result_arrives_within_100_ms_while_a_slow_task_is_running_on_the_same_member() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(4, "a");
        List<Duration> delays = new ArrayList<>();

        try (Stream<Duration> ends = CALLS.on(cluster).stream(numbers(20), number -> {
            Context.sleep(number == 0 ? ofSeconds(60) : ofMillis(70 * number));
            return VirtualTime.elapsed();
        })) {
            ends.forEach(end -> delays.add(VirtualTime.elapsed().minus(end)));
        }

        assertThat(delays).hasSize(20).allMatch(delay -> delay.compareTo(ofMillis(100)) <= 0);
    }

    @VirtualTimeTest(schedules = 5)
    void quick_tasks_do_not_wait_behind_a_slow_one_while_another_member_is_free() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(1, "a", "b");
        List<Duration> arrivals = new ArrayList<>();

        try (Stream<Integer> results = CALLS.on(cluster).stream(numbers(500), number -> {
            Context.sleep(number == 200 ? ofSeconds(60) : ofMillis(1));
            return number;
        })) {
            results.forEach(_ -> arrivals.add(VirtualTime.elapsed()));
        }

        assertThat(arrivals).hasSize(500);
        assertThat(arrivals.get(498)).isLessThan(ofSeconds(5));
    }

    @VirtualTimeTest(schedules = 50)
    void the_first_tasks_are_spread_across_all_members() throws Exception {
        TestCluster cluster = Members.ofSlots(64, "a", "b", "c");

        List<String> members = FanOut.unlimited().on(cluster).map(Collections.nCopies(30, 1), _ -> {
            Context.sleep(ofSeconds(1));
            return Members.current();
        });

        assertThat(members).contains("a", "b", "c");
    }

    @VirtualTimeTest(schedules = 20)
    void a_run_starts_immediately_even_while_another_run_has_long_tasks() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(4, "a");

        FanOut.unlimited().all(
                () -> CALLS.on(cluster).map(numbers(8), number -> {
                    Context.sleep(ofSeconds(60));
                    return number;
                }),
                () -> {
                    Context.sleep(ofMillis(1_050));
                    assertThat(CALLS.on(cluster).map(numbers(1), _ -> VirtualTime.elapsed())).containsExactly(ofMillis(1_050));
                    return 0;
                },
                (_, _) -> 0);
    }

    @VirtualTimeTest(schedules = 5)
    void short_tasks_are_batched_into_few_messages() throws Exception {
        var engine = new CountingEngine();

        CALLS.on(engine).forEach(numbers(4_000), _ -> Context.sleep(ofMillis(1)));

        assertThat(engine.requests).isLessThan(4_000 / 20);
    }

    /** An engine that counts the requests to its only member, which has 8 slots. */
    private static final class CountingEngine extends Engine {

        private final TaskServer server =
                TaskServer.withoutSecret(MemberProfile.ofSlots(8), SlowTaskIsolationTest.class.getClassLoader(), null);
        private int requests;

        @Override
        protected List<String> members() {
            return List.of("a");
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            requests++;
            return server.answer(request);
        }
    }
}
