package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.engine.RemoteTask;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests members that shut down gracefully while they are running tasks. */
@ExtendWith(Journal.class)
class LeavingMemberTest {

    private static final List<Integer> NUMBERS = numbers(20);

    private static Integer work(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofMillis(200));
            return number;
        });
    }

    @VirtualTimeTest(schedules = 20)
    void a_draining_member_finishes_its_tasks_and_accepts_no_more() throws Exception {
        var engine = new LossyEngine(0, 0);
        Thread leaving = BackgroundThread.startAfter(ofMillis(300), () -> {
            engine.server("a").drain(ofSeconds(10));
            assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(900));
        });

        assertThat(CALLS.on(engine).map(NUMBERS, LeavingMemberTest::work)).isEqualTo(NUMBERS);

        leaving.join();
        assertThat(Journal.entries()).hasSize(20);
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest
    void a_drain_with_the_most_negative_timeout_does_not_wait() throws Exception {
        var engine = new LossyEngine(0, 0);
        var returnedAt = new CompletableFuture<Duration>();
        BackgroundThread.startAfter(ofMillis(300), () -> {
            engine.server("a").drain(ofSeconds(Long.MIN_VALUE));
            returnedAt.complete(VirtualTime.elapsed());
        });

        assertThat(CALLS.on(engine).map(NUMBERS, LeavingMemberTest::work)).isEqualTo(NUMBERS);

        assertThat(returnedAt).isCompletedWithValue(ofMillis(300));
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest(schedules = 20)
    void a_draining_member_does_not_wait_for_a_disconnected_caller() throws Exception {
        var engine = new LossyEngine(0, 0);
        BackgroundThread.startAfter(ofMillis(300), engine::cut);
        assertThatThrownBy(() -> CALLS.on(engine).forEach(NUMBERS, LeavingMemberTest::work)).isInstanceOf(EngineException.class);
        Duration start = VirtualTime.elapsed();

        engine.server("a").drain(ofSeconds(100)); // the member still holds undelivered results

        assertThat(VirtualTime.elapsed().minus(start)).isLessThan(ofSeconds(10));
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest(schedules = 20)
    void tasks_are_rerun_elsewhere_when_their_member_is_closed() throws Exception {
        var engine = new LossyEngine(0, 0);
        BackgroundThread.startAfter(ofMillis(300), () -> engine.server("a").close());

        assertThat(CALLS.on(engine).map(NUMBERS, LeavingMemberTest::work)).isEqualTo(NUMBERS);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(3));
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest(schedules = 20)
    void a_member_that_rejoins_receives_tasks_again() throws Exception {
        var engine = new LossyEngine(0, 0);
        CALLS.on(engine).forEach(NUMBERS, LeavingMemberTest::work);
        engine.server("a").close();
        CALLS.on(engine).forEach(NUMBERS, LeavingMemberTest::work);
        engine.start("a");

        List<String> members = CALLS.on(engine).map(NUMBERS, _ -> {
            Context.sleep(ofSeconds(1));
            return Members.current();
        });

        assertThat(members).contains("a", "b");

        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }

    @VirtualTimeTest(schedules = 20)
    void a_task_that_is_rerun_after_its_member_was_closed_sees_attempt_number_2() throws Exception {
        var engine = new LossyEngine(0, 0);
        BackgroundThread.startAfter(ofMillis(400), () -> engine.server("a").close());

        List<Integer> attempts = CALLS.on(engine).map(List.of(1, 2), _ -> {
            Context.sleep(ofSeconds(1));
            return RemoteTask.current().orElseThrow().attempt();
        });

        assertThat(attempts).containsExactlyInAnyOrder(1, 2);
        Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
    }
}
