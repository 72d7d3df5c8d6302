package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.RunInfo;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests concurrent and nested runs on one cluster. */
@ExtendWith(Journal.class)
class ClusterRunsTest {

    private static final FanOut OUTER = FanOut.unlimited().withName("outer");
    private static final FanOut INNER = FanOut.unlimited().withName("inner");

    /** Static because tasks are serialized and so cannot capture the cluster. */
    private static TestCluster clusterOfTasks;

    private static Integer sumBelow(Integer number) throws InterruptedException {
        return INNER.on(clusterOfTasks).map(numbers(number), each -> each).stream().mapToInt(each -> each).sum();
    }

    @VirtualTimeTest(schedules = 20)
    void P8_nested_runs_on_members_with_one_slot_do_not_deadlock() throws Exception {
        clusterOfTasks = TestCluster.ofSlots(1, "a", "b");

        assertThat(OUTER.on(clusterOfTasks).map(numbers(6), ClusterRunsTest::sumBelow)).containsExactly(0, 0, 1, 3, 6, 10);
    }

    @VirtualTimeTest
    void P8_runs_nested_three_deep_in_a_single_slot_do_not_deadlock() throws Exception {
        clusterOfTasks = TestCluster.ofSlots(1, "a");

        assertThat(OUTER.on(clusterOfTasks).map(numbers(3), _ -> OUTER.on(clusterOfTasks).map(numbers(3), ClusterRunsTest::sumBelow)))
                .containsOnly(List.of(0, 0, 1));
    }

    @VirtualTimeTest
    void a_task_can_return_the_result_of_a_nested_run() throws Exception {
        clusterOfTasks = TestCluster.of("a");
        RemoteFunction<Integer, Object, Exception> map = number -> INNER.on(clusterOfTasks).map(numbers(number), each -> each);
        RemoteFunction<Integer, Object, Exception> quorum = number -> INNER.quorum(1, List.of(number), each -> each);
        RemoteFunction<Integer, Object, Exception> keyed = number -> INNER.map(Map.of("key", number), each -> each);

        assertThat(OUTER.on(clusterOfTasks).map(List.of(3), map)).containsExactly(List.of(0, 1, 2));
        assertThat(OUTER.on(clusterOfTasks).map(List.of(3), quorum)).containsExactly(List.of(3));
        assertThat(OUTER.on(clusterOfTasks).map(List.of(3), keyed)).containsExactly(Map.of("key", 3));
    }

    @VirtualTimeTest
    void P2_a_DeadlineExceededException_from_a_nested_run_reaches_the_caller_intact() {
        clusterOfTasks = TestCluster.of("a");

        assertThatThrownBy(() -> OUTER.on(clusterOfTasks).map(List.of(1), _ -> INNER.withTimeout(ofSeconds(1)).map(List.of(1), each -> {
                    Context.sleep(ofHours(1));
                    return each;
                })))
                .isInstanceOfSatisfying(DeadlineExceededException.class, e -> assertThat(e.running()).hasSize(1));
    }

    @VirtualTimeTest(schedules = 20)
    void P9_a_nested_run_inherits_the_deadline_of_the_outer_run() {
        clusterOfTasks = Members.ofSlots(4, "a", "b");

        assertThatThrownBy(() -> OUTER.withTimeout(ofSeconds(2)).on(clusterOfTasks).map(List.of(1), _ -> INNER.on(clusterOfTasks)
                        .map(numbers(4), number -> Journal.record(() -> {
                            Context.sleep(ofHours(1));
                            return number;
                        }))))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(Journal.entries()).hasSize(4);
        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(2), ofMillis(2_500));
    }

    @VirtualTimeTest(schedules = 20)
    void P3_a_failure_cancels_nested_runs() {
        clusterOfTasks = Members.ofSlots(4, "a", "b");

        assertThatThrownBy(() -> OUTER.on(clusterOfTasks).forEach(numbers(4), outer -> {
                    if (outer == 0) {
                        Context.sleep(ofSeconds(1));
                        throw new IOException("disk on fire");
                    }
                    INNER.on(clusterOfTasks).forEach(numbers(100), _ -> Journal.record(() -> {
                        Context.sleep(ofHours(1));
                        return null;
                    }));
                }))
                .isInstanceOf(IOException.class);

        assertThat(Journal.entries()).hasSize(3 * 8);
        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_500));
    }

    @VirtualTimeTest
    void a_run_with_slow_tasks_does_not_starve_other_runs() throws Exception {
        clusterOfTasks = TestCluster.ofSlots(1, "a");

        FanOut.unlimited().all(
                () -> OUTER.on(clusterOfTasks).map(numbers(2), number -> {
                    Context.sleep(ofSeconds(60));
                    return number;
                }),
                () -> {
                    INNER.on(clusterOfTasks).map(numbers(100), number -> number);
                    assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(1));
                    return 0;
                },
                (_, _) -> 0);
    }

    @VirtualTimeTest
    void many_runs_share_the_members() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(2, "a", "b");

        List<List<Integer>> results = FanOut.unlimited().map(numbers(50), run -> INNER.on(cluster).map(numbers(run), number -> number * 2));

        for (int run = 0; run < 50; run++) {
            assertThat(results.get(run)).isEqualTo(numbers(run).stream().map(number -> number * 2).toList());
        }
    }

    @VirtualTimeTest
    void runs_on_members_are_cleaned_up_shortly_after_the_call() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(2, "a", "b");

        INNER.on(cluster).map(numbers(10), number -> number);
        assertThatThrownBy(() -> INNER.on(cluster).map(numbers(10), number -> 1 / number)).isInstanceOf(ArithmeticException.class);
        Context.sleep(ofMillis(300));

        assertThat(FanOut.running()).extracting(RunInfo::name).doesNotContain("inner");
    }

    @VirtualTimeTest
    void large_elements_and_results_are_transferred_as_copies() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(2, "a", "b");
        List<byte[]> pages = Collections.nCopies(10, new byte[700_000]);

        List<byte[]> results = INNER.on(cluster).map(pages, page -> {
            Arrays.fill(page, (byte) 1);
            return page;
        });

        assertThat(results).hasSize(10).allMatch(page -> page.length == 700_000 && page[699_999] == 1);
        assertThat(pages.getFirst()[0]).isZero();
    }
}
