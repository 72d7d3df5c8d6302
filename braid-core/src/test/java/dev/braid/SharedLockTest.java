package dev.braid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.internal.context.Failures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The methods of users' exceptions never run under a lock that unrelated calls need. */
class SharedLockTest {

    /** Records whether its thread holds one of Braid's monitors when an overridable method is called. */
    @SuppressWarnings({"serial", "UnsynchronizedOverridesSynchronized"})
    private static final class Probe extends RuntimeException {

        private final List<String> calls = new CopyOnWriteArrayList<>();

        @Override
        public String getMessage() {
            record();
            return "probe";
        }

        @Override
        public @Nullable Throwable getCause() {
            record();
            return null;
        }

        private void record() {
            long[] thread = {Thread.currentThread().threadId()};
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread, true, false)[0];
            if (info != null) { // a platform thread
                calls.add(Arrays.stream(info.getLockedMonitors())
                        .map(monitor -> String.valueOf(monitor.getLockedStackFrame()))
                        .filter(frame -> frame.contains("dev.braid"))
                        .findFirst()
                        .orElse("unlocked"));
            }
        }
    }

    private final Probe probe = new Probe();

    @Test
    void suppressing_does_not_call_getCause_under_the_monitor_of_a_shared_exception() {
        Failures.suppress(new IOException("cached"), List.of(probe));

        assertThat(probe.calls).containsOnly("unlocked");
    }

    @Test
    void an_executor_does_not_format_the_cause_of_a_rejection_under_its_lock() {
        CancellableContext base = Context.current().withCancel();
        try (ExecutorService executor = FanOut.limit(1).withBaseContext(() -> base).executor()) {
            base.cancel(probe);

            assertThat(catchThrowable(() -> executor.execute(() -> {}))).hasMessageEndingWith("probe");
        }
        assertThat(probe.calls).containsOnly("unlocked");
    }
}
