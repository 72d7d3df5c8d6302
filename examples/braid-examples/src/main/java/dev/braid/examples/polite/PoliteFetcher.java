package dev.braid.examples.polite;

import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Fetches from many hosts concurrently, but sends each host one request at a time, and at most one per second.
 *
 * <p>The per-host limit keeps one host from filling all slots with tasks that wait for its rate, even if the list is sorted by host. That
 * limit applies to each call separately, whereas the rates are shared across calls. The timeout belongs to the inner policy, so waiting for
 * the rate does not count toward it.
 */
public final class PoliteFetcher {

    private final ConcurrentMap<String, Rate> rates = new ConcurrentHashMap<>();
    private final TaskFunction<URI, String, IOException> client;

    /** Creates a fetcher that downloads each page with {@code client}. */
    public PoliteFetcher(TaskFunction<URI, String, IOException> client) {
        this.client = client;
    }

    /** Returns the outcome for each URL, in input order. */
    public List<Outcome<String>> fetchAll(List<URI> urls) throws InterruptedException {
        FanOut pages = FanOut.limit(64).withLimitPer(URI::getHost, 1);
        FanOut request = FanOut.unlimited().withTaskTimeout(ofSeconds(10)).withRetry(Retry.times(2));
        return pages.outcomes(urls, url -> {
            Rate rate = rates.computeIfAbsent(hostOf(url), _ -> Rate.of(1, ofSeconds(1)));
            return request.withRate(rate).call(() -> client.apply(url));
        });
    }

    private static String hostOf(URI url) {
        if (url.getHost() == null) {
            throw new IllegalArgumentException(url + " has no host; use an absolute URL");
        }
        return url.getHost();
    }
}
