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
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code withSharedLimit}, a concurrency limit that is shared by several callers. */
@ExtendWith(Journal.class)
class SharedLimitTest {

    private static final List<String> MEMBERS = List.of("a", "b", "c");

    /** Runs 10 tasks from each of three concurrent callers, under a shared limit of 5. */
    private static void callTogether(TestCluster cluster, Duration work) throws Exception {
        FanOut.unlimited().forEach(
                numbers(3), _ -> CALLS.on(cluster.newCaller()).withSharedLimit("api", 5).map(numbers(10), _ -> Journal.work(work)));
    }

    @VirtualTimeTest(schedules = 30)
    void P8_the_combined_concurrency_of_all_callers_reaches_the_limit_but_never_exceeds_it() throws Exception {
        callTogether(Members.ofSlots(8, "a", "b", "c"), ofSeconds(1));

        assertThat(Journal.maxAtOnce()).isEqualTo(5);
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(6_500));
    }

    @VirtualTimeTest(schedules = 20)
    void P8_a_task_that_outlasts_the_join_timeout_keeps_its_permit() throws Exception {
        RemoteFanOut calls =
                CALLS.withTimeout(ofMillis(500)).on(Members.ofSlots(8, "a", "b")).withSharedLimit("api", 1).withJoinTimeout(Duration.ZERO);

        for (int i = 0; i < 10; i++) {
            assertThatThrownBy(() -> calls.forEach(numbers(1), _ -> Context.shielded().call(() -> Journal.work(ofSeconds(3)))))
                    .isInstanceOf(DeadlineExceededException.class);
        }
        Context.sleep(ofSeconds(4));

        assertThat(Journal.entries()).hasSize(2);
        assertThat(Journal.maxAtOnce()).isEqualTo(1);
    }

    @VirtualTimeTest(schedules = 10)
    void a_lost_cancellation_message_is_resent_after_the_call_has_finished() throws Exception {
        TestCluster cluster = Members.ofSlots(8, "a");
        TestCluster first = cluster.newCaller();
        BackgroundThread.startAfter(ofMillis(500), () -> first.cut("a"));
        assertThatThrownBy(() -> CALLS.withTimeout(ofSeconds(1)).on(first).withSharedLimit("api", 1)
                        .withJoinTimeout(Duration.ZERO).map(numbers(1), _ -> Journal.work(ofMinutes(1))))
                .isInstanceOf(DeadlineExceededException.class);
        first.resume("a");

        CALLS.on(cluster).withSharedLimit("api", 1).map(numbers(1), number -> number);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(3));
    }

    @VirtualTimeTest(schedules = 5)
    void new_members_do_not_delay_tasks_if_the_same_member_keeps_enforcing_the_limit() throws Exception {
        TestCluster cluster = Members.ofSlots(8, "a");
        List<String> others =
                numbers(50).stream().map(number -> "m" + number).filter(SharedLimitTest::limitStaysOnMemberA).limit(5).toList();
        Thread joins = BackgroundThread.start(() -> {
            for (String member : others) {
                Context.sleep(ofMillis(300));
                Members.start(cluster, member);
            }
        });

        CALLS.on(cluster).withSharedLimit("api", 1).map(numbers(20), _ -> Journal.work(ofMillis(100)));

        assertThat(others).hasSize(5);
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(2_500));
        joins.join();
    }

    /**
     * Returns whether "a" still enforces the shared limit after {@code member} joins. The member that enforces a limit is chosen by the
     * same hashing as the owner of a key, so {@code groupByOwner} can predict the choice.
     */
    private static boolean limitStaysOnMemberA(String member) {
        return TestCluster.of("a", member).groupByOwner(List.of("the shared limit api")).containsKey("a");
    }

    @VirtualTimeTest(schedules = 10)
    void limits_with_different_names_are_independent() throws Exception {
        TestCluster cluster = Members.ofSlots(8, "a");

        FanOut.unlimited().forEach(
                List.of("api", "mail"), name -> CALLS.on(cluster).withSharedLimit(name, 2).map(numbers(4), _ -> Journal.work(ofSeconds(1))));

        assertThat(Journal.maxAtOnce()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void P8_the_limit_holds_when_any_member_joins_or_leaves(int number) throws Exception {
        String changing = MEMBERS.get(number);
        VirtualTime.explore(10, () -> {
            Journal.clear();
            TestCluster cluster = Members.ofSlots(8, MEMBERS.stream().filter(member -> !member.equals(changing)).toArray(String[]::new));
            Thread changes = BackgroundThread.startAfter(ofMillis(2_050), () -> {
                Members.start(cluster, changing);
                Context.sleep(ofSeconds(10));
                cluster.drain(changing, ofMinutes(1));
            });

            callTogether(cluster, ofSeconds(5));

            assertThat(Journal.maxAtOnce()).isEqualTo(5);
            assertThat(Journal.entries()).hasSize(30);
            changes.join();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void P4_the_calls_complete_regardless_of_which_member_crashes_or_hangs(int number) throws Exception {
        VirtualTime.explore(5, () -> {
            Journal.clear();
            TestCluster cluster = Members.ofSlots(8, "a", "b", "c");
            BackgroundThread.startAfter(ofMillis(1_500), () -> cluster.kill(MEMBERS.get(number)));
            BackgroundThread.startAfter(ofMillis(4_500), () -> cluster.hang(MEMBERS.get((number + 1) % 3)));

            callTogether(cluster, ofSeconds(1));

            assertThat(Journal.running()).isEmpty();
            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(25));
            Context.sleep(ofSeconds(10)); // lets the lease expire on the hung member
        });
    }

    @VirtualTimeTest(schedules = 20)
    void the_permits_of_a_lost_caller_are_released_when_its_lease_expires() throws Exception {
        TestCluster cluster = Members.ofSlots(8, "a", "b", "c");
        TestCluster lost = cluster.newCaller();
        Thread failing = BackgroundThread.start(() -> assertThatThrownBy(
                        () -> CALLS.on(lost).withSharedLimit("api", 2).map(numbers(4), _ -> Journal.work(ofMinutes(60))))
                .isInstanceOf(EngineException.class));
        Context.sleep(ofSeconds(1));
        MEMBERS.forEach(lost::cut);

        CALLS.on(cluster).withSharedLimit("api", 2).map(numbers(2), _ -> Journal.work(ofSeconds(1)));

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(11), ofMillis(12_500));
        failing.join();
    }
}
