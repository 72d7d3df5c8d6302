package dev.braid.examples.breaker;

import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.util.List;

/**
 * Fetches prices, and retries with backoff to wait out a service outage. In contrast, {@link Prices} fails fast.
 *
 * <p>{@code PriceBatchTest} simulates 10,000 rows of 100 ms each, with a 30 s outage after 20 s. With this backoff, no row fails, the
 * service gets fewer than 100 calls during the outage, and the batch takes 90 to 125 s, depending on jitter. With the circuit breaker, the
 * service gets 16 calls during the outage, but the remaining 6,800 rows fail at once.
 *
 * <p>Retry only transient failures. A bad row that throws an {@link IOException} occupies its slot through all 20 retries.
 */
public final class PriceBatch {

    private PriceBatch() {}

    /** Returns the prices in input order. Fails as soon as one article has used up its retries. */
    public static List<Integer> of(List<String> articles, TaskFunction<String, Integer, IOException> service)
            throws IOException, InterruptedException {
        FanOut rows = FanOut.limit(16)
                .withTaskTimeout(ofSeconds(2))
                .withRetry(Retry.times(20).backoff(ofSeconds(1), 2.0, ofSeconds(30)).jitter(0.2).onCause(IOException.class).onTimeout());
        return rows.map(articles, service);
    }
}
