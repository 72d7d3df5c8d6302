package dev.braid.deadline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Polling;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/**
 * A task may throw a {@code DeadlineExceededException} from an unrelated context. The run must not conclude that its own deadline has
 * passed.
 */
class UnrelatedDeadlineTest {

    private static final FanOut ANY = FanOut.unlimited();

    /** Returns a {@code DeadlineExceededException} from a context that is unrelated to any run. */
    private static RuntimeException foreignDeadline() {
        Context context = Context.current().withTimeout(Duration.ofNanos(1));
        while (!context.isCancelled()) {
            Thread.onSpinWait();
        }
        return (RuntimeException) context.cause().orElseThrow();
    }

    @Test
    void P2_an_unrelated_deadline_exception_fails_the_run_instead_of_yielding_partial_results() {
        RuntimeException failure = foreignDeadline();

        assertThatThrownBy(() -> ANY.tolerating(0).withPartialOnDeadline().outcomes(List.of(1), task -> {
                    throw failure;
                }))
                .isSameAs(failure);
    }

    @Test
    void P9_a_run_cancelled_by_an_unrelated_deadline_exception_reports_a_plain_cancellation() {
        RuntimeException failure = foreignDeadline();
        var thrownByNestedRun = new AtomicReference<Throwable>();
        var thrownByContext = new AtomicReference<Throwable>();
        var nestedStarted = new CountDownLatch(1);

        assertThatThrownBy(() -> ANY.forEach(List.of("fails", "calls"), task -> {
                    if (task.equals("fails")) {
                        nestedStarted.await();
                        throw failure;
                    }
                    thrownByNestedRun.set(catchThrowable(() -> ANY.withoutInterrupts().forEach(List.of(1), inner -> {
                        nestedStarted.countDown();
                        while (!Context.current().isCancelled()) {
                            Polling.pause();
                        }
                        thrownByContext.set(catchThrowable(Context.current()::throwIfCancelled));
                    })));
                }))
                .isSameAs(failure);

        assertThat(thrownByContext.get()).isInstanceOf(CancelledException.class).hasCause(failure);
        assertThat(thrownByNestedRun.get()).satisfiesAnyOf(
                cancelled -> assertThat(cancelled).isInstanceOf(CancelledException.class).hasCause(failure),
                interrupted -> assertThat(interrupted).isInstanceOf(InterruptedException.class));
    }
}
