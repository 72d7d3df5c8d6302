package dev.braid.spring.shutdown;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How runs end when the application shuts down.
 *
 * @param enabled Whether a shutdown refuses new runs, and cancels and joins those in progress.
 * @param timeToCancel How long before the end of the shutdown phase the remaining runs are cancelled. By default 5s, or half of a phase that
 *     is shorter than 10s.
 */
@ConfigurationProperties("braid.shutdown")
record ShutdownProperties(@DefaultValue("true") boolean enabled, @Nullable Duration timeToCancel) {

    private static final Duration DEFAULT = Duration.ofSeconds(5);

    ShutdownProperties {
        if (timeToCancel != null && !timeToCancel.isPositive()) {
            throw new IllegalArgumentException("braid.shutdown.time-to-cancel=" + timeToCancel
                    + ": the duration must be positive; set braid.shutdown.enabled=false to disable cancellation");
        }
    }

    /** Returns how long after the beginning of a phase of this length the remaining runs are cancelled. */
    Duration cancelAfter(Duration phase) {
        Duration half = phase.dividedBy(2);
        Duration before = timeToCancel != null ? timeToCancel : half.compareTo(DEFAULT) < 0 ? half : DEFAULT;
        return before.compareTo(phase) < 0 ? phase.minus(before) : Duration.ZERO;
    }
}
