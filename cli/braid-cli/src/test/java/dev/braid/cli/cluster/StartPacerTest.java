package dev.braid.cli.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Rate;
import java.util.List;
import org.junit.jupiter.api.Test;

class StartPacerTest {

    private final SkippingClock clock = new SkippingClock();
    private final StartPacer pacer = new StartPacer(Rate.of(1, ofSeconds(1)), ofSeconds(1), clock);

    @Test void an_idle_period_does_not_allow_a_burst() throws Exception {
        clock.advance(ofSeconds(60));

        assertThat(List.of(nextStart(), nextStart(), nextStart())).containsExactly(60_000L, 60_980L, 61_980L);
    }

    @Test void a_job_that_is_only_slightly_early_does_not_wait() throws Exception {
        pacer.awaitToken();
        clock.advance(ofMillis(990));

        assertThat(nextStart()).isEqualTo(990);
    }

    @Test void the_latest_token_can_be_returned_and_reused_immediately() throws Exception {
        pacer.returnToken(pacer.awaitToken());

        assertThat(nextStart()).isZero();
    }

    @Test void returning_an_older_token_does_not_let_two_jobs_start_together() throws Exception {
        long older = pacer.awaitToken();
        long latestStart = nextStart();

        pacer.returnToken(older);

        assertThat(nextStart() - latestStart).isEqualTo(980);
    }

    /** Waits for a token, and returns the clock's time in milliseconds. */
    private long nextStart() throws InterruptedException {
        pacer.awaitToken();
        return clock.elapsed().toMillis();
    }
}
