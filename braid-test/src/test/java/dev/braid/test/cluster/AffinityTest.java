package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code withAffinity}, which runs each task on the member that owns the task's key. */
@ExtendWith(Journal.class)
class AffinityTest {

    private static String workASecond(Integer number) throws Exception {
        return Journal.work(ofSeconds(1));
    }

    @VirtualTimeTest(schedules = 20)
    void each_task_runs_on_the_owner_of_its_key_even_if_it_must_wait_for_a_slot() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b", "c");
        Map<String, List<Integer>> groups = cluster.groupByOwner(numbers(30));

        List<String> members = CALLS.on(cluster).withAffinity(number -> number).map(numbers(30), AffinityTest::workASecond);

        assertThat(groups).containsOnlyKeys("a", "b", "c");
        assertThat(groups.values().stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(numbers(30));
        groups.forEach((owner, keys) -> assertThat(keys).isSorted().allMatch(key -> members.get(key).equals(owner)));
    }

    @VirtualTimeTest(schedules = 20)
    void the_task_for_each_key_group_runs_on_its_owner_even_if_the_owner_responds_late() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b", "c");
        cluster.hang("b");
        BackgroundThread.startAfter(ofSeconds(1), () -> cluster.resume("b"));

        Map<String, String> members =
                CALLS.on(cluster).<List<Integer>>withAffinity(List::getFirst).map(cluster.groupByOwner(numbers(30)), _ -> Members.current());

        assertThat(members).isEqualTo(Map.of("a", "a", "b", "b", "c", "c"));
    }

    @VirtualTimeTest(schedules = 20)
    void tasks_run_on_another_member_if_the_owner_of_their_key_is_lost() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        List<Integer> keys = cluster.groupByOwner(numbers(10)).get("a");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.kill("a"));

        assertThat(CALLS.on(cluster).withAffinity(key -> key).map(keys, AffinityTest::workASecond)).containsOnly("b");
    }

    @VirtualTimeTest(schedules = 1)
    void a_key_function_with_the_wrong_element_type_is_logged_once() throws Exception {
        var mismatched = CALLS.toleratingAll().on(Members.ofSlots(2, "a")).withAffinity(String::length);

        List<String> lines = LogLines.record(() -> assertThat(mismatched.map(numbers(3), AffinityTest::workASecond)).isEmpty());

        assertThat(lines).singleElement().asString().contains("withAffinity does not accept the element's type");
    }

    /** The link is throttled, so the elapsed time reveals how many bytes were sent. */
    @VirtualTimeTest(schedules = 5)
    void tasks_that_wait_for_a_busy_owner_are_not_resent_repeatedly() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b", "c", "d", "e", "f", "g", "h");
        cluster.slow(cluster.groupByOwner(List.of("hot")).keySet().iterator().next(), 1_000_000);

        CALLS.on(cluster).withAffinity(_ -> "hot").map(Collections.nCopies(60, new byte[200_000]), _ -> Journal.work(ofSeconds(1)));

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(45));
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest(schedules = 10)
    void tasks_without_a_key_run_anywhere() throws Exception {
        assertThat(CALLS.on(Members.ofSlots(2, "a", "b")).withAffinity(_ -> null).map(numbers(4), AffinityTest::workASecond)).contains("a", "b");
    }

    @Test
    void groupByOwner_throws_if_the_cluster_has_no_members() {
        assertThatThrownBy(() -> TestCluster.of().groupByOwner(List.of("order-7")))
                .isInstanceOf(EngineException.class)
                .hasMessage("a key has no owner because the cluster has no members");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @InVirtualTime
    void the_key_function_runs_once_for_each_element(boolean isRepeated) throws Exception {
        List<Integer> seen = new ArrayList<>();
        Retry once = Retry.times(1).onResult(_ -> true).returningLastResult();
        FanOut policy = isRepeated ? CALLS.withHedge(ofMillis(100)).withRetry(once) : CALLS;

        policy.on(Members.ofSlots(2, "a", "b"))
                .withAffinity((Integer number) -> {
                    seen.add(number);
                    return number % 3 == 0 ? null : number;
                })
                .map(numbers(30), _ -> Journal.work(ofSeconds(1)));

        assertThat(seen).isEqualTo(numbers(30));
    }
}
