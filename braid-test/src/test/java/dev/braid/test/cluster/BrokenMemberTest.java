package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Outcomes;
import dev.braid.Retry;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFunction;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests broken members, which respond normally but fail every task immediately. */
@ExtendWith(Journal.class)
class BrokenMemberTest {

    private static final RemoteFunction<Integer, String, Exception> BROKEN_AT_M0 = _ -> workUnless(Members.current().equals("m0"));

    private static TestCluster cluster(int members) {
        return Members.numbered(members, MemberProfile.ofSlots(4).withResource("gpu", 2));
    }

    private static String workUnless(boolean fails) throws Exception {
        String member = Journal.work(ofMillis(fails ? 2 : 1_000));
        if (fails) {
            throw new IOException("disk full");
        }
        return member;
    }

    // Retries

    @VirtualTimeTest(schedules = 3)
    void one_retry_is_enough_to_survive_a_broken_member() throws Exception {
        assertThat(CALLS.withRetry(Retry.times(1)).on(cluster(10)).map(numbers(400), BROKEN_AT_M0)).hasSize(400);
    }

    @VirtualTimeTest(schedules = 10)
    void retries_move_to_another_member_even_with_hedging_resources_or_shared_limits() throws Exception {
        FanOut retried = CALLS.withRetry(Retry.times(1));

        assertThat(retried.withHedge(Hedge.after(ofSeconds(9))).on(cluster(2)).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
        assertThat(retried.on(cluster(2)).withResource("gpu", 1).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
        assertThat(retried.on(cluster(2)).withSharedLimit("api", 6).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
    }

    @VirtualTimeTest(schedules = 10)
    void a_local_retry_of_a_single_task_remote_call_also_moves_to_another_member() throws Exception {
        TestCluster cluster = cluster(2);

        List<String> members = FanOut.limit(8)
                .withRetry(Retry.times(1))
                .map(numbers(16), number -> CALLS.on(cluster).map(List.of(number), BROKEN_AT_M0).getFirst());

        assertThat(members).containsOnly("m1");
    }

    @VirtualTimeTest(schedules = 10)
    void retries_try_every_member_before_reusing_any() throws Exception {
        CALLS.withRetry(Retry.times(4)).on(cluster(3)).outcomes(numbers(9), _ -> workUnless(true));

        for (int index : numbers(9)) {
            List<String> members = Journal.entries().stream().filter(entry -> entry.index() == index).map(Journal.Entry::member).toList();
            assertThat(members).hasSize(5);
            assertThat(members.subList(0, 3)).doesNotHaveDuplicates();
        }
    }

    // Avoiding broken members

    @ParameterizedTest
    @CsvSource({"2, 1", "10, 1", "10, 3"})
    void without_retries_a_broken_member_fails_at_most_its_share_of_tasks_and_is_logged_once(int members, int broken) throws Exception {
        List<String> log = LogLines.record(() -> VirtualTime.withSeed(1).run(() -> {
            var outcomes = CALLS.on(cluster(members)).outcomes(numbers(400), _ -> workUnless(Members.current().charAt(1) - '0' < broken));

            assertThat(Outcomes.failures(outcomes)).hasSizeBetween(1, 400 * broken / members);
        }));

        assertThat(log).hasSize(broken).anyMatch(line -> line.startsWith("calls: the member m0 fails far more tasks than the others"));
    }

    @VirtualTimeTest(schedules = 3)
    void a_broken_member_is_avoided_across_calls_but_only_for_the_function_that_fails() throws Exception {
        TestCluster cluster = cluster(3);
        for (int call = 0; call < 60; call++) {
            CALLS.on(cluster).outcomes(numbers(3), BROKEN_AT_M0);
        }

        assertThat(Journal.countByMember().get("m0")).isLessThan(20);
        assertThat(CALLS.on(cluster).map(numbers(3), _ -> workUnless(false))).contains("m0");
    }

    @VirtualTimeTest(schedules = 3)
    void a_member_that_has_recovered_gets_its_share_again() throws Exception {
        CALLS.on(cluster(2))
                .outcomes(numbers(200), _ -> workUnless(Members.current().equals("m0") && VirtualTime.elapsed().toSeconds() < 6));

        assertThat(Journal.entries().subList(160, 200)).filteredOn(entry -> entry.member().equals("m0")).hasSizeBetween(16, 24);
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "a random third", "a stretch", "the second half"})
    void no_member_is_considered_broken_if_the_failures_do_not_depend_on_the_member(String failing) throws Exception {
        List<String> log = LogLines.record(() -> VirtualTime.withSeed(1).run(() -> {
            var outcomes = CALLS.on(cluster(5)).outcomes(numbers(400), number -> workUnless(switch (failing) {
                case "a random third" -> new SplittableRandom(number).nextInt(3) == 0;
                case "a stretch" -> number >= 110 && number < 170;
                case "the second half" -> number >= 210;
                default -> true;
            }));

            int rounds = Math.ceilDiv(400 - Outcomes.failures(outcomes).size(), 20);
            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(rounds + 1));
        }));

        assertThat(log).isEmpty();
    }

    @VirtualTimeTest(schedules = 5)
    void affinity_keeps_tasks_and_retries_on_the_key_owner_even_if_the_owner_is_broken() throws Exception {
        TestCluster cluster = cluster(3);
        CALLS.on(cluster).outcomes(numbers(50), BROKEN_AT_M0);
        Journal.clear();
        List<Integer> keys = cluster.groupByOwner(numbers(60)).get("m0");

        CALLS.withRetry(Retry.times(1)).on(cluster).withAffinity(key -> key).outcomes(keys, BROKEN_AT_M0);

        assertThat(Journal.countByMember()).isEqualTo(Map.of("m0", 2L * keys.size()));
    }

    @VirtualTimeTest(schedules = 5)
    void the_last_remaining_member_gets_all_tasks_even_if_it_is_considered_broken() throws Exception {
        TestCluster cluster = cluster(2);
        CALLS.on(cluster).outcomes(numbers(40), BROKEN_AT_M0);
        cluster.kill("m1");
        Journal.clear();

        CALLS.withTimeout(ofSeconds(1)).on(cluster).outcomes(numbers(40), BROKEN_AT_M0);

        assertThat(Journal.countByMember()).isEqualTo(Map.of("m0", 40L));
    }

    @VirtualTimeTest
    void a_failure_identifies_the_member_on_which_it_occurred() {
        assertThatThrownBy(() -> CALLS.on(cluster(3)).map(numbers(3), BROKEN_AT_M0))
                .hasMessage("disk full")
                .hasStackTraceContaining(" at m0");
    }

    // Edge cases in which a broken member could attract most of the tasks

    @VirtualTimeTest
    void probing_a_broken_member_does_not_consume_all_remaining_tasks_when_tasks_are_long() throws Exception {
        var outcomes = CALLS.on(cluster(2))
                .outcomes(numbers(28), _ -> Members.current().equals("m0") ? workUnless(true) : Journal.work(ofMinutes(2)));

        assertThat(Outcomes.failures(outcomes)).hasSizeLessThanOrEqualTo(20);
    }

    @VirtualTimeTest(schedules = 10)
    void a_broken_member_that_responds_first_does_not_get_all_tasks() throws Exception {
        TestCluster cluster = cluster(2);
        cluster.hang("m1");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.resume("m1"));
        Thread retried =
                BackgroundThread.start(() -> CALLS.withRetry(Retry.times(1)).on(cluster.newCaller()).map(numbers(8), BROKEN_AT_M0));

        assertThat(Outcomes.failures(CALLS.on(cluster).outcomes(numbers(40), BROKEN_AT_M0))).hasSizeLessThanOrEqualTo(20);
        retried.join();
    }

    @VirtualTimeTest(schedules = 3)
    void the_low_load_of_a_broken_member_does_not_attract_other_callers() throws Exception {
        TestCluster cluster = cluster(10);

        CALLS.forEach(numbers(15), number -> {
            Context.sleep(ofMillis(67L * number));
            TestCluster caller = cluster.newCaller();
            for (int call = 0; call < 10; call++) {
                CALLS.on(caller).outcomes(numbers(3), BROKEN_AT_M0);
            }
        });

        assertThat(Journal.countByMember().get("m0")).isLessThan(75); // an even share would be 45 tasks
    }

    @VirtualTimeTest(schedules = 3)
    void calls_that_need_different_amounts_of_a_resource_share_their_record_of_broken_members() throws Exception {
        TestCluster cluster = Members.numbered(2, MemberProfile.ofSlots(4).withResource("memory", 1_000));

        FanOut.limit(4)
                .forEach(numbers(60), number -> CALLS.on(cluster).withResource("memory", number + 1).outcomes(List.of(0), BROKEN_AT_M0));

        assertThat(Journal.countByMember().get("m0")).isLessThan(20);
    }

    /**
     * The {@code braid} command throws {@code CancellationException} to decline a job on a full member. If declined jobs counted as
     * successes, the only member with a free slot could look broken by comparison.
     */
    @VirtualTimeTest(schedules = 3)
    void a_task_that_cancels_itself_counts_as_neither_a_success_nor_a_failure_for_its_member() throws Exception {
        List<String> log = LogLines.record(() -> {
            for (boolean othersFail : List.of(false, true)) {
                CALLS.withLimit(1).on(cluster(2)).outcomes(numbers(40), _ -> {
                    if (Members.current().equals("m0")) {
                        throw new CancellationException("busy");
                    }
                    return workUnless(othersFail);
                });
            }
        });

        assertThat(log).isEmpty();
    }
}
