package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Failures;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** User code never runs under a lock that unrelated calls need. */
class SharedLockTest {

    /** Records whether the calling thread holds one of Braid's monitors when an overridable method is called. */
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
            if (info != null) { // null for a virtual thread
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
    void suppress_does_not_call_getCause_while_holding_the_monitor_of_a_shared_exception() {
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

    /**
     * If a submitting thread notices a cancellation in progress, the thread helps to complete the cancellation. In doing so, it runs the
     * onCancel actions of other tasks.
     */
    @ParameterizedTest
    @MethodSource("boundedQueues")
    void an_executor_does_not_run_onCancel_actions_under_its_lock(FanOut policy) throws Exception {
        CancellableContext base = Context.current().withCancel();
        var registered = new CompletableFuture<Boolean>();
        var cancelling = new CompletableFuture<Boolean>();
        var submitted = new CompletableFuture<Boolean>();
        ((ContextNode) base).onCancelled(() -> { // pauses the cancellation before it reaches the executor
            cancelling.complete(true);
            submitted.join();
        });
        Propagator cancelsSecondSubmission = () -> {
            if (registered.isDone()) {
                Thread.ofPlatform().start(() -> base.cancel(new IOException("stopped")));
                cancelling.join();
            }
            return () -> () -> {};
        };
        try (ExecutorService executor = policy.withPropagator(cancelsSecondSubmission).withBaseContext(() -> base).executor()) {
            executor.execute(() -> {
                Context.current().onCancel(_ -> probe.record());
                registered.complete(true);
                submitted.join();
            });
            registered.get();

            Throwable thrown = catchThrowable(() -> executor.execute(() -> {}));
            submitted.complete(true);

            assertThat(thrown).isInstanceOf(RejectedExecutionException.class).hasRootCauseMessage("stopped");
        }
        assertThat(probe.calls).containsExactly("unlocked");
    }

    static List<FanOut> boundedQueues() {
        FanOut bounded = FanOut.limit(1).withWindow(2);
        return List.of(bounded, bounded.withTimeout(Duration.ofDays(1)));
    }
}
