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

/** Takes the delay before a retry from the answer of a service, as the exceptions of Spring's HTTP clients have it. */
final class RetryAfterDelays {

    private RetryAfterDelays() {}

    /** Returns the rule with these delays; throws if the application has none of these clients. */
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

    // Classes of their own, because an application may lack either client.

    private static final class OfRestClient {

        static Retry addTo(Retry retry) {
            return retry.delayFrom(RestClientResponseException.class, answer -> delay(answer.getResponseHeaders()));
        }
    }

    private static final class OfWebClient {

        static Retry addTo(Retry retry) {
            return retry.delayFrom(WebClientResponseException.class, answer -> delay(answer.getHeaders()));
        }
    }
}
