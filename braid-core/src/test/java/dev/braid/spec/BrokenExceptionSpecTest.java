package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Hedge;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.pipeline.Pipeline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An exception is reported normally even if its own methods, such as {@code getMessage}, throw. The call throws that exception either
 * directly or as a cause (P2).
 */
class BrokenExceptionSpecTest {

    @SuppressWarnings({"ThrowableEqualsHashCode", "TypeParameterUnusedInFormals"})
    private static final class BrokenException extends Exception {

        private static final long serialVersionUID = 1;

        private static <A> A refuse() {
            throw new IllegalStateException("asked");
        }

        @Override
        public String getMessage() {
            return refuse();
        }

        @Override
        public String toString() {
            return refuse();
        }

        @Override
        public synchronized Throwable getCause() {
            return refuse();
        }

        @Override
        public StackTraceElement[] getStackTrace() {
            return refuse();
        }

        @Override
        public void setStackTrace(StackTraceElement[] stack) {
            refuse();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return BrokenExceptionSpecTest.BrokenException.<Boolean>refuse();
        }

        @Override
        public int hashCode() {
            return BrokenExceptionSpecTest.BrokenException.<Integer>refuse();
        }
    }

    private final BrokenException failure = new BrokenException();

    private void assertIsOrWrapsFailure(@Nullable Throwable thrown) {
        assertThat(thrown == failure || (thrown instanceof FanOutException wrapping && wrapping.getCause() == failure))
                .as(() -> thrown == null ? "nothing was thrown" : thrown.getClass().getName())
                .isTrue();
    }

    @ParameterizedTest
    @MethodSource("dev.braid.spec.Combination#failFast")
    void P2_every_form_propagates_an_exception_whose_methods_throw(Combination combination) {
        assertIsOrWrapsFailure(thrownBy(() -> combination.run(10, task -> {
            throw failure;
        })));
    }

    private interface Call {
        void run() throws Exception;
    }

    /** Replaces AssertJ's catchThrowable, which would call the exception's methods. */
    private static @Nullable Throwable thrownBy(Call call) {
        try {
            call.run();
            return null;
        } catch (Throwable t) {
            return t;
        }
    }

    @Test
    void P2_retries_hedges_scopes_races_and_pipelines_propagate_an_exception_whose_methods_throw() {
        FanOut again = FanOut.limit(2).withRetry(Retry.times(3)).withHedge(Hedge.after(Duration.ofHours(1)));
        assertIsOrWrapsFailure(thrownBy(() -> again.map(List.of(1), _ -> {
            throw failure;
        })));
        assertIsOrWrapsFailure(thrownBy(() -> FanOut.unlimited().scopeRun((Scope<Exception> scope) -> scope.fork(() -> {
            throw failure;
        }))));
        assertIsOrWrapsFailure(thrownBy(() -> FanOut.unlimited().race(() -> {
            throw failure;
        }, () -> {
            throw failure;
        })));
        assertIsOrWrapsFailure(thrownBy(() -> Pipeline.of(1).map(_ -> {
            throw failure;
        }).toList()));
        assertIsOrWrapsFailure(thrownBy(() -> Pipeline.of(1, 2).parallel(again, _ -> {
            throw failure;
        }).toList()));
    }

    @Test
    void a_context_can_be_cancelled_with_an_exception_whose_methods_throw() {
        CancellableContext context = Context.current().withCancel();
        context.cancel(failure);

        Throwable run = thrownBy(() -> context.run(() -> FanOut.unlimited().map(List.of(1), task -> task)));
        Throwable asked = thrownBy(context::throwIfCancelled);

        for (Throwable thrown : List.of(run, asked)) {
            assertThat(thrown.getClass()).isEqualTo(CancelledException.class);
            assertThat(thrown.getMessage()).endsWith(BrokenException.class.getName());
            assertThat(thrown.getCause() == failure).isTrue();
        }
    }

    @Test
    void a_channel_can_be_closed_with_an_exception_whose_methods_throw() {
        Channel<Integer> channel = Channel.buffered(1);
        channel.close(failure);

        Throwable thrown = thrownBy(channel::receive);

        assertThat(thrown.getClass()).isEqualTo(ChannelClosedException.class);
        assertThat(thrown.getCause() == failure).isTrue();
    }

    @Test
    void an_outcome_can_hold_an_exception_whose_methods_throw() throws InterruptedException {
        Outcome<Integer> outcome = FanOut.unlimited().<Integer, Integer>outcomes(List.of(1), _ -> {
            throw failure;
        }).getFirst();

        assertThat(outcome instanceof Outcome.Failure<Integer> failed && failed.exception() == failure).isTrue();
    }

    @Test
    void P4_an_exception_with_an_infinite_cause_chain_does_not_hang_the_run() {
        class EndlessException extends RuntimeException {

            private static final long serialVersionUID = 1;

            @Override
            public synchronized Throwable getCause() {
                return new EndlessException();
            }
        }
        var endless = new EndlessException();

        assertThat(thrownBy(() -> FanOut.unlimited().map(List.of(1), _ -> {
            throw endless;
        })) == endless).isTrue();
    }

    @Test
    void a_failing_propagator_is_reported_even_if_its_toString_throws() {
        var asked = new AtomicInteger();
        Propagator mute = new Propagator() {
            @Override
            public Snapshot capture() {
                asked.incrementAndGet();
                throw new IllegalStateException(failure);
            }

            @Override
            public String toString() {
                return BrokenException.refuse();
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().withPropagator(mute).map(List.of(1), task -> task));

        assertThat(thrown.getClass()).isEqualTo(FanOutException.class);
        assertThat(asked).hasValue(1);
    }
}
