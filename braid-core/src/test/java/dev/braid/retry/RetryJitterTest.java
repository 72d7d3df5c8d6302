package dev.braid.retry;

import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Retry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how jitter interacts with the maximum backoff. */
class RetryJitterTest {

    private static final Retry RETRY = Retry.times(300).onResult(_ -> true).jitter(0.5);
    private static final Retry CAPPED = RETRY.backoff(ofMillis(200), 2, ofMillis(200));

    @Test
    void delays_keep_their_jitter_without_exceeding_the_maximum_backoff() {
        assertThat(delays(CAPPED)).allSatisfy(delay -> assertThat(delay).isBetween(ofMillis(100), ofMillis(200))).doesNotHaveDuplicates();
        assertThat(Collections.max(delays(RETRY.decorrelated(ofMillis(50), ofMillis(200))))).isBetween(ofMillis(190), ofMillis(200));
    }

    @Test
    void a_delay_requested_by_the_service_is_not_capped() {
        assertThat(delays(CAPPED.delayFrom(Object.class, _ -> Optional.of(ofSeconds(2)))))
                .hasSize(300)
                .allSatisfy(delay -> assertThat(delay).isBetween(ofSeconds(2), ofSeconds(3)));
    }

    private static List<Duration> delays(Retry retry) {
        List<Long> starts = new ArrayList<>();
        withSchedule(0, simulation -> FanOut.limit(1).withRetry(retry.returningLastResult()).call(() -> starts.add(simulation.nanos())));
        return IntStream.range(1, starts.size()).mapToObj(i -> ofNanos(starts.get(i) - starts.get(i - 1))).toList();
    }
}
