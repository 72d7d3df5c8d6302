package dev.braid.spring.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.spring.internal.ApplicationRuns;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShutdownLifecycleTest {

    private final ApplicationRuns runs = new ApplicationRuns();
    private final ShutdownLifecycle lifecycle = new ShutdownLifecycle(runs, MemberDrain.NONE, Duration.ofDays(2), Duration.ofDays(1));

    @Test
    void destroy_runs_onCancel_actions_outside_the_monitor() {
        CompletableFuture<Boolean> heldMonitor = heldMonitorOnCancel();

        lifecycle.destroy();

        assertThat(heldMonitor).isCompletedWithValue(false);
    }

    @Test
    void a_restart_runs_onCancel_actions_outside_the_monitor() {
        CompletableFuture<Boolean> heldMonitor = heldMonitorOnCancel();
        lifecycle.stop();

        lifecycle.start();

        assertThat(heldMonitor).isCompletedWithValue(false);
        assertThat(runs.base().isCancelled()).isFalse();
    }

    @Test
    void an_immediate_shutdown_does_not_cancel_the_runs_of_the_restarted_application() throws InterruptedException {
        var immediate = new ShutdownLifecycle(runs, MemberDrain.NONE, Duration.ofDays(2), Duration.ZERO);
        for (int restart = 0; restart < 100; restart++) {
            Set<Thread> earlier = Thread.getAllStackTraces().keySet();

            immediate.stop();
            immediate.start();

            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (thread.getName().equals("braid-shutdown") && !earlier.contains(thread)) {
                    thread.join();
                }
            }
            assertThat(runs.base().isCancelled()).as("cancelled after restart %d", restart).isFalse();
        }
    }

    private CompletableFuture<Boolean> heldMonitorOnCancel() {
        var held = new CompletableFuture<Boolean>();
        var _ = runs.base().onCancel(_ -> held.complete(Thread.holdsLock(lifecycle)));
        return held;
    }
}
