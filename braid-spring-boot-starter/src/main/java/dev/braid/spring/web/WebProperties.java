package dev.braid.spring.web;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for web requests. Only {@code errors} applies to WebFlux as well as Spring MVC.
 *
 * @param enabled Whether each request runs in its own context, which is cancelled at its deadline or when a client disconnect is detected.
 * @param timeout Request timeout, measured from the request's arrival. Zero means no timeout.
 * @param pathTimeouts Timeout overrides by path pattern, such as [/export/**]. The most specific pattern wins. Zero means no timeout.
 * @param timeoutHeader Name of a request header that can shorten the timeout, such as x-envoy-expected-rq-timeout-ms. Its value is a number
 *     of milliseconds or a duration such as 2s, except that grpc-timeout uses the gRPC format. Any other value is rejected with status 400.
 * @param errors Error responses for cancelled requests.
 */
@ConfigurationProperties("braid.web")
record WebProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("0s") Duration timeout,
        @DefaultValue Map<String, Duration> pathTimeouts,
        @Nullable String timeoutHeader,
        @DefaultValue ErrorProperties errors) {

    WebProperties {
        requireNotNegative("braid.web.timeout", timeout);
        pathTimeouts.forEach((path, time) -> requireNotNegative("braid.web.path-timeouts[" + path + "]", time));
    }

    private static void requireNotNegative(String property, Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException(property + "=" + time + ": the timeout must not be negative; use 0 for no timeout");
        }
    }

    /**
     * The responses to requests that fail with one of Braid's exceptions.
     *
     * @param enabled Whether to map Braid's exceptions to HTTP statuses if the application does not handle them. Clients whose Accept
     *     header prefers text/html to JSON get the application's error page, which receives a fixed message instead of the exception.
     *     In Spring MVC, if the request's deadline has passed, the page gets a new one from braid.web.timeout.
     * @param deadlineExceeded HTTP status for a DeadlineExceededException or a TaskTimeoutException.
     * @param cancelled HTTP status for a CancelledException.
     * @param queueFull HTTP status for a QueueFullException.
     */
    record ErrorProperties(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("504") int deadlineExceeded,
            @DefaultValue("503") int cancelled,
            @DefaultValue("503") int queueFull) {

        ErrorProperties {
            requireError("braid.web.errors.deadline-exceeded", deadlineExceeded);
            requireError("braid.web.errors.cancelled", cancelled);
            requireError("braid.web.errors.queue-full", queueFull);
        }

        private static void requireError(String property, int status) {
            if (status < 400 || status > 599) {
                throw new IllegalArgumentException(property + "=" + status + ": an error status must be between 400 and 599");
            }
        }
    }
}
