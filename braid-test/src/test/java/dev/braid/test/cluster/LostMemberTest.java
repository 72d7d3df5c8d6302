package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertOutcomes;
import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.Outcome;
import dev.braid.engine.RemoteTask;
import dev.braid.test.LogLines;
import dev.braid.test.RecordingObserver;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests members that crash, hang or join while tasks are running. */
@ExtendWith(Journal.class)
class LostMemberTest {

    /** Static because tasks are serialized and so cannot capture the cluster. */
    private static TestCluster clusterOfTasks;

    private static Integer work(Integer number, Duration time) throws Exception {
        return Journal.record(() -> {
            Context.sleep(time);
            return number;
        });
    }

    private static Integer workASecond(Integer number) throws Exception {
        return work(number, ofSeconds(1));
    }

    private static Integer workAMinute(Integer number) throws Exception {
        return work(number, ofMinutes(1));
    }

    // Individual members fail or join

    @VirtualTimeTest(schedules = 50)
    void the_tasks_of_a_killed_member_run_elsewhere_within_2_seconds() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");
        var observer = new RecordingObserver();
        BackgroundThread.startAfter(ofMillis(1_500), () -> cluster.kill("b"));

        List<Integer> results = CALLS.withObserver(observer).on(cluster).map(numbers(24), LostMemberTest::workASecond);

        assertThat(results).isEqualTo(numbers(24));
        assertThat(observer.recording().ended()).hasSize(24);
        List<Journal.Entry> again = Journal.entries().stream().filter(entry -> entry.attempt() > 1).toList();
        assertThat(again).hasSize(4).allSatisfy(entry -> {
            assertThat(entry.attempt()).isEqualTo(2);
            assertThat(entry.member()).isNotEqualTo("b");
            assertThat(entry.start()).isLessThan(ofMillis(3_500));
        });
    }

    @VirtualTimeTest(schedules = 20)
    void tasks_are_rerun_if_their_member_crashes_and_restarts_immediately() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        BackgroundThread.startAfter(ofMillis(500), () -> {
            cluster.kill("b");
            Members.start(cluster, "b");
        });

        assertThat(CALLS.on(cluster).map(numbers(8), LostMemberTest::workASecond)).isEqualTo(numbers(8));
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(4));
    }

    @VirtualTimeTest(schedules = 20)
    void the_tasks_of_a_hanging_member_run_elsewhere_after_12_seconds() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("b"));

        assertThat(CALLS.on(cluster).map(numbers(8), LostMemberTest::workASecond)).isEqualTo(numbers(8));

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(13), ofSeconds(15));
    }

    @VirtualTimeTest(schedules = 50)
    void a_member_that_hangs_for_a_few_seconds_keeps_its_tasks() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("b"));
        BackgroundThread.startAfter(ofMillis(8_500), () -> cluster.resume("b"));

        assertThat(CALLS.on(cluster).map(numbers(8), LostMemberTest::workASecond)).isEqualTo(numbers(8));

        assertThat(Journal.entries()).hasSize(8);
        assertThat(VirtualTime.elapsed()).isBetween(ofMillis(8_500), ofSeconds(9));
    }

    @VirtualTimeTest(schedules = 30)
    void a_member_that_resumes_after_its_timeout_stops_the_stale_tasks_that_were_in_transit() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        BackgroundThread.startAfter(ofSeconds(1), () -> cluster.hang("b")); // the next tasks are in transit at this time
        BackgroundThread.startAfter(ofMillis(13_500), () -> cluster.resume("b"));

        CALLS.on(cluster).map(numbers(16), number -> work(number, number < 8 ? ofSeconds(1) : ofMinutes(1)));

        for (Journal.Entry again : Journal.entries().stream().filter(entry -> entry.attempt() == 2).toList()) {
            assertThat(Journal.entries().stream().filter(entry -> entry.index() == again.index() && entry.attempt() == 1))
                    .allMatch(first -> first.end().compareTo(ofMillis(13_700)) < 0);
        }
    }

    @VirtualTimeTest
    void a_new_member_gets_work_within_a_second() throws Exception {
        TestCluster cluster = Members.ofSlots(1, "a");
        BackgroundThread.startAfter(ofMillis(2_500), () -> Members.start(cluster, "b"));

        CALLS.on(cluster).map(numbers(20), LostMemberTest::workASecond);

        assertThat(Journal.entries().stream().filter(entry -> entry.member().equals("b")).findFirst().orElseThrow().start())
                .isLessThan(ofMillis(3_500));
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(13));
    }

    @VirtualTimeTest
    void tasks_wait_for_the_first_member_to_join() throws Exception {
        TestCluster cluster = Members.ofSlots(1);
        BackgroundThread.startAfter(ofSeconds(5), () -> Members.start(cluster, "a"));

        assertThat(CALLS.on(cluster).map(numbers(2), LostMemberTest::workASecond)).isEqualTo(numbers(2));
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(7), ofSeconds(8));
    }

    @VirtualTimeTest
    void a_task_can_read_its_attempt_number() throws Exception {
        TestCluster cluster = Members.ofSlots(1, "a");
        BackgroundThread.startAfter(ofMillis(500), () -> {
            cluster.kill("a");
            Members.start(cluster, "b");
        });

        List<RemoteTask> tasks = CALLS.on(cluster).map(List.of("x"), _ -> {
            Context.sleep(ofSeconds(1));
            return SerializableTask.current();
        }).stream().map(SerializableTask::task).toList();

        assertThat(tasks).containsExactly(new RemoteTask("calls", 0, 2));
        assertThat(RemoteTask.current()).isEmpty();
    }

    private record SerializableTask(String run, long index, int attempt) implements java.io.Serializable {

        static SerializableTask current() {
            RemoteTask task = RemoteTask.current().orElseThrow();
            return new SerializableTask(task.run(), task.index(), task.attempt());
        }

        RemoteTask task() {
            return new RemoteTask(run, index, attempt);
        }
    }

    private static Integer attempt(Integer number) {
        return RemoteTask.current().orElseThrow().attempt();
    }

    @VirtualTimeTest(schedules = 5)
    void no_task_is_rerun_after_the_caller_has_been_idle_for_an_hour() throws Exception {
        TestCluster cluster = TestCluster.of("a", "b", "c");
        CALLS.on(cluster).forEach(numbers(30), LostMemberTest::attempt);

        Context.sleep(ofHours(1)); // long enough for the members to forget this caller

        assertThat(CALLS.on(cluster).map(numbers(30), LostMemberTest::attempt)).containsOnly(1);
    }

    @VirtualTimeTest(schedules = 20)
    void restarting_members_between_two_calls_causes_no_reruns_or_warnings() throws Exception {
        TestCluster cluster = TestCluster.of("a", "b", "c");
        CALLS.on(cluster).forEach(numbers(30), LostMemberTest::attempt);

        for (String member : List.of("a", "b", "c")) {
            cluster.kill(member);
            cluster.start(member);
        }

        assertThat(LogLines.record(() -> assertThat(CALLS.on(cluster).map(numbers(30), LostMemberTest::attempt)).containsOnly(1))).isEmpty();
    }

    // A task that crashes its member

    private static Integer killAtFive(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofMillis(100));
            if (number == 5) {
                String member = Members.current();
                clusterOfTasks.kill(member);
                Members.start(clusterOfTasks, member);
                Context.sleep(ofMinutes(1));
            }
            return number;
        });
    }

    @VirtualTimeTest(schedules = 50)
    void a_task_that_crashes_its_member_is_abandoned_after_three_attempts_while_the_others_succeed() throws Exception {
        clusterOfTasks = Members.ofSlots(4, "a", "b", "c");

        List<Outcome<Integer>> outcomes = CALLS.on(clusterOfTasks).outcomes(numbers(40), LostMemberTest::killAtFive);

        assertOutcomes(outcomes).succeeded(39).failedAt(5, EngineException.class);
        assertThat(Journal.entries().stream().filter(entry -> entry.index() == 5)).hasSize(3);
        assertThat(((Outcome.Failure<Integer>) outcomes.get(5)).exception()).hasMessageStartingWith("calls/5 was abandoned");
    }

    // The whole cluster is unavailable

    @VirtualTimeTest
    void without_any_member_the_call_fails_within_12_seconds() {
        TestCluster cluster = TestCluster.of();

        assertThatThrownBy(() -> CALLS.on(cluster).map(numbers(3), LostMemberTest::workASecond))
                .isInstanceOf(EngineException.class)
                .hasMessageContaining("no member of the cluster has accepted tasks");
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(10), ofSeconds(12));
    }

    @VirtualTimeTest
    void when_all_members_die_the_outcomes_so_far_are_returned() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        BackgroundThread.startAfter(ofMillis(1_500), () -> {
            cluster.kill("a");
            cluster.kill("b");
        });

        List<Outcome<Integer>> outcomes = CALLS.on(cluster).outcomes(numbers(12), LostMemberTest::workASecond);

        assertOutcomes(outcomes).succeeded(4).failed(8);
        assertOutcomes(outcomes).failedAt(11, EngineException.class);
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(11), ofMillis(13_500));
    }

    @VirtualTimeTest
    void when_all_members_hang_the_call_fails_and_the_members_cancel_their_own_tasks() {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        BackgroundThread.startAfter(ofMillis(1_500), () -> {
            cluster.hang("a");
            cluster.hang("b");
        });

        assertThatThrownBy(() -> CALLS.on(cluster).map(numbers(12), LostMemberTest::workAMinute)).isInstanceOf(EngineException.class);

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(13), ofSeconds(14));
        assertThat(Journal.entries()).hasSize(4).allSatisfy(entry -> assertThat(entry.end()).isBetween(ofSeconds(11), ofSeconds(12)));
    }

    @VirtualTimeTest
    void a_cluster_that_has_recovered_serves_the_next_call() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.kill("a"));
        assertThatThrownBy(() -> CALLS.on(cluster).map(numbers(2), LostMemberTest::workASecond)).isInstanceOf(EngineException.class);

        Members.start(cluster, "a");

        assertThat(CALLS.on(cluster).map(numbers(2), LostMemberTest::workASecond)).isEqualTo(numbers(2));
    }
}
