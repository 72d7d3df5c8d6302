package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests calls to {@code Rate.pause}, {@code Rate.resize} and {@code Rate.settle} from tasks that run on members. */
class RateOnMemberTest {

    /** Static because tasks are serialized and so cannot capture the rate limit. */
    private static Rate rate;

    @BeforeEach
    void createRate() {
        rate = Rate.slidingWindow(1_000, ofSeconds(1)).weighing(_ -> 100);
    }

    private static void pause(Integer number) {
        rate.pause(ofSeconds(5));
    }

    enum Mistake { RATE_OF_THE_CALL, RATE_OF_THE_CALLING_TASK, UNUSED_COPY, IN_A_NESTED_TASK }

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void a_pause_on_a_member_applies_locally_and_warns_once_that_callers_cannot_see_the_pause(Mistake mistake) throws Exception {
        TestCluster cluster = TestCluster.of("a", "b");
        RemoteFanOut remote = CALLS.on(cluster);

        List<String> log = LogLines.record(() -> {
            switch (mistake) {
                case RATE_OF_THE_CALL -> CALLS.withRate(rate).on(cluster).forEach(numbers(3), RateOnMemberTest::pause);
                case RATE_OF_THE_CALLING_TASK ->
                    CALLS.withRate(rate).forEach(numbers(3), number -> remote.forEach(List.of(number), RateOnMemberTest::pause));
                case UNUSED_COPY -> remote.forEach(numbers(3), RateOnMemberTest::pause);
                case IN_A_NESTED_TASK -> remote.forEach(numbers(3), _ -> CALLS.forEach(numbers(2), RateOnMemberTest::pause));
            }
        });

        assertThat(log).singleElement().asString().contains("Rate.pause", "cluster", "local task under the rate");
        assertThat(rate.call(VirtualTime::elapsed)).isGreaterThanOrEqualTo(ofSeconds(5));
    }

    @VirtualTimeTest
    void a_resize_on_a_member_warns_once_that_callers_cannot_see_it() throws Exception {
        RemoteFanOut remote = CALLS.withRate(rate).on(TestCluster.of("a", "b"));

        List<String> log = LogLines.record(() -> remote.forEach(numbers(3), _ -> rate.resize(2_000)));

        assertThat(log).singleElement().asString().contains("Rate.resize", "cluster", "local task under the rate");
    }

    enum OwnUse { AROUND_THE_PAUSE, AFTER_THE_PAUSE, OUTSIDE_OF_TASKS, ALSO_FOR_THE_CALL }

    @ParameterizedTest
    @EnumSource
    @InVirtualTime
    void pausing_a_rate_limit_that_the_member_itself_uses_logs_no_warning(OwnUse use) throws Exception {
        TestCluster cluster = TestCluster.of("a");
        FanOut policy = use == OwnUse.ALSO_FOR_THE_CALL ? CALLS.withRate(rate) : CALLS;
        if (use == OwnUse.OUTSIDE_OF_TASKS) {
            rate.run(() -> {});
        }

        List<String> log = LogLines.record(() -> policy.on(cluster).forEach(numbers(1), number -> {
            switch (use) {
                case AROUND_THE_PAUSE, ALSO_FOR_THE_CALL -> CALLS.withRate(rate).forEach(numbers(1), RateOnMemberTest::pause);
                case AFTER_THE_PAUSE -> {
                    pause(number);
                    rate.run(() -> rate.settle(1));
                }
                case OUTSIDE_OF_TASKS -> pause(number);
            }
        }));

        assertThat(log).isEmpty();
        assertThat(rate.call(VirtualTime::elapsed)).isGreaterThanOrEqualTo(ofSeconds(5));
    }

    @VirtualTimeTest
    void a_remote_task_cannot_settle_a_caller_side_rate_limit_and_the_error_suggests_a_fix() {
        assertThatThrownBy(() -> CALLS.withRate(rate).on(TestCluster.of("a")).forEach(numbers(1), _ -> rate.settle(1)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("cluster", "local task under the rate")
                .hasMessageNotContaining("weighing");
    }
}
