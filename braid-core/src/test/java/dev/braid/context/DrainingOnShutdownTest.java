package dev.braid.context;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Polling;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@link Context#drainingOnShutdown} in a JVM that keeps running. {@link ShutdownSignalTest} covers the shutdown. */
class DrainingOnShutdownTest {

    private static final Context.Runner GRACEFUL = Context.drainingOnShutdown(ofHours(1));

    @Test
    void a_negative_grace_period_is_rejected() {
        assertThatThrownBy(() -> Context.drainingOnShutdown(ofSeconds(-1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Context.drainingOnShutdown(PT-1S): the grace period must not be negative;"
                        + " use Duration.ZERO to cancel immediately");
    }

    @Test
    void the_block_runs_on_the_calling_thread_and_its_result_is_returned() throws Exception {
        Thread thread = Context.drainingOnShutdown(ZERO).call(() -> GRACEFUL.call(Thread::currentThread));

        assertThat(thread).isSameAs(Thread.currentThread());
    }

    @Test
    void the_blocks_exception_is_thrown_unchanged() {
        for (Exception failure : List.of(new IOException("declined"), new CancelledException("by the user"), new InterruptedException())) {
            assertThatThrownBy(() -> GRACEFUL.run(() -> {
                throw failure;
            })).isSameAs(failure).hasNoSuppressedExceptions();
        }
    }

    @Test
    void each_block_inherits_from_the_context_that_is_current_at_its_call() throws Exception {
        CancellableContext cancelled = Context.current().withCancel();
        cancelled.cancel();

        boolean inCancelled = cancelled.call(() -> GRACEFUL.call(() -> Context.current().isCancelled()));
        boolean afterward = GRACEFUL.call(() -> Context.current().isCancelled());

        assertThat(inCancelled).isTrue();
        assertThat(afterward).isFalse();
    }

    /** A hook that stayed registered would keep its block's context reachable. */
    @Test
    void many_calls_leave_no_hook_and_retain_nothing() throws Exception {
        CancellableContext longLived = Context.current().withCancel();
        List<WeakReference<Context>> contexts = new ArrayList<>();

        for (int i = 0; i < 1_000; i++) {
            longLived.run(() -> GRACEFUL.run(() -> {
                contexts.add(new WeakReference<>(Context.current()));
                assertThatThrownBy(() -> GRACEFUL.run(() -> {
                    contexts.add(new WeakReference<>(Context.current()));
                    FanOut.limit(1).forEach(List.of(1), _ -> {
                        throw new IOException("declined");
                    });
                })).hasMessage("declined");
            }));
        }

        while (!contexts.stream().allMatch(context -> context.refersTo(null)) && !Thread.currentThread().isInterrupted()) {
            System.gc();
            Polling.pause();
        }
        assertThat(longLived.isCancelled()).isFalse();
    }
}
