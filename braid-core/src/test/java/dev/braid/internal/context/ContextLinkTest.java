package dev.braid.internal.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A context is linked to its parent and to a timer only while the context has listeners. This matters because a server's root context
 * outlives millions of children.
 */
class ContextLinkTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final ManualHost host = new ManualHost();
    private final List<Throwable> heard = new ArrayList<>();
    private CancellableContextNode parent = (CancellableContextNode) Context.current().withCancel();

    @BeforeEach
    void create_the_parent_context_on_the_manual_host() throws InterruptedException {
        parent = host.call(() -> (CancellableContextNode) Context.current().withCancel());
    }

    @Test
    void removing_the_last_listener_unlinks_a_child_and_cancels_its_timer() {
        Context child = parent.withTimeout(HOUR);
        Context.Registration first = child.onCancel(heard::add);
        Context.Registration second = child.onCancel(heard::add);

        first.close();
        assertThat(parent.isListenedTo()).isTrue();
        assertThat(host.pendingTimers()).isEqualTo(1);

        second.close();
        assertThat(parent.isListenedTo()).isFalse();
        assertThat(host.pendingTimers()).isZero();

        child.onCancel(heard::add);
        parent.cancel();
        assertThat(heard).as("causes passed to a listener added after the child was unlinked").hasSize(1);
    }

    @Test
    void P3_a_run_sees_a_cancellation_while_another_thread_is_still_linking_an_ancestor() {
        var request = new CancellableContextNode(parent);
        ContextLink unopened = request.register(new CancelCallback(request, () -> {}));
        var run = new CancellableContextNode(new CancellableContextNode(request));
        run.link();

        parent.cancel();

        assertThat(run.isCancelledHereOrAbove()).isTrue();
        request.openLinks(unopened);
        assertThat(run.ownCause()).isNotNull();
        assertThat(parent).extracting("inProgress").isEqualTo(0);
    }

    @Test
    void linking_a_request_context_does_not_write_to_the_shared_inProgress_counter() {
        var request = new CancellableContextNode(parent);

        ContextLink unopened = request.register(new CancelCallback(request, () -> {}));

        assertThat(unopened).isNotNull();
        assertThat(parent).extracting("inProgress").isEqualTo(0);
    }

    @Test
    void runs_that_succeed_fail_or_time_out_leak_no_listeners_or_timers() throws InterruptedException {
        FanOut policy = FanOut.limit(2).withTimeout(HOUR).withTaskTimeout(HOUR);

        parent.run(() -> {
            policy.map(List.of(1, 2, 3), task -> task);
            assertThat(catchThrowable(() -> policy.map(List.of(1, 2, 3), task -> {
                        throw new IllegalStateException("no");
                    })))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(catchThrowable(() -> policy.map(List.of(1), task -> {
                        host.advance(HOUR);
                        new CountDownLatch(1).await();
                        return task;
                    })))
                    .isInstanceOf(DeadlineExceededException.class);
            try (var stream = policy.stream(List.of(1, 2, 3), task -> task)) {
                assertThat(stream.iterator().next()).isPositive();
            }
        });

        assertThat(parent.isListenedTo()).isFalse();
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void a_cancelled_child_leaves_no_listener_in_its_parent() {
        CancellableContext child = parent.withCancel();
        try (Context.Registration registration = child.onCancel(heard::add)) {
            assertThat(registration).isNotNull();
            child.cancel();
        }

        assertThat(heard).hasSize(1);
        assertThat(parent.isListenedTo()).isFalse();
    }

    @Test
    void a_cancelled_child_leaves_no_timer() throws InterruptedException {
        host.call(() -> {
            CancellableContext child = Context.current().withTimeout(HOUR).withCancel();
            child.onCancel(heard::add);
            child.cancel();
            return "";
        });

        assertThat(heard).hasSize(1);
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void a_child_that_passed_its_deadline_leaves_no_listener_in_its_parent() {
        parent.withTimeout(HOUR).onCancel(heard::add);
        host.advance(HOUR);

        assertThat(heard).hasSize(1);
        assertThat(parent.isListenedTo()).isFalse();
    }

    @Test
    void a_child_cancelled_during_a_run_leaves_no_listener_in_its_parent() {
        CancellableContext child = parent.withCancel();

        Throwable thrown = catchThrowable(() -> child.run(() -> FanOut.limit(1).forEach(List.of(1), task -> {
            child.cancel();
            new CountDownLatch(1).await();
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(parent.isListenedTo()).isFalse();
    }

    @Test
    void an_onCancel_action_registered_after_the_deadline_runs_immediately() throws InterruptedException {
        host.call(() -> {
            Context.current().withDeadline(Instant.parse("2025-12-31T23:59:59Z")).onCancel(heard::add);
            return "";
        });

        assertThat(heard).hasSize(1).allMatch(DeadlineExceededException.class::isInstance);
    }

    @Test
    void P9_the_earlier_deadline_wins_even_for_extreme_instants_and_durations() {
        Context past = parent.withDeadline(Instant.MIN);
        host.advance(Duration.ofNanos(10));

        assertThat(past.withTimeout(Duration.ofSeconds(Long.MAX_VALUE)).remaining()).contains(Duration.ZERO);
        assertThat(past.withDeadline(Instant.MAX).remaining()).contains(Duration.ZERO);
    }
}
