package dev.braid.examples.quota;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.test.VirtualTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the manual's snippet for the cost of a single call. */
class QuotaSnippetsTest {

    @Test
    void a_single_call_is_charged_its_constant_cost_with_or_without_a_policy() throws Exception {
        Rate tokens = Rate.of(1000, ofMinutes(1)).burst(3000);
        FanOut policy = FanOut.unlimited().withRetry(Retry.times(3));
        String text = "text";

        VirtualTime.run(() -> {
            String summary = tokens.weighing(_ -> 3000).call(() -> summarize(text));
            String retried = policy.withRate(tokens.weighing(_ -> 3000)).call(() -> summarize(text));
            String next = tokens.call(() -> summarize(text));

            assertThat(List.of(summary, retried, next)).containsExactly("text at PT0S", "text at PT3M", "text at PT3M0.06S");
        });
    }

    private static String summarize(String text) {
        return text + " at " + VirtualTime.elapsed();
    }
}
