package dev.braid.examples.quota;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.Outcomes;
import dev.braid.examples.quota.Model.Prompt;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PromptBatchTest {

    /** A fake provider with a token bucket of 30,000 tokens per minute. Each answer uses one output token per character of the prompt. */
    private static final class Provider implements Model {

        double tokens = 30_000;
        Duration closedUntil = Duration.ZERO;
        final List<Duration> rejectedAt = new ArrayList<>();
        private Duration refilledAt = Duration.ZERO;

        @Override
        public Answer ask(Prompt prompt) throws IOException, InterruptedException {
            int reserved = prompt.inputTokens() + prompt.maxOutputTokens();
            add(0);
            Duration wait = tokens + 1 < reserved
                    ? ofSeconds((long) Math.ceil((reserved - tokens) / 500))
                    : closedUntil.minus(VirtualTime.elapsed());
            if (wait.isPositive()) {
                rejectedAt.add(VirtualTime.elapsed());
                Context.sleep(ofMillis(50));
                throw new TooManyRequestsException(wait);
            }
            add(-reserved);
            Context.sleep(ofMillis(500 + 10L * prompt.text().length()));
            add(reserved - usedBy(prompt));
            return new Answer(prompt.text(), usedBy(prompt));
        }

        private void add(int more) {
            tokens = Math.min(30_000, tokens + VirtualTime.elapsed().minus(refilledAt).toNanos() / 2e6 + more);
            refilledAt = VirtualTime.elapsed();
        }
    }

    /** The provider for remote tasks. It is static because tasks are serialized and cannot capture a provider. */
    private static Provider providerOfMembers = new Provider();

    private final Provider provider = new Provider();
    private final Random random = new Random(7);
    private final List<Prompt> prompts = Stream.generate(this::randomPrompt).limit(600).toList();

    @Test
    void the_batch_gets_no_429_and_finishes_within_1_percent_of_the_ideal_time() throws Exception {
        double idealSeconds = (prompts.stream().mapToInt(PromptBatchTest::usedBy).sum() - 30_000) / 500.0;

        assertThat(answerAll().toMillis() / 1000.0).isBetween(idealSeconds, 1.01 * idealSeconds);
        assertThat(provider.rejectedAt).isEmpty();
    }

    @Test
    void a_429_pauses_all_requests_for_the_retry_after_delay() throws Exception {
        provider.closedUntil = ofMinutes(2); // outlasts the task timeout and all backoff delays

        answerAll();

        assertThat(provider.rejectedAt).isNotEmpty().allMatch(at -> at.toMillis() <= 50);
    }

    @Test
    void no_prompt_fails_if_another_client_has_used_up_the_quota() throws Exception {
        provider.tokens = 0;

        answerAll();

        assertThat(provider.rejectedAt).hasSizeBetween(1, 32);
    }

    @Test
    void on_a_cluster_the_caller_pauses_after_a_429_and_gets_its_refunds() throws Exception {
        providerOfMembers = provider;
        provider.closedUntil = ofMinutes(2);
        List<Prompt> batch = prompts.subList(0, 100);

        Duration elapsed = VirtualTime.call(() -> {
            var client = new RemotePromptBatch(TestCluster.of("a", "b"), prompt -> providerOfMembers.ask(prompt));
            assertThat(Outcomes.getOrThrow(client.askAll(batch))).hasSameSizeAs(batch);
            return VirtualTime.elapsed();
        });

        assertThat(provider.rejectedAt).isNotEmpty().allMatch(at -> at.toMillis() <= 50);
        double idealSeconds = 120 + batch.stream().mapToInt(PromptBatchTest::usedBy).sum() / 500.0;
        assertThat(elapsed.toMillis() / 1000.0).isLessThan(1.05 * idealSeconds);
    }

    private Duration answerAll() throws InterruptedException {
        return VirtualTime.call(() -> {
            assertThat(Outcomes.getOrThrow(new PromptBatch(provider).askAll(prompts))).hasSameSizeAs(prompts);
            return VirtualTime.elapsed();
        });
    }

    private Prompt randomPrompt() {
        int input = random.nextInt(10) == 0 ? 4000 + random.nextInt(4000) : 100 + random.nextInt(600);
        return new Prompt("x".repeat(50 + random.nextInt(400)), input, 1000);
    }

    private static int usedBy(Prompt prompt) {
        return prompt.inputTokens() + prompt.text().length();
    }
}
