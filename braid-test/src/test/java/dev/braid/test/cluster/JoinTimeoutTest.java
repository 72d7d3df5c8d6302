package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.Hedge;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests how long a call waits for a hung member. In each case, the call already has its result, but the member is still running one of the
 * call's tasks.
 */
@ExtendWith(Journal.class)
class JoinTimeoutTest {

    /** The kinds of call that obtain their result after one second, while another task or attempt is still running. */
    enum Form {
        FIRST_SUCCESS,
        QUORUM,
        HEDGE
    }

    private static String workSlowlyOnMemberA(Integer number) throws Exception {
        return Journal.work(Members.current().equals("a") ? ofMinutes(1) : ofSeconds(1));
    }

    private static String call(Form form, TestCluster cluster, Function<RemoteFanOut, RemoteFanOut> option) throws Exception {
        // Warm up until both members have responded, so that the next task goes to member "a".
        CALLS.on(cluster).forEach(numbers(9), _ -> Context.sleep(ofMillis(1)));
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang("a"));
        RemoteFanOut calls = option.apply((form == Form.HEDGE ? CALLS.withHedge(Hedge.after(ofMillis(1))) : CALLS).on(cluster));
        return switch (form) {
            case FIRST_SUCCESS -> calls.firstSuccess(numbers(2), JoinTimeoutTest::workSlowlyOnMemberA);
            case QUORUM -> calls.quorum(1, numbers(2), JoinTimeoutTest::workSlowlyOnMemberA).getFirst();
            case HEDGE -> calls.map(numbers(1), JoinTimeoutTest::workSlowlyOnMemberA).getFirst();
        };
    }

    @ParameterizedTest
    @EnumSource
    void P1_by_default_the_call_waits_for_the_member_timeout(Form form) throws Exception {
        VirtualTime.explore(5, () -> {
            List<String> log = LogLines.record(() -> assertThat(call(form, Members.ofSlots(2, "a", "b"), calls -> calls)).isEqualTo("b"));

            assertThat(VirtualTime.elapsed()).isGreaterThan(ofSeconds(12));
            assertThat(Journal.running()).isEmpty();
            assertThat(log).anyMatch(line -> line.contains("cancellation was not confirmed for 1 of them: calls/"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void with_a_zero_join_timeout_the_call_returns_immediately_and_logs_the_unfinished_task(Form form) throws Exception {
        VirtualTime.explore(20, () -> {
            TestCluster cluster = Members.ofSlots(2, "a", "b");

            List<String> log = LogLines.record(() -> assertThat(call(form, cluster, calls -> calls.withJoinTimeout(Duration.ZERO))).isEqualTo("b"));

            assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(1_100));
            assertThat(log).singleElement().asString()
                    .endsWith("may still be running: calls/" + Journal.running().getFirst().index() + " at a");
            cluster.resume("a");
            Context.sleep(ofSeconds(1));
            assertThat(Journal.running()).isEmpty();
        });
    }

    @VirtualTimeTest(schedules = 20)
    void P1_tasks_that_finish_within_the_join_timeout_are_joined_and_not_logged() throws Exception {
        RemoteFanOut calls = CALLS.on(Members.ofSlots(2, "a", "b")).withJoinTimeout(ofMillis(100));

        assertThat(LogLines.record(() -> calls.firstSuccess(numbers(4), JoinTimeoutTest::workSlowlyOnMemberA))).isEmpty();
        assertThat(Journal.running()).isEmpty();
    }

    @Test
    void a_negative_join_timeout_is_rejected() {
        assertThatThrownBy(() -> CALLS.on(TestCluster.of()).withJoinTimeout(ofSeconds(-1)))
                .hasMessage("RemoteFanOut.withJoinTimeout(PT-1S): the timeout must not be negative; use zero to return without waiting");
    }
}
