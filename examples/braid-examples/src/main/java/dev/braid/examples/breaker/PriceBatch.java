package dev.braid.examples.breaker;

import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.util.List;

/** Fetches prices, and retries with backoff to wait out a service outage. In contrast, {@link Prices} fails fast. */
public final class PriceBatch {

    private static final FanOut ROWS = FanOut.limit(16)
            .withTaskTimeout(ofSeconds(2))
            .withRetry(Retry.times(20).backoff(ofSeconds(1), 2.0, ofSeconds(30)).jitter(0.2).onCause(IOException.class).onTimeout());

    private PriceBatch() {}

    /** Returns the prices in input order. Fails as soon as one article has used up its retries. */
    public static List<Integer> of(List<String> articles, TaskFunction<String, Integer, IOException> service)
            throws IOException, InterruptedException {
        return ROWS.map(articles, service);
    }
}
