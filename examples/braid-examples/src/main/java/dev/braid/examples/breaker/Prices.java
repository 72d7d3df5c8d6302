package dev.braid.examples.breaker;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskFunction;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import java.io.IOException;
import java.util.Collection;
import java.util.List;

/** Fetches article prices from an unreliable service, through a circuit breaker. */
public final class Prices {

    /**
     * The breaker opens when five of the last ten attempts have failed. After 30 seconds, it permits three trial attempts to check whether
     * the service has recovered.
     */
    static final CircuitBreakerConfig CONFIG = CircuitBreakerConfig.custom()
            .slidingWindowSize(10)
            .minimumNumberOfCalls(10)
            .failureRateThreshold(50)
            .waitDurationInOpenState(ofSeconds(30))
            .permittedNumberOfCallsInHalfOpenState(3)
            .build();

    /** Does not retry attempts that the breaker has rejected, because it would reject them again. */
    private static final Retry RETRY = Retry.times(2).backoff(ofMillis(50), 2.0).unless(CallNotPermittedException.class);

    private final FanOut policy = FanOut.limit(16).withName("prices").withTaskTimeout(ofSeconds(2)).withRetry(RETRY);
    private final CircuitBreaker breaker;
    private final TaskFunction<String, Integer, IOException> service;

    /** Creates a client of {@code service}, which returns the price of one article. */
    public Prices(TaskFunction<String, Integer, IOException> service) {
        this(CircuitBreaker.of("prices", CONFIG), service);
    }

    Prices(CircuitBreaker breaker, TaskFunction<String, Integer, IOException> service) {
        this.breaker = breaker;
        this.service = service;
    }

    /** Returns the prices in input order. */
    public List<Integer> of(Collection<String> articles) throws IOException, InterruptedException {
        return policy.map(articles, BreakerDecorator.decorate(breaker, service));
    }
}
