package dev.braid.context;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * Tests detached contexts, which let work outlive its caller. Also tests shields with a deadline, and timeouts for clients that are unaware
 * of contexts.
 */
class DetachedContextTest {

    private final ManualHost host = new ManualHost();

    // Detached contexts

    @Test
    void detached_work_inherits_neither_cancellation_nor_a_deadline() throws InterruptedException {
        CancellableContext request = Context.current().withTimeout(Duration.ofHours(1)).withCancel();

        List<Integer> results = request.call(() -> {
            Context detached = Context.detached();
            request.cancel();
            assertThat(detached.deadline()).isEmpty();
            assertThat(detached.isCancelled()).isFalse();
            assertThat(detached.isEnded()).isFalse();
            return detached.call(() -> FanOut.limit(2).map(List.of(1, 2), task -> task));
        });

        assertThat(results).containsExactly(1, 2);
    }

    @Test
    void detached_work_on_another_thread_can_outlast_the_run_that_started_it() throws InterruptedException {
        List<Integer> stored = Collections.synchronizedList(new ArrayList<>());
        List<Thread> helpers = Collections.synchronizedList(new ArrayList<>());
        var cancelled = new CountDownLatch(1);
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> FanOut.limit(1).forEach(List.of(1), task -> {
            Context detached = Context.detached();
            helpers.add(Thread.ofVirtual().start(() -> {
                try {
                    detached.run(() -> FanOut.limit(1).forEach(List.of(1, 2), entry -> {
                        cancelled.await();
                        stored.add(entry);
                    }));
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            }));
            throw failure;
        }));
        cancelled.countDown();
        helpers.getFirst().join();

        assertThat(thrown).isSameAs(failure);
        assertThat(stored).containsExactly(1, 2);
    }

    @Test
    void a_task_in_a_detached_context_is_still_interrupted() {
        var started = new CountDownLatch(1);
        List<Boolean> interrupted = Collections.synchronizedList(new ArrayList<>());

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).forEach(List.of(0, 1), task -> {
            if (task == 0) {
                started.await();
                throw new IOException("disk on fire");
            }
            Context.detached().run(() -> {
                started.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    interrupted.add(true);
                    throw e;
                }
            });
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(interrupted).containsExactly(true);
    }

    @Test
    void a_detached_context_can_have_a_deadline_and_be_cancelled() throws InterruptedException {
        host.call(() -> {
            Context brief = Context.detached().withTimeout(ofSeconds(1));
            CancellableContext own = Context.detached().withCancel();
            host.advance(ofSeconds(1));
            own.cancel();
            assertThat(brief.cause()).containsInstanceOf(DeadlineExceededException.class);
            assertThat(own.isCancelled()).isTrue();
            return "";
        });
    }

    @Test
    void a_detached_context_remembers_the_context_in_which_it_was_created() {
        ContextNode here = CurrentContext.node();

        assertThat(here.detach().enclosingContext()).isSameAs(here);
    }

    // Shields with a deadline

    @Test
    void P5_the_deadline_of_a_shield_cancels_the_cleanup_without_leaving_the_thread_interrupted() {
        var started = new CountDownLatch(1);
        List<String> received = Collections.synchronizedList(new ArrayList<>());
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> host.call(() -> FanOut.limit(2).map(List.of(0, 1), task -> {
            if (task == 0) {
                started.await();
                throw failure;
            }
            try {
                started.countDown();
                new CountDownLatch(1).await();
            } finally {
                Throwable cleaning = catchThrowable(() -> Context.shielded(ofSeconds(3)).run(() -> {
                    received.add("left: " + Context.current().remaining().orElseThrow());
                    received.add("interrupted: " + Thread.currentThread().isInterrupted());
                    FanOut.limit(1).forEach(List.of(1), inner -> {
                        host.advance(ofSeconds(3));
                        new CountDownLatch(1).await();
                    });
                }));
                received.add(cleaning.getClass().getSimpleName());
                received.add("interrupted: " + Thread.currentThread().isInterrupted());
            }
            return task;
        })));

        assertThat(thrown).isSameAs(failure);
        assertThat(received)
                .containsExactly(
                        "left: PT3S", "interrupted: false", "DeadlineExceededException", "interrupted: false");
    }

    @Test
    void a_sleep_directly_inside_a_shield_honors_the_deadline_of_the_shield() throws InterruptedException {
        Throwable thrown = host.call(() -> {
            Context brief = Context.shielded(ofSeconds(1));
            return catchThrowable(() -> brief.run(() -> {
                host.advance(ofSeconds(1));
                Context.sleep(ofSeconds(1));
            }));
        });

        assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void a_shield_with_a_timeout_of_zero_is_rejected() {
        assertThatThrownBy(() -> Context.shielded(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Context.shielded(PT0S): the timeout must be positive");
    }

    // Timeouts for clients

    @Test
    void P9_remainingAtMost_caps_a_socket_timeout_at_the_remaining_time() throws Exception {
        host.<String, Exception>call(() -> {
            Context context = Context.current().withTimeout(ofSeconds(3));
            assertThat(timeoutOfSocket(context)).isEqualTo(2000);
            host.advance(ofSeconds(2));
            assertThat(timeoutOfSocket(context)).isEqualTo(1000);
            host.advance(ofSeconds(1).minusNanos(1));
            assertThat(timeoutOfSocket(context)).as("1 ns must round up, because 0 disables a socket's timeout").isEqualTo(1);
            host.advance(Duration.ofNanos(1));
            assertThatThrownBy(() -> timeoutOfSocket(context)).isInstanceOf(DeadlineExceededException.class);
            return "";
        });
    }

    /** Sets a socket's timeout from the time remaining in {@code context}, and returns that timeout in milliseconds. */
    private static int timeoutOfSocket(Context context) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout((int) context.remainingAtMost(ofSeconds(2)).toMillis());
            return socket.getSoTimeout();
        }
    }

    @Test
    void remainingAtMost_never_rounds_down_to_zero_milliseconds() throws InterruptedException {
        host.call(() -> {
            Context context = Context.current().withTimeout(Duration.ofNanos(1));
            assertThat(context.remainingAtMost(ofSeconds(1))).isEqualTo(ofMillis(1));
            assertThat(context.remainingAtMost(Duration.ofNanos(7))).isEqualTo(Duration.ofNanos(7));
            assertThat(Context.current().remainingAtMost(ofSeconds(1))).isEqualTo(ofSeconds(1));
            return "";
        });
    }

    @Test
    void remainingAtMost_throws_if_the_context_is_cancelled() {
        CancellableContext context = Context.current().withCancel();
        context.cancel();

        assertThatThrownBy(() -> context.remainingAtMost(ofSeconds(1))).isInstanceOf(CancelledException.class);
        assertThatThrownBy(() -> Context.current().remainingAtMost(Duration.ZERO))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Context.remainingAtMost(PT0S): the time must be positive");
    }
}
