package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertOutcomes;
import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.Outcome;
import dev.braid.engine.MemberProfile;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests tasks whose members are lost repeatedly. Some of the tasks are poison tasks, which crash their members, and the rest are innocent.
 */
@ExtendWith(Journal.class)
class PoisonTaskTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");

    /** Static because tasks are serialized and so cannot capture the cluster. */
    private static TestCluster cluster;

    private static void workAMinute(Integer number) throws InterruptedException {
        Context.sleep(ofMinutes(1));
    }

    private static void crash(String member) throws InterruptedException {
        Context.sleep(ofSeconds(10));
        cluster.kill(member);
        Context.sleep(ofSeconds(5));
        Members.start(cluster, member);
    }

    private static void cutCaller() throws InterruptedException {
        Context.sleep(ofSeconds(10));
        MEMBERS.forEach(cluster::cut);
        Context.sleep(ofSeconds(7));
        MEMBERS.forEach(cluster::resume);
    }

    @ParameterizedTest
    @CsvSource({"64, 2", "64, 3", "64, 8", "4, 2", "4, 3", "1, 5"})
    @InVirtualTime
    void a_member_that_keeps_crashing_causes_only_a_bounded_delay_and_no_task_failures(int slots, int crashes) throws Exception {
        cluster = Members.ofSlots(slots, "a", "b", "c");
        BackgroundThread.start(() -> {
            for (int i = 0; i < crashes; i++) {
                crash("a");
            }
        });

        CALLS.on(cluster).forEach(numbers(3 * slots), PoisonTaskTest::workAMinute);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(370 + 15L * crashes));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 96})
    @InVirtualTime
    void two_network_partitions_and_a_crash_cause_only_a_bounded_delay_and_no_task_failures(int calls) throws Exception {
        cluster = Members.ofSlots(32, "a", "b", "c");
        BackgroundThread.start(() -> {
            cutCaller();
            cutCaller();
            crash("b");
        });

        CALLS.forEach(numbers(calls), _ -> CALLS.on(cluster).forEach(numbers(96 / calls), PoisonTaskTest::workAMinute));

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(400));
    }

    @VirtualTimeTest
    void the_last_member_returns_to_full_speed_after_two_others_have_died() throws Exception {
        cluster = Members.ofSlots(64, "a", "b", "c");
        BackgroundThread.startAfter(ofSeconds(10), () -> cluster.kill("a"));
        BackgroundThread.startAfter(ofSeconds(70), () -> cluster.kill("b"));

        CALLS.on(cluster).forEach(numbers(192), PoisonTaskTest::workAMinute);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(500));
    }

    enum AfterCrash { RESTARTS, STAYS_DOWN }

    @ParameterizedTest
    @CsvSource({"1, RESTARTS, 6", "2, RESTARTS, 6", "3, RESTARTS, 6", "4, STAYS_DOWN, 3", "8, STAYS_DOWN, 3"})
    void a_poison_task_causes_a_bounded_number_of_crashes_and_no_other_task_fails(
            int members, AfterCrash afterCrash, int maxKills) throws Exception {
        for (int poison : List.of(0, 7, 19, 31, 50)) {
            Journal.clear();
            VirtualTime.withSeed(poison).run(() -> {
                cluster = Members.numbered(members, MemberProfile.ofSlots(32));

                List<Outcome<Integer>> outcomes = CALLS.on(cluster).outcomes(numbers(300), number -> {
                    if (number == poison) {
                        cluster.kill(Journal.work(ofMillis(100)));
                        if (afterCrash == AfterCrash.RESTARTS) {
                            Members.start(cluster, Members.current(), MemberProfile.ofSlots(32));
                        }
                    }
                    Context.sleep(ofSeconds(1));
                    return number;
                });

                assertOutcomes(outcomes).succeeded(299).failedAt(poison, EngineException.class);
                assertThat(Journal.entries()).hasSizeBetween(3, maxKills);
            });
        }
    }

    /** Allowing each poison task a fourth attempt would crash every member. */
    @ParameterizedTest
    @CsvSource({"7, 2", "8, 2", "10, 3"})
    @InVirtualTime
    void each_poison_task_crashes_at_most_three_members_if_members_are_not_replaced(int members, int poisonTasks) throws Exception {
        cluster = Members.numbered(members, MemberProfile.ofSlots(32));

        CALLS.on(cluster).outcomes(numbers(600), number -> {
            if (number % 200 == 19 && number / 200 < poisonTasks) {
                cluster.kill(Journal.work(ofSeconds(40)));
            }
            workAMinute(number);
            return number;
        });

        assertThat(Journal.entries()).hasSizeBetween(3, 3 * poisonTasks);
        assertThat(CALLS.on(cluster).map(numbers(1), number -> number)).containsExactly(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 19, 31, 50})
    @InVirtualTime
    void a_poison_task_that_crashes_the_whole_cluster_is_still_reported_as_a_possible_cause(int poison) throws Exception {
        cluster = Members.ofSlots(32, "a", "b", "c");

        List<Outcome<String>> outcomes = CALLS.on(cluster).outcomes(numbers(1_000), number -> {
            if (number == poison) {
                cluster.kill(Journal.work(ofMillis(100)));
            }
            return Journal.work(ofSeconds(1));
        });

        assertThat(((Outcome.Failure<String>) outcomes.get(poison)).exception()).hasStackTraceContaining("may have crashed the members");
    }
}
