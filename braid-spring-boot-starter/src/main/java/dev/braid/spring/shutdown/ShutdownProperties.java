package dev.braid.spring.shutdown;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The configuration properties for graceful shutdown.
 *
 * @param enabled Whether to reject new runs during shutdown, and to cancel and wait for those in progress. Outside requests, the runs of
 *     plain policies are only awaited. This also disables Hazelcast's shutdown hook for a member that is a bean, unless
 *     hazelcast.shutdownhook.enabled is set in Hazelcast's configuration or as a system property. An application context that is stopped
 *     and restarted accepts runs and cluster tasks again.
 * @param timeToCancel Time reserved for cancelling the remaining runs at the end of the shutdown phase. Defaults to 7s, which leaves room
 *     for one repeated interrupt, or to half of a phase that is shorter than 10s. Set it to the length of the phase to cancel
 *     runs as soon as shutdown starts.
 */
@ConfigurationProperties("braid.shutdown")
record ShutdownProperties(@DefaultValue("true") boolean enabled, @Nullable Duration timeToCancel) {

    private static final Duration DEFAULT = Duration.ofSeconds(7);
    private static final Duration SHORT_PHASE = Duration.ofSeconds(10);

    ShutdownProperties {
        if (timeToCancel != null && !timeToCancel.isPositive()) {
            throw new IllegalArgumentException("braid.shutdown.time-to-cancel=" + timeToCancel
                    + ": the duration must be positive; set braid.shutdown.enabled=false to disable cancellation");
        }
    }

    /** Returns how long to wait before cancelling the remaining runs, given the timeout of the shutdown phase. */
    Duration cancelAfter(Duration phase) {
        Duration before = timeToCancel != null ? timeToCancel : phase.compareTo(SHORT_PHASE) < 0 ? phase.dividedBy(2) : DEFAULT;
        return before.compareTo(phase) < 0 ? phase.minus(before) : Duration.ZERO;
    }
}
