package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests member tags, and member resources that are shared by the tasks of all callers. */
@ExtendWith(Journal.class)
class MemberResourcesTest {

    private static final MemberProfile PLAIN = MemberProfile.ofSlots(8);

    /** Static because tasks are serialized and so cannot capture the cluster. */
    private static TestCluster clusterOfTasks;

    /** Returns a cluster in which member "a" has two GPUs, "b" has one, and "c" has none. */
    private static TestCluster cluster() {
        TestCluster cluster = TestCluster.of();
        Members.start(cluster, "a", PLAIN.withTag("eu").withTag("ssd").withResource("gpu", 2).withResource("memory", 8L << 30));
        Members.start(cluster, "b", PLAIN.withTag("eu").withResource("gpu", 1));
        Members.start(cluster, "c", PLAIN);
        return cluster;
    }

    private static String workASecond(Integer number) throws Exception {
        return Journal.work(ofSeconds(1));
    }

    // Tags

    @VirtualTimeTest(schedules = 10)
    void tasks_run_only_on_members_that_have_all_the_required_tags() throws Exception {
        RemoteFanOut calls = CALLS.on(cluster());

        assertThat(calls.withTag("eu").map(numbers(40), MemberResourcesTest::workASecond)).containsOnly("a", "b");
        assertThat(calls.withTag("eu").withTag("ssd").map(numbers(40), MemberResourcesTest::workASecond)).containsOnly("a");
        assertThat(calls.map(numbers(40), MemberResourcesTest::workASecond)).containsOnly("a", "b", "c");
    }

    @VirtualTimeTest(schedules = 10)
    void tasks_wait_for_a_tagged_member_that_restarts() throws Exception {
        TestCluster cluster = cluster();
        BackgroundThread.startAfter(ofMillis(500), () -> {
            cluster.kill("a");
            Context.sleep(ofSeconds(5));
            Members.start(cluster, "a", PLAIN.withTag("ssd"));
        });

        assertThat(CALLS.on(cluster).withTag("ssd").map(numbers(4), MemberResourcesTest::workASecond)).containsOnly("a");
    }

    /** A member may respond before it has been given its tags, so the caller must not rely on that response forever. */
    @VirtualTimeTest(schedules = 10)
    void the_caller_discovers_the_new_tag_of_a_member_that_restarted_between_calls() throws Exception {
        TestCluster cluster = cluster();
        CALLS.on(cluster).map(numbers(40), MemberResourcesTest::workASecond);
        cluster.kill("c");
        Members.start(cluster, "c", PLAIN.withTag("us"));

        assertThat(CALLS.on(cluster).withTag("us").map(numbers(1), MemberResourcesTest::workASecond)).containsOnly("c");
    }

    @VirtualTimeTest
    void the_error_lists_the_tag_or_resource_that_each_member_lacks() {
        assertThatThrownBy(() -> CALLS.on(cluster()).withTag("eu").withResource("gpu", 3).map(numbers(1), MemberResourcesTest::workASecond))
                .isInstanceOf(EngineException.class)
                .hasMessageEndingWith("a has 2 of the resource gpu, but a task needs 3; b has 1 of the resource gpu, but a task needs 3;"
                        + " c does not have the tag eu");
    }

    // Resources

    @VirtualTimeTest(schedules = 30)
    void P8_concurrent_callers_fully_use_member_resources_without_exceeding_them() throws Exception {
        TestCluster cluster = cluster();

        FanOut.unlimited().forEach(
                numbers(3), _ -> CALLS.on(cluster.newCaller()).withResource("gpu", 1).map(numbers(10), MemberResourcesTest::workASecond));

        assertThat(Journal.maxAtOncePer(Journal.Entry::member)).isEqualTo(Map.of("a", 2L, "b", 1L));
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(10_500));
    }

    @VirtualTimeTest(schedules = 20)
    void a_large_resource_request_is_not_starved_by_small_requests() throws Exception {
        TestCluster cluster = cluster();
        Thread small = BackgroundThread.start(() -> CALLS.on(cluster.newCaller())
                .withResource("memory", 1L << 30)
                .map(numbers(200), number -> Journal.work(ofMillis(500 + 10 * (number % 50)))));
        Context.sleep(ofSeconds(2));

        List<Integer> othersRunning = CALLS.on(cluster).withResource("memory", 8L << 30).map(numbers(1), _ -> Journal.running().size());

        assertThat(othersRunning).containsExactly(0);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(4));
        small.join();
    }

    @VirtualTimeTest(schedules = 20)
    void resources_are_released_when_tasks_are_cancelled_or_their_caller_is_lost() throws Exception {
        TestCluster cluster = cluster();
        RemoteFunction<Integer, String, Exception> endless = _ -> Journal.work(ofMinutes(60));
        assertThatThrownBy(() -> CALLS.withTimeout(ofSeconds(1)).on(cluster).withResource("gpu", 1).map(numbers(9), endless))
                .isInstanceOf(DeadlineExceededException.class);
        TestCluster lost = cluster.newCaller();
        BackgroundThread.startAfter(ofSeconds(1), () -> List.of("a", "b").forEach(lost::cut));
        assertThatThrownBy(() -> CALLS.on(lost).withResource("gpu", 1).map(numbers(9), endless)).isInstanceOf(EngineException.class);
        Journal.clear();

        CALLS.on(cluster).withResource("gpu", 1).map(numbers(3), MemberResourcesTest::workASecond);

        assertThat(Journal.maxAtOnce()).isEqualTo(3);
    }

    @VirtualTimeTest(schedules = 20)
    void a_hedged_attempt_acquires_its_resource_on_another_member() throws Exception {
        CALLS.withHedge(Hedge.after(ofMillis(100))).on(cluster()).withResource("gpu", 1).map(numbers(1), MemberResourcesTest::workASecond);

        assertThat(Journal.entries()).extracting(Journal.Entry::member).containsExactlyInAnyOrder("a", "b");
    }

    @VirtualTimeTest(schedules = 20)
    void a_task_acquires_its_resource_on_the_owner_of_its_key_even_if_the_owner_responds_late() throws Exception {
        TestCluster cluster = cluster();
        List<Integer> keys = cluster.groupByOwner(numbers(10)).get("b");
        cluster.hang("b");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.resume("b"));

        assertThat(CALLS.on(cluster).withResource("gpu", 1).withAffinity(key -> key).map(keys, MemberResourcesTest::workASecond)).containsOnly("b");
    }

    @VirtualTimeTest(schedules = 20)
    void P8_a_task_that_holds_a_resource_can_make_a_nested_call_that_needs_no_resources() throws Exception {
        clusterOfTasks = cluster();

        List<Integer> sizes = CALLS.on(clusterOfTasks)
                .withResource("gpu", 1)
                .map(numbers(6), _ -> CALLS.on(clusterOfTasks).map(numbers(20), MemberResourcesTest::workASecond).size());

        assertThat(sizes).containsOnly(20);
    }

    @VirtualTimeTest
    void P8_a_call_with_a_shared_limit_is_rejected_if_any_enclosing_remote_task_holds_a_resource() {
        clusterOfTasks = cluster();
        RemoteFunction<Integer, List<Integer>, Exception> inner =
                _ -> CALLS.withName("inner").on(clusterOfTasks).withSharedLimit("api", 1).map(numbers(1), number -> number);

        assertThatThrownBy(() -> CALLS.on(clusterOfTasks)
                        .withResource("gpu", 1)
                        .map(numbers(1), _ -> CALLS.withName("between").on(clusterOfTasks).map(numbers(1), inner)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("inner needs the shared limit api, but a task of calls holds the resource gpu while making this call,");
    }

    @Test
    void blank_names_and_numbers_below_1_are_rejected() {
        RemoteFanOut calls = CALLS.on(TestCluster.of());

        assertThatThrownBy(() -> MemberProfile.ofSlots(0)).hasMessage("MemberProfile.ofSlots(0): a member must have at least 1 slot");
        assertThatThrownBy(() -> PLAIN.withTag(" ")).hasMessage("MemberProfile.withTag(\" \"): a name must not be blank");
        assertThatThrownBy(() -> PLAIN.withResource("gpu", 0)).hasMessage("MemberProfile.withResource(\"gpu\", 0): the number must be at least 1");
        assertThatThrownBy(() -> calls.withTag("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> calls.withResource("gpu", -1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> calls.withSharedLimit("api", 0)).isInstanceOf(IllegalArgumentException.class);
    }
}
