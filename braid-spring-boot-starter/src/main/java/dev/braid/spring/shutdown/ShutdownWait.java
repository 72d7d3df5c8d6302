package dev.braid.spring.shutdown;

import dev.braid.RunInfo;
import dev.braid.internal.guard.RunDrain;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/** Waits for runs within the time limits of one shutdown, and logs the runs that outlast them. An interrupt stops the wait. */
final class ShutdownWait {

    private static final Log LOG = LogFactory.getLog(ShutdownLifecycle.class);

    private final RunDrain drain;
    private final Duration plainTimeout;
    private final Duration ownTimeout;
    private final long startedAt = System.nanoTime();

    /** Whether the runs of plain policies have outlasted their timeout and were logged; written by the thread that waited. */
    private volatile boolean hasGivenUpOnPlainRuns;

    /**
     * Starts the clock.
     *
     * @param plainTimeout how long the shutdown waits for the runs of plain policies
     * @param ownTimeout how long the shutdown waits for the application's own runs, including the time after their cancellation
     */
    ShutdownWait(RunDrain drain, Duration plainTimeout, Duration ownTimeout) {
        this.drain = drain;
        this.plainTimeout = plainTimeout;
        this.ownTimeout = ownTimeout;
    }

    /** Blocks until no run is in progress, or the timeouts have passed. */
    void awaitRuns() {
        try {
            if (!hasGivenUpOnPlainRuns) {
                List<RunInfo> left = drain.awaitOwnAndUnowned(remainderOf(plainTimeout));
                hasGivenUpOnPlainRuns = !left.isEmpty();
                warn("Shutdown has stopped waiting for these runs, so they may use destroyed beans. Stop an endless run in a"
                        + " SmartLifecycle bean, or use an injected policy, whose runs are cancelled", left);
            }
            drain.awaitOwn(remainderOf(ownTimeout));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Blocks until the application's own runs have finished after their cancellation, or {@code timeout} has passed. */
    void awaitCancelledRuns(Duration timeout) {
        try {
            warn("These runs were cancelled for shutdown but have not finished, so they may use destroyed beans", drain.awaitOwn(timeout));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private Duration remainderOf(Duration timeout) {
        Duration left = timeout.minusNanos(System.nanoTime() - startedAt);
        return left.isPositive() ? left : Duration.ZERO;
    }

    private static void warn(String message, List<RunInfo> runs) {
        if (!runs.isEmpty()) {
            LOG.warn(message + ":\n" + runs.stream().map(RunInfo::toString).collect(Collectors.joining("\n")));
        }
    }
}
