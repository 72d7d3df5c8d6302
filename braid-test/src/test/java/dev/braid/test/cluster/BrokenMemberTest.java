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

/** Members that respond, but fail their tasks at once. */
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
    void with_one_retry_no_task_fails() throws Exception {
        assertThat(CALLS.withRetry(Retry.times(1)).on(cluster(10)).map(numbers(400), BROKEN_AT_M0)).hasSize(400);
    }

    @VirtualTimeTest(schedules = 10)
    void retries_also_move_with_hedges_resources_and_shared_limits() throws Exception {
        FanOut retried = CALLS.withRetry(Retry.times(1));

        assertThat(retried.withHedge(Hedge.after(ofSeconds(9))).on(cluster(2)).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
        assertThat(retried.on(cluster(2)).withResource("gpu", 1).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
        assertThat(retried.on(cluster(2)).withSharedLimit("api", 6).map(numbers(12), BROKEN_AT_M0)).containsOnly("m1");
    }

    @VirtualTimeTest(schedules = 10)
    void a_retry_around_a_call_of_one_task_moves_too() throws Exception {
        TestCluster cluster = cluster(2);

        List<String> members = FanOut.limit(8)
                .withRetry(Retry.times(1))
                .map(numbers(16), number -> CALLS.on(cluster).map(List.of(number), BROKEN_AT_M0).getFirst());

        assertThat(members).containsOnly("m1");
    }

    @VirtualTimeTest(schedules = 10)
    void retries_return_to_a_member_only_after_trying_all() throws Exception {
        CALLS.withRetry(Retry.times(4)).on(cluster(3)).outcomes(numbers(9), _ -> workUnless(true));

        for (int index : numbers(9)) {
            List<String> members = Journal.entries().stream().filter(entry -> entry.index() == index).map(Journal.Entry::member).toList();
            assertThat(members).hasSize(5);
            assertThat(members.subList(0, 3)).doesNotHaveDuplicates();
        }
    }

    // Resting

    @ParameterizedTest
    @CsvSource({"2, 1", "10, 1", "10, 3"})
    void without_retries_broken_members_fail_at_most_their_share_and_are_logged_once(int members, int broken) throws Exception {
        List<String> log = LogLines.record(() -> VirtualTime.withSeed(1).run(() -> {
            var outcomes = CALLS.on(cluster(members)).outcomes(numbers(400), _ -> workUnless(Members.current().charAt(1) - '0' < broken));

            assertThat(Outcomes.failures(outcomes)).hasSizeBetween(1, 400 * broken / members);
        }));

        assertThat(log).hasSize(broken).anyMatch(line -> line.startsWith("calls: the member m0 fails far more tasks than the others"));
    }

    @VirtualTimeTest(schedules = 3)
    void a_rest_outlasts_the_call_and_applies_only_to_the_function_that_fails() throws Exception {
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
    void tasks_that_fail_everywhere_rest_nobody(String failing) throws Exception {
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
    void the_owner_of_a_key_keeps_its_tasks_and_their_retries() throws Exception {
        TestCluster cluster = cluster(3);
        CALLS.on(cluster).outcomes(numbers(50), BROKEN_AT_M0);
        Journal.clear();
        List<Integer> keys = cluster.groupByOwner(numbers(60)).get("m0");

        CALLS.withRetry(Retry.times(1)).on(cluster).withAffinity(key -> key).outcomes(keys, BROKEN_AT_M0);

        assertThat(Journal.countByMember()).isEqualTo(Map.of("m0", 2L * keys.size()));
    }

    @VirtualTimeTest(schedules = 5)
    void the_last_suitable_member_gets_all_tasks_even_if_it_was_resting() throws Exception {
        TestCluster cluster = cluster(2);
        CALLS.on(cluster).outcomes(numbers(40), BROKEN_AT_M0);
        cluster.kill("m1");
        Journal.clear();

        CALLS.withTimeout(ofSeconds(1)).on(cluster).outcomes(numbers(40), BROKEN_AT_M0);

        assertThat(Journal.countByMember()).isEqualTo(Map.of("m0", 40L));
    }

    @VirtualTimeTest
    void a_failure_names_its_member() {
        assertThatThrownBy(() -> CALLS.on(cluster(3)).map(numbers(3), BROKEN_AT_M0))
                .hasMessage("disk full")
                .hasStackTraceContaining(" at m0");
    }

    // Cases in which a broken member still attracted most tasks

    @VirtualTimeTest
    void probes_do_not_use_up_a_run_of_long_tasks() throws Exception {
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

        assertThat(Journal.countByMember().get("m0")).isLessThan(75); // its share is 45
    }

    @VirtualTimeTest(schedules = 3)
    void calls_that_need_different_amounts_of_a_resource_share_what_they_learn() throws Exception {
        TestCluster cluster = Members.numbered(2, MemberProfile.ofSlots(4).withResource("memory", 1_000));

        FanOut.limit(4)
                .forEach(numbers(60), number -> CALLS.on(cluster).withResource("memory", number + 1).outcomes(List.of(0), BROKEN_AT_M0));

        assertThat(Journal.countByMember().get("m0")).isLessThan(20);
    }

    /** The command declines jobs at full members this way. As successes, they made the only member with a free slot look broken. */
    @VirtualTimeTest(schedules = 3)
    void a_task_that_cancels_itself_is_neither_a_success_nor_a_failure_of_its_member() throws Exception {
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
