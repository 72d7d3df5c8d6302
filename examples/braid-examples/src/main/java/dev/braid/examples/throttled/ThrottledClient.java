package dev.braid.examples.throttled;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.RetryAfterHeader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Set;
import java.util.concurrent.ExecutionException;

/**
 * Calls a service that responds with status 429 or 503 while it is busy.
 *
 * <p>The {@code Retry-After} header overrides the backoff, unless it is invalid or in the past. Jitter only lengthens that delay, to spread
 * out the retries.
 */
public final class ThrottledClient {

    private static final Set<Integer> BUSY = Set.of(429, 503);

    private static final Retry RETRY = Retry.times(4)
            .backoff(ofMillis(100), 2.0)
            .jitter(0.2)
            .onCause(IOException.class)
            .onTimeout()
            .onResult(result -> result instanceof HttpResponse<?> response && BUSY.contains(response.statusCode()))
            .delayFrom(HttpResponse.class, response -> response.headers().firstValue("Retry-After").flatMap(RetryAfterHeader::parse));

    private final HttpClient http;

    /** Creates a client that uses {@code http}, which may be shared. */
    public ThrottledClient(HttpClient http) {
        this.http = http;
    }

    /**
     * Returns the response, which may have any status except 429 and 503.
     *
     * @throws dev.braid.RetriesExhaustedException if the service is still busy after the last attempt
     * @throws ExecutionException if the last attempt failed with an I/O error, which is the cause
     */
    public HttpResponse<String> get(URI uri) throws ExecutionException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(uri).build();
        FanOut calls = FanOut.unlimited().withName("stock")
                .withTimeout(ofSeconds(30)) // covers all attempts and the delays between them
                .withTaskTimeout(ofSeconds(5)) // applies to each attempt
                .withRetry(RETRY);
        return calls.call(() -> Context.await(http.sendAsync(request, BodyHandlers.ofString())));
    }
}
