package dev.braid.internal.attempt;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.support.SkewedHost;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a hedge delay that adapts to observed latencies. */
class HedgeDelayTest {

    private final SkewedHost host = new SkewedHost();

    @AfterEach
    void no_timer_remains() {
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void the_delay_is_the_95th_percentile_once_enough_latencies_are_known() throws Exception {
        Hedge hedge = Hedge.afterP95(ofSeconds(9));
        FanOut policy = FanOut.limit(1).withHedge(hedge);

        host.call(() -> policy.map(IntStream.rangeClosed(1, 31).boxed(), this::takingMillis));
        assertThat(hedge.delay()).isEqualTo(ofSeconds(9));
        HedgeDelay delay = AttemptAccess.HEDGE.get().apply(hedge);
        IntStream.rangeClosed(32, 112).forEach(millis -> delay.recordSuccess(host, host.nanoTime() - millis * 1_000_000L));
        assertThat(hedge.delay()).as("95th percentile of 1 to 112 ms").isEqualTo(ofMillis(107));
    }

    private Integer takingMillis(Integer millis) {
        host.advance(ofMillis(millis));
        return millis;
    }

    @Test
    void the_percentile_follows_recent_latencies() {
        HedgeDelay delay = HedgeDelay.p95(1);

        IntStream.range(0, 1_000).forEach(i -> delay.recordSuccess(host, host.nanoTime() - 1_000_000));
        assertThat(delay.nanos()).isEqualTo(1_000_000);
        IntStream.range(0, 256).forEach(i -> delay.recordSuccess(host, host.nanoTime() - i));
        assertThat(delay.nanos()).isEqualTo(243);
        IntStream.range(0, 256).forEach(i -> delay.recordSuccess(host, host.nanoTime() + 5));
        assertThat(delay.nanos()).as("the delay after the clock went backward").isZero();
    }

    /** If the clock is set back, a task's negative latency is recorded as 0 ns. */
    @Test
    void the_95th_percentile_is_never_negative_and_recovers_after_the_clock_is_set_back() throws Exception {
        Hedge hedge = Hedge.afterP95(ofSeconds(30));
        FanOut policy = FanOut.limit(1).withHedge(hedge);

        host.run(() -> policy.forEach(IntStream.range(0, 48).boxed().toList(), task -> host.skew(ofDays(-1))));
        assertThat(hedge.delay()).isEqualTo(Duration.ZERO);

        assertThat(host.call(() -> policy.map(List.of(1, 2), task -> task))).containsExactly(1, 2);
        for (int i = 0; i < 256; i++) {
            AttemptAccess.HEDGE.get().apply(hedge).recordSuccess(host, host.nanoTime() - 1_000_000);
        }
        assertThat(hedge.delay()).isEqualTo(ofMillis(1));
    }
}
