package dev.braid.spring.web;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The contexts of requests.
 *
 * @param enabled Whether each request runs in a context of its own, with a deadline, that is cancelled when the client disconnects.
 * @param timeout The time from the arrival of a request to its deadline. Zero for none.
 * @param pathTimeouts Other time-outs for requests whose path matches a pattern, such as [/export/**]. Zero for none.
 * @param timeoutHeader The name of a request header with a time-out, such as x-envoy-expected-rq-timeout-ms. It can make the deadline
 *     earlier, not later.
 * @param errors The answers to cancelled requests.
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
     * The answers to requests that end with one of Braid's exceptions.
     *
     * @param enabled Whether such exceptions are answered with a status of their own, if the application does not handle them.
     * @param deadlineExceeded The status after a DeadlineExceededException.
     * @param cancelled The status after a CancelledException.
     * @param queueFull The status after a QueueFullException.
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
