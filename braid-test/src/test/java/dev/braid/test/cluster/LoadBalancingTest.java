package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.engine.MemberProfile;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how callers spread their tasks across the members. */
@ExtendWith(Journal.class)
class LoadBalancingTest {

    private static String work(Integer millis) throws Exception {
        return Journal.work(ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "10, 40", "200, 1"})
    void with_small_calls_no_member_exceeds_the_mean_task_count_by_more_than_30_percent(int callers, int calls) throws Exception {
        VirtualTime.withSeed(1).run(() -> {
            TestCluster cluster = Members.numbered(10, MemberProfile.ofSlots(64));

            FanOut.limit(10).forEach(numbers(callers), _ -> {
                TestCluster caller = cluster.newCaller();
                for (int call = 0; call < calls; call++) {
                    CALLS.on(caller).map(nCopies(3, 50), LoadBalancingTest::work);
                }
            });

            assertThat(Journal.countByMember().values()).hasSize(10).allMatch(count -> count <= 1.3 * callers * calls * 3 / 10);
        });
    }

    @VirtualTimeTest(schedules = 10)
    void separate_calls_from_one_caller_fill_every_slot_before_any_member_is_oversubscribed() throws Exception {
        TestCluster cluster = Members.numbered(10, MemberProfile.ofSlots(2));

        FanOut.limit(20).forEach(numbers(60), number -> CALLS.on(cluster).map(List.of(1_000 + 37 * number), LoadBalancingTest::work));

        assertThat(Journal.maxAtOncePer(Journal.Entry::member).values()).hasSize(10).containsOnly(2L);
    }

    @VirtualTimeTest(schedules = 10)
    void a_caller_avoids_members_while_they_are_busy_with_the_tasks_of_another_caller() throws Exception {
        TestCluster cluster = Members.numbered(4, MemberProfile.ofSlots(2).withTag("busy"));
        Members.start(cluster, "idle", MemberProfile.ofSlots(2));
        BackgroundThread.start(() -> CALLS.on(cluster.newCaller()).withTag("busy").map(nCopies(8, 5_000), LoadBalancingTest::work));
        Context.sleep(ofSeconds(1));
        callOneByOne(cluster, 1); // a warmup call, in which this caller first contacts the members

        assertThat(callOneByOne(cluster, 10)).containsOnly("idle");
        assertThat(callOneByOne(cluster, 60).subList(50, 60)).containsOnly("m0", "m1", "m2", "m3", "idle");
    }

    private static List<String> callOneByOne(TestCluster cluster, int calls) throws Exception {
        return FanOut.limit(1).map(numbers(calls), _ -> CALLS.on(cluster).map(List.of(100), LoadBalancingTest::work).getFirst());
    }
}
