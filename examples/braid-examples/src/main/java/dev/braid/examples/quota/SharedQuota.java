package dev.braid.examples.quota;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.examples.quota.Model.Answer;
import dev.braid.examples.quota.Model.Prompt;
import java.io.IOException;
import java.util.List;

/**
 * Shares a token quota between batches and chat requests, and reserves 20% of it for chat requests.
 *
 * <p>A rate serves attempts in arrival order, so a chat request could time out behind a batch's prompts. With a second, lower rate, the
 * batch waits there instead, where it blocks nobody. It takes 25% longer, even if nobody uses the reserve. To reserve part of a pool, use
 * {@code withPermits(shared, batchPermits)} in the same way.
 */
public final class SharedQuota {

    private final Rate tokens = tokensPerMinute(30_000);
    private final Rate batchTokens = tokensPerMinute(24_000);

    private final FanOut chat = FanOut.unlimited().withRate(tokens).withTimeout(ofSeconds(30));
    private final FanOut batch = FanOut.limit(32).withRate(tokens, batchTokens);

    private final Model model;

    /** Creates a client of {@code model}. */
    public SharedQuota(Model model) {
        this.model = model;
    }

    /** Sends an interactive chat prompt and returns the answer. */
    public Answer ask(Prompt question) throws IOException, InterruptedException {
        return chat.map(List.of(question), prompt -> {
            Answer answer = model.ask(prompt);
            tokens.settle(answer.usedTokens());
            return answer;
        }).getFirst();
    }

    /** Sends a batch of prompts and returns the answers in input order. */
    public List<Answer> askAll(List<Prompt> prompts) throws IOException, InterruptedException {
        return batch.map(prompts, prompt -> {
            Answer answer = model.ask(prompt);
            tokens.settle(answer.usedTokens());
            batchTokens.settle(answer.usedTokens());
            return answer;
        });
    }

    private static Rate tokensPerMinute(int quota) {
        return Rate.of(quota, ofMinutes(1)).burst(quota).weighing((Prompt prompt) -> prompt.inputTokens() + prompt.maxOutputTokens());
    }
}
