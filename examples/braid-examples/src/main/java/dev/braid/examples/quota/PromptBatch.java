package dev.braid.examples.quota;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.examples.quota.Model.Answer;
import dev.braid.examples.quota.Model.Prompt;
import dev.braid.examples.quota.Model.TooManyRequestsException;
import java.io.IOException;
import java.util.List;

/**
 * Sends prompts as fast as a quota of requests and tokens allows. Share one instance among all users of the quota.
 *
 * <p>This class assumes that the provider refills tokens continuously, refunds unused output tokens, and charges nothing for a 429. Retries
 * wait out the pause after a 429, so they need no {@code delayFrom}. Neither the pause nor the wait for tokens counts toward the task
 * timeout.
 */
public final class PromptBatch {

    private final Rate requests = Rate.slidingWindow(500, ofMinutes(1));
    private final Rate tokens = Rate.of(30_000, ofMinutes(1))
            .burst(30_000)
            .weighing((Prompt prompt) -> prompt.inputTokens() + prompt.maxOutputTokens());

    private final Model model;

    /** Creates a batch client of {@code model}. */
    public PromptBatch(Model model) {
        this.model = model;
    }

    /** Returns the outcome of each prompt, in input order. */
    public List<Outcome<Answer>> askAll(List<Prompt> prompts) throws InterruptedException {
        FanOut calls = FanOut.limit(32)
                .withRate(requests, tokens)
                .withTaskTimeout(ofSeconds(30))
                .withRetry(Retry.times(4).backoff(ofMillis(500), 2.0).onCause(IOException.class).onTimeout());
        return calls.outcomes(prompts, prompt -> {
            try {
                Answer answer = model.ask(prompt);
                tokens.settle(answer.usedTokens());
                return answer;
            } catch (TooManyRequestsException e) {
                tokens.pause(e.retryAfter()); // pause first, or the refund would let other prompts start
                tokens.settle(0);
                throw e;
            }
        });
    }
}
