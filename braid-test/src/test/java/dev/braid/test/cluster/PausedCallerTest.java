package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests callers that are suspended or lose contact with their members. A caller that is suspended (by Ctrl-Z, for example) must not mistake
 * its own pause for unresponsive members and fail the call. If contact is lost for too long, the caller's lease expires and the member
 * cancels the caller's tasks.
 */
@ExtendWith(Journal.class)
class PausedCallerTest {

    @VirtualTimeTest(schedules = 30)
    void the_call_survives_repeated_pauses_without_reporting_a_member_as_lost() throws Exception {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        Thread pauses = BackgroundThread.start(() -> {
            for (int i = 0; i < 5; i++) {
                Context.sleep(ofMillis(700));
                VirtualTime.spend(ofSeconds(20));
            }
        });

        List<String> log = LogLines.record(() -> assertThat(CALLS.on(cluster).map(numbers(8), _ -> Journal.work(ofMinutes(1)))).hasSize(8));

        assertThat(log).noneMatch(line -> line.contains("lost the member"));
        pauses.join();
    }

    @VirtualTimeTest(schedules = 30)
    void tasks_that_finished_before_the_lease_expired_are_not_rerun() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("a"));
        BackgroundThread.startAfter(ofSeconds(11), () -> cluster.resume("a"));

        CALLS.on(cluster).map(List.of(1, 60), seconds -> Journal.work(ofSeconds(seconds)));

        assertThat(Journal.entries()).extracting(entry -> entry.index() + "/" + entry.attempt()).containsExactlyInAnyOrder("0/1", "1/1", "1/2");
    }

    @VirtualTimeTest(schedules = 30)
    void P7_tasks_cancelled_by_an_expired_lease_are_rerun_concurrently_in_all_slots() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("a"));
        BackgroundThread.startAfter(ofSeconds(11), () -> cluster.resume("a"));

        CALLS.on(cluster).map(numbers(4), _ -> Journal.work(ofMinutes(1)));

        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(71), ofSeconds(73));
    }

    @VirtualTimeTest(schedules = 30)
    void a_value_returned_after_the_lease_has_expired_is_ignored_and_the_task_is_rerun() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a");
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("a"));
        BackgroundThread.startAfter(ofSeconds(11), () -> cluster.resume("a"));

        List<String> results = CALLS.on(cluster).map(List.of(1), _ -> {
            try {
                Context.sleep(ofMinutes(1));
                return "all";
            } catch (InterruptedException | CancelledException e) {
                return "a part";
            }
        });

        assertThat(results).containsExactly("all");
    }

    @VirtualTimeTest(schedules = 30)
    void P3_a_task_that_reaches_its_member_after_the_call_has_failed_never_starts() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a");
        CALLS.on(cluster).map(List.of(1), number -> number);
        Context.sleep(ofSeconds(1));
        cluster.hang("a");
        assertThatThrownBy(() -> CALLS.on(cluster).map(List.of(1), _ -> Journal.work(ofSeconds(1)))).isInstanceOf(EngineException.class);

        cluster.resume("a");
        Context.sleep(ofSeconds(1));

        assertThat(Journal.entries()).isEmpty();
    }

    @VirtualTimeTest(schedules = 10)
    void P1_if_only_responses_are_lost_the_member_still_cancels_its_tasks_before_the_call_fails() {
        var server = TaskServer.withoutSecret(MemberProfile.ofSlots(1), getClass().getClassLoader(), null);
        Engine engine = new ScriptedEngine(List.of("a"), (_, request) -> {
            CompletionStage<byte[]> response = server.answer(request);
            return VirtualTime.elapsed().toSeconds() < 1 ? response : new CompletableFuture<>();
        });

        assertThatThrownBy(() -> CALLS.on(engine).map(List.of(1), _ -> Journal.work(ofMinutes(1)))).isInstanceOf(EngineException.class);

        assertThat(Journal.entries()).singleElement().satisfies(entry -> assertThat(entry.end()).isLessThan(ofMillis(11_100)));
    }
}
