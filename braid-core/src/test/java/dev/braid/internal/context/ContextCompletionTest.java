package dev.braid.internal.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.ManualHost;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A completed run is never cancelled afterward. Contexts derived from the run's context can still be cancelled by an ancestor. */
class ContextCompletionTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final ManualHost host = new ManualHost();
    private final List<Throwable> heard = Collections.synchronizedList(new ArrayList<>());
    private final AtomicReference<Context> kept = new AtomicReference<>();

    private Context kept() {
        return kept.get();
    }

    private Integer keep(Integer task) {
        kept.set(Context.current());
        Context.current().onCancel(heard::add);
        return task;
    }

    @Test
    void a_completed_run_is_not_cancelled_by_a_later_deadline() throws InterruptedException {
        host.call(() -> FanOut.limit(1).withTimeout(SECOND).map(List.of(1), this::keep));
        host.advance(SECOND);

        assertEndedCleanly();
    }

    @Test
    void cancelling_the_enclosing_context_does_not_cancel_a_completed_run() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        outer.run(() -> FanOut.limit(1).map(List.of(1), this::keep));
        outer.cancel();

        assertEndedCleanly();
    }

    @Test
    void a_completed_task_is_not_cancelled_by_its_timeout_or_its_run() {
        Throwable thrown = catchThrowable(() -> FanOut.limit(1).withTaskTimeout(SECOND).map(List.of(1, 2), task -> {
            if (task == 2) {
                assertThat(kept().isEnded()).isTrue();
                assertThat(Context.current().isEnded()).isFalse();
                throw new IOException("disk on fire");
            }
            return keep(task);
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertEndedCleanly();
    }

    private void assertEndedCleanly() {
        assertThat(kept().isEnded()).isTrue();
        assertThat(kept().isCancelled()).isFalse();
        assertThat(kept().cause()).isEmpty();
        kept().throwIfCancelled();
        Context.Registration late = kept().onCancel(heard::add);
        assertThat(late.remove()).as("remove() of an action registered after the context completed").isTrue();
        assertThat(heard).isEmpty();
    }

    @Test
    void an_onCancel_action_can_be_removed_exactly_once_after_its_run_completes() throws InterruptedException {
        List<Context.Registration> registrations = FanOut.limit(1)
                .map(List.of(1), task -> Context.current().onCancel(heard::add));

        assertThat(registrations.getFirst().remove()).isTrue();
        assertThat(registrations.getFirst().remove()).isFalse();
    }

    @Test
    void a_cancelled_run_stays_cancelled_after_it_finishes() {
        var failure = new IOException("disk on fire");

        Throwable thrown = catchThrowable(() -> FanOut.limit(1).map(List.of(1), task -> {
            keep(task);
            throw failure;
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(kept().isEnded()).isTrue();
        assertThat(kept().cause()).containsSame(failure);
        assertThat(heard).containsExactly(failure);
    }

    @Test
    void a_task_that_is_no_longer_needed_gets_a_CancelledException_without_a_cause() throws InterruptedException {
        var there = new CountDownLatch(1);

        FanOut.limit(2).firstSuccess(List.of(1, 2), task -> {
            if (task == 1) {
                there.await();
                return task;
            }
            keep(task);
            there.countDown();
            new CountDownLatch(1).await();
            return task;
        });

        assertThat(heard).singleElement().isInstanceOf(CancelledException.class).satisfies(cause -> assertThat(cause)
                .hasNoCause()
                .hasMessage("fan-out already has its result"));
        assertThat(kept().cause()).containsSame(heard.getFirst());
    }

    @Test
    void isEnded_is_true_for_contexts_derived_from_a_completed_run() throws InterruptedException {
        List<Context> children = FanOut.limit(1).map(List.of(1), task -> {
            Context child = Context.current().withTimeout(SECOND).withCancel();
            assertThat(child.isEnded()).isFalse();
            return child;
        });

        assertThat(children.getFirst().isEnded()).isTrue();
        assertThat(Context.current().isEnded()).isFalse();
        assertThat(Context.current().withCancel().isEnded()).isFalse();
    }

    @Test
    void cancelling_the_enclosing_context_cancels_contexts_derived_from_a_completed_run() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        List<CancellableContext> children = new ArrayList<>();
        outer.run(() -> FanOut.limit(1).forEach(List.of(1, 2), task -> {
            children.add(Context.current().withCancel());
            if (task == 1) {
                children.getFirst().onCancel(heard::add);
            }
        }));
        children.get(1).withCancel().onCancel(heard::add);
        assertThat(children).noneMatch(Context::isCancelled);

        var reason = new IOException("all of you");
        outer.cancel(reason);

        assertThat(heard).as("causes passed to listeners added before and after the run finished").containsExactly(reason, reason);
        assertThat(children).allSatisfy(child -> assertThat(child.cause()).containsSame(reason));
        assertThat(((CancellableContextNode) outer).isListenedTo()).isFalse();
    }

    @Test
    void contexts_derived_from_a_completed_run_leak_no_listener_in_the_enclosing_context() throws InterruptedException {
        CancellableContextNode outer = (CancellableContextNode) Context.current().withCancel();
        List<Context.Registration> registrations = outer.call(() -> FanOut.limit(1)
                .map(List.of(1), task -> Context.current().withCancel().onCancel(heard::add)));
        assertThat(outer.isListenedTo()).isTrue();

        registrations.getFirst().close();

        assertThat(outer.isListenedTo()).isFalse();
    }

    @Test
    void P9_contexts_derived_from_a_completed_run_keep_the_run_deadline() throws InterruptedException {
        List<Context> children = new ArrayList<>();
        host.call(() -> {
            FanOut.limit(1).withTimeout(SECOND).forEach(List.of(1, 2), task -> {
                children.add(Context.current().withCancel());
                if (task == 1) {
                    children.getFirst().onCancel(heard::add);
                }
            });
            assertThat(host.pendingTimers()).isEqualTo(1);
            children.get(1).onCancel(heard::add);
            host.advance(SECOND);
            return "";
        });

        assertThat(heard).hasSize(2).allMatch(DeadlineExceededException.class::isInstance);
        assertThat(host.pendingTimers()).isZero();
    }

    @Test
    void P4_cancelling_the_enclosing_context_cancels_a_stream_opened_by_a_finished_task() throws InterruptedException {
        CancellableContext outer = Context.current().withCancel();
        var begun = new CountDownLatch(1);
        Iterator<Integer> results = outer.call(() -> FanOut.limit(1).map(List.of(1), task -> {
            @SuppressWarnings("resource") // the test reads the stream until it terminates
            Iterator<Integer> opened = FanOut.limit(1).stream(List.of(1, 2), number -> {
                        if (number == 2) {
                            begun.countDown();
                            new CountDownLatch(1).await();
                        }
                        return number;
                    })
                    .iterator();
            assertThat(opened.next()).isEqualTo(1);
            begun.await();
            return opened;
        })).getFirst();

        outer.cancel();

        assertThat(catchThrowable(results::hasNext)).isInstanceOf(CancelledException.class);
    }

    @Test
    void a_race_between_completion_and_cancellation_has_exactly_one_winner() throws InterruptedException {
        for (int round = 0; round < 1000; round++) {
            CancellableContext outer = Context.current().withCancel();
            var ending = new CountDownLatch(1);
            List<Throwable> causes = Collections.synchronizedList(new ArrayList<>());
            Thread canceller = Thread.ofVirtual().start(() -> {
                try {
                    ending.await();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
                outer.cancel();
            });

            Throwable thrown = catchThrowable(() -> outer.run(() -> FanOut.limit(1).forEach(List.of(1), task -> {
                kept.set(Context.current());
                Context.current().onCancel(causes::add);
                ending.countDown();
            })));
            canceller.join();

            assertThat(kept().isEnded()).isTrue();
            assertThat(kept().isCancelled()).isEqualTo(thrown != null);
            assertThat(causes).hasSizeLessThanOrEqualTo(thrown == null ? 0 : 1); // the task may finish before its run is cancelled
        }
    }
}
