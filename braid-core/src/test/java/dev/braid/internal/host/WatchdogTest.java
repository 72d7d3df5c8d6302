package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.support.ManualHost;
import org.junit.jupiter.api.Test;

/** Tests the timer that all of a watchdog's callers share. */
class WatchdogTest {

    private final ManualHost host = new ManualHost();

    /** If callers did not wait, a thread that stalls while setting the timer would delay the timeouts of all tasks that start meanwhile. */
    @Test
    void a_second_caller_does_not_proceed_until_the_timer_is_set() throws InterruptedException {
        var watchdog = new Watchdog(host) {
            @Override
            protected long check() {
                return IDLE;
            }

            @Override
            protected void onFailed(Throwable thrown) {
                throw new AssertionError(thrown);
            }
        };
        Thread first;
        Thread second;

        synchronized (host) { // blocks the scheduling of the timer
            first = runUntilBlocked(() -> watchdog.begin(1));
            second = runUntilBlocked(() -> watchdog.begin(1));
            assertThat(second.isAlive()).isTrue();
        }
        first.join();
        second.join();

        assertThat(host.pendingTimers()).isEqualTo(1);
    }

    private static Thread runUntilBlocked(Runnable action) {
        Thread thread = Thread.ofPlatform().start(action);
        while (thread.isAlive() && thread.getState() != Thread.State.BLOCKED) {
            Thread.yield();
        }
        return thread;
    }
}
