package dev.braid.examples.quota;

import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.examples.quota.Model.Answer;
import dev.braid.examples.quota.Model.Prompt;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedQuotaTest {

    private static final Duration LATENCY = ofSeconds(3);

    private final SharedQuota quota = new SharedQuota(prompt -> {
        Context.sleep(LATENCY);
        return new Answer("answer", prompt.inputTokens() + 250);
    });

    @Test
    void chat_requests_do_not_wait_while_a_batch_uses_80_percent_of_the_quota() throws Exception {
        double idealSeconds = (600 * 1_150 - 24_000) / 400.0;

        List<Duration> times = VirtualTime.call(() -> FanOut.unlimited().all(this::runBatch, this::slowestChat, List::of));

        assertThat((double) times.getFirst().toSeconds()).isBetween(idealSeconds, 1.01 * idealSeconds);
        assertThat(times.getLast()).isEqualTo(LATENCY);
    }

    private Duration runBatch() throws IOException, InterruptedException {
        quota.askAll(nCopies(600, new Prompt("summarize", 900, 1_000)));
        return VirtualTime.elapsed();
    }

    private Duration slowestChat() throws IOException, InterruptedException {
        List<Duration> latencies = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Context.sleep(ofSeconds(17));
            Duration askedAt = VirtualTime.elapsed();
            quota.ask(new Prompt("hello", 150, 1_000));
            latencies.add(VirtualTime.elapsed().minus(askedAt));
        }
        return Collections.max(latencies);
    }
}
