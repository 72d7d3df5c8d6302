package dev.braid.spring;

import dev.braid.Retry;
import dev.braid.RetryAfterHeader;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.util.ClassUtils;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.reactive.function.client.WebClientResponseException;

/** Reads retry delays from the {@code Retry-After} header in exceptions thrown by Spring's HTTP clients. */
final class RetryAfterDelays {

    private RetryAfterDelays() {}

    /** Returns a copy of {@code retry} that honors {@code Retry-After}. Throws if no Spring HTTP client is on the class path. */
    static Retry addTo(Retry retry) {
        if (!isPresent("org.springframework.web.client.RestClientResponseException")) {
            throw new IllegalArgumentException("the header is read from the exceptions of Spring's HTTP clients, which are not on the"
                    + " class path; add spring-boot-starter-restclient, or remove this property");
        }
        Retry blocking = OfRestClient.addTo(retry);
        return isPresent("org.springframework.web.reactive.function.client.WebClientResponseException")
                ? OfWebClient.addTo(blocking)
                : blocking;
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, RetryAfterDelays.class.getClassLoader());
    }

    private static Optional<Duration> delay(@Nullable HttpHeaders headers) {
        return Optional.ofNullable(headers).map(all -> all.getFirst(HttpHeaders.RETRY_AFTER)).flatMap(RetryAfterHeader::parse);
    }

    // Each HTTP client is accessed through a separate class, because either client may be missing from the class path.

    private static final class OfRestClient {

        static Retry addTo(Retry retry) {
            return retry.delayFrom(RestClientResponseException.class, failure -> delay(failure.getResponseHeaders()));
        }
    }

    private static final class OfWebClient {

        static Retry addTo(Retry retry) {
            return retry.delayFrom(WebClientResponseException.class, failure -> delay(failure.getHeaders()));
        }
    }
}
