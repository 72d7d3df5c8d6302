package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ContextTest {

    private final ManualHost host = new ManualHost();

    @Test
    void the_outermost_context_is_not_cancelled_and_has_no_deadline() {
        Context context = Context.current();

        assertThat(context.isCancelled()).isFalse();
        assertThat(context.cause()).isEmpty();
        assertThat(context.deadline()).isEmpty();
        assertThat(context.remaining()).isEmpty();
        context.throwIfCancelled();
    }

    @Test
    void the_first_cause_wins() {
        CancellableContext context = Context.current().withCancel();
        var first = new IOException("first");

        assertThat(context.cancel(first)).isTrue();
        assertThat(context.cancel(new IOException("second"))).isFalse();
        assertThat(context.cause()).containsSame(first);
        assertThatThrownBy(context::throwIfCancelled)
                .isInstanceOf(CancelledException.class)
                .hasCause(first);
    }

    @Test
    void cancelling_a_parent_cancels_its_children_and_not_the_reverse() {
        CancellableContext parent = Context.current().withCancel();
        CancellableContext child = parent.withCancel();
        CancellableContext sibling = parent.withCancel();

        child.cancel();
        assertThat(parent.isCancelled()).isFalse();
        assertThat(sibling.isCancelled()).isFalse();

        var reason = new IOException("all of you");
        parent.cancel(reason);
        assertThat(sibling.cause()).containsSame(reason);
        assertThat(parent.withTimeout(Duration.ofSeconds(1)).isCancelled()).isTrue();
    }

    @Test
    void P9_the_earlier_deadline_applies_and_the_remaining_time_counts_down() throws InterruptedException {
        host.call(() -> {
            Context minute = Context.current().withTimeout(Duration.ofMinutes(1));
            assertThat(minute.withTimeout(Duration.ofHours(1)).remaining()).contains(Duration.ofMinutes(1));
            assertThat(minute.withDeadline(Instant.parse("2026-01-01T00:00:10Z")).remaining())
                    .contains(Duration.ofSeconds(10));
            host.advance(Duration.ofSeconds(59));
            assertThat(minute.remaining()).contains(Duration.ofSeconds(1));
            assertThat(minute.isCancelled()).isFalse();
            host.advance(Duration.ofSeconds(1));
            assertThat(minute.remaining()).contains(Duration.ZERO);
            assertThat(minute.cause()).containsInstanceOf(DeadlineExceededException.class);
            assertThatThrownBy(minute::throwIfCancelled).isInstanceOf(DeadlineExceededException.class);
            return "";
        });
        assertThat(host.pendingTimers()).as("timers without a listener").isZero();
    }

    @Test
    void an_onCancel_action_runs_once_with_the_cause_even_if_another_throws() {
        CancellableContext parent = Context.current().withCancel();
        Context child = parent.withTimeout(Duration.ofHours(1));
        List<Throwable> causes = new ArrayList<>();
        child.onCancel(cause -> {
            throw new IllegalStateException("bad listener");
        });
        child.onCancel(causes::add);
        var closed = child.onCancel(cause -> causes.add(new AssertionError("an unregistered action ran")));
        closed.close();
        closed.close();

        var reason = new IOException("stop");
        parent.cancel(reason);
        parent.cancel(new IOException("again"));

        assertThat(causes).containsExactly(reason);
        child.onCancel(causes::add);
        assertThat(causes).as("an action added after cancellation must run immediately").containsExactly(reason, reason);
    }

    @Test
    void a_deadline_runs_onCancel_actions_and_leaves_no_timer() throws InterruptedException {
        List<Throwable> causes = new ArrayList<>();
        host.call(() -> {
            Context context = Context.current().withTimeout(Duration.ofSeconds(1));
            context.onCancel(causes::add);
            context.onCancel(cause -> causes.add(new AssertionError("an unregistered action ran"))).close();
            assertThat(host.pendingTimers()).isEqualTo(1);

            Context other = Context.current().withTimeout(Duration.ofSeconds(1));
            other.onCancel(cause -> causes.add(new AssertionError("an unregistered action ran"))).close();
            assertThat(host.pendingTimers()).as("timers after the last listener was removed").isEqualTo(1);
            host.advance(Duration.ofSeconds(1));
            return "";
        });

        assertThat(causes).hasSize(1).allMatch(DeadlineExceededException.class::isInstance);
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void call_and_run_bind_the_context_and_rethrow_exceptions() throws Exception {
        CancellableContext context = Context.current().withCancel();

        assertThat(context.<Boolean, RuntimeException>call(() -> Context.current() == context)).isTrue();
        assertThat(Context.current() == context).isFalse();
        var failure = new IOException("as it is");
        assertThat(catchThrowable(() -> context.run(() -> {
                    throw failure;
                })))
                .isSameAs(failure);
    }

    @Test
    void cancelling_a_context_cancels_its_runs_including_nested_runs() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        var reason = new IOException("enough");
        var inside = new CountDownLatch(1);
        Thread canceller = Thread.ofVirtual().start(() -> {
            try {
                inside.await();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            outer.cancel(reason);
        });

        Throwable thrown = catchThrowable(() -> outer.run(() -> FanOut.limit(1).forEach(List.of(1), task -> {
            Context own = Context.current();
            assertThat(own.isCancelled()).isFalse();
            try {
                FanOut.limit(1).withoutInterrupts().forEach(List.of(1), innerTask -> {
                    inside.countDown();
                    while (!Context.current().isCancelled()) {
                        Polling.pause();
                    }
                    assertThat(Context.current().cause()).containsSame(reason);
                });
            } finally {
                assertThat(own.cause()).containsSame(reason);
            }
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class).hasCause(reason);
        canceller.join();
    }

    @Test
    void currentOr_returns_the_base_only_outside_of_all_contexts() throws Exception {
        Context base = Context.current().withCancel();
        Context other = Context.current().withCancel();

        assertThat(Context.currentOr(base)).isSameAs(base);
        other.run(() -> assertThat(Context.currentOr(base)).isSameAs(other));
        FanOut.unlimited().run(() -> assertThat(Context.currentOr(base)).isSameAs(Context.current()));
    }

    @Test
    void P9_callInterruptibly_interrupts_a_blocking_call_when_the_context_is_cancelled() throws Exception {
        CancellableContext context = Context.current().withCancel();
        var begun = new CountDownLatch(1);
        Thread.startVirtualThread(() -> {
            try {
                begun.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            context.cancel();
        });

        assertThatThrownBy(() -> context.run(() -> Context.callInterruptibly(() -> {
                    begun.countDown();
                    new CountDownLatch(1).await();
                    return "never";
                })))
                .isInstanceOf(CancelledException.class);

        assertThat(Thread.interrupted()).as("the caller's interrupt status after the call").isFalse();
    }

    @Test
    void callInterruptibly_starts_no_extra_run_inside_a_task_or_outside_any_context() throws Exception {
        assertThat(Context.callInterruptibly(() -> FanOut.running().size())).isZero();
        assertThat(FanOut.unlimited().call(() -> Context.callInterruptibly(() -> FanOut.running().size()))).isEqualTo(1);
        assertThat(Context.current().withCancel().<String, IOException>call(() -> Context.callInterruptibly(() -> "page"))).isEqualTo("page");
    }
}
