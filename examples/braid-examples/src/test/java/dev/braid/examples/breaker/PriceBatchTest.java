package dev.braid.examples.breaker;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcomes;
import dev.braid.test.VirtualTime;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the figures that {@link PriceBatch} gives for an outage. */
class PriceBatchTest {

    private static final List<String> ROWS = Collections.nCopies(10_000, "article");
    private static final Duration OUTAGE_START = ofSeconds(20);

    private Duration outage = ofSeconds(30);
    private int callsDuringOutage;

    @Test
    void a_long_backoff_lets_every_row_survive_an_outage() throws Exception {
        VirtualTime.run(() -> {
            assertThat(PriceBatch.of(ROWS, _ -> price())).hasSameSizeAs(ROWS);

            assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(90), ofSeconds(125));
            assertThat(callsDuringOutage).isLessThan(100);
        });
    }

    @Test
    void a_circuit_breaker_fails_all_remaining_rows_as_soon_as_an_outage_starts() throws Exception {
        VirtualTime.run(() -> {
            var breaker = CircuitBreaker.of("prices", CircuitBreakerConfig.from(Prices.CONFIG).clock(VirtualTime.clock()).build());
            var prices = new Prices(breaker, _ -> price());

            assertThat(Outcomes.failures(FanOut.limit(16).outcomes(ROWS, row -> prices.of(List.of(row))))).hasSize(6_800);

            assertThat(VirtualTime.elapsed().toSeconds()).isEqualTo(20);
            assertThat(callsDuringOutage).isEqualTo(16);
        });
    }

    @Test
    void the_batch_gives_up_after_6_to_9_minutes() throws Exception {
        outage = Duration.ofDays(1);

        VirtualTime.run(() -> {
            assertThatThrownBy(() -> PriceBatch.of(ROWS, _ -> price())).hasMessage("unavailable");

            assertThat(VirtualTime.elapsed().minus(OUTAGE_START)).isBetween(ofMinutes(6), ofMinutes(9));
        });
    }

    private int price() throws IOException, InterruptedException {
        Duration sinceOutage = VirtualTime.elapsed().minus(OUTAGE_START);
        Context.sleep(ofMillis(100));
        if (!sinceOutage.isNegative() && sinceOutage.compareTo(outage) < 0) {
            callsDuringOutage++;
            throw new IOException("unavailable");
        }
        return 42;
    }
}
