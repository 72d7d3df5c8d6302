package dev.braid.examples.quota;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.engine.Engine;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteFunction;
import dev.braid.examples.quota.Model.Answer;
import dev.braid.examples.quota.Model.Prompt;
import dev.braid.examples.quota.Model.TooManyRequestsException;
import java.io.IOException;
import java.util.List;

/** Like {@link PromptBatch}, but cluster members send the prompts. The caller still enforces the quota. */
public final class RemotePromptBatch {

    private static final Retry RETRY = Retry.times(4).backoff(ofMillis(500), 2.0).onCause(IOException.class);

    private final Rate tokens = Rate.of(30_000, ofMinutes(1))
            .burst(30_000)
            .weighing((Prompt prompt) -> prompt.inputTokens() + prompt.maxOutputTokens());

    private final Engine cluster;
    private final RemoteFunction<Prompt, Answer, IOException> ask;

    /** Creates a batch client that calls {@code ask} on the members of {@code cluster}. */
    public RemotePromptBatch(Engine cluster, RemoteFunction<Prompt, Answer, IOException> ask) {
        this.cluster = cluster;
        this.ask = ask;
    }

    /** Returns the outcome of each prompt, in input order. */
    public List<Outcome<Answer>> askAll(List<Prompt> prompts) throws InterruptedException {
        RemoteFanOut remote = FanOut.unlimited().on(cluster);
        // Each remote call has its own slots on the members, so only the local policy's limit bounds the concurrency.
        return FanOut.limit(32).withRate(tokens).withRetry(RETRY).outcomes(prompts, prompt -> {
            try {
                Answer answer = remote.map(List.of(prompt), ask).getFirst();
                tokens.settle(answer.usedTokens());
                return answer;
            } catch (TooManyRequestsException e) {
                tokens.pause(e.retryAfter());
                tokens.settle(0);
                throw e;
            }
        });
    }
}
