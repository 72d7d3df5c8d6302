package dev.braid.context;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A call throws {@link CancelledException} if the context of its caller is cancelled (P3, P4). */
class CancelledCallTest {

    // A typical hand-written fan-out in Go hangs here: it waits for one result per task, but cancelled tasks never send a result.
    @Test
    void P4_a_call_throws_if_its_parent_context_is_already_cancelled() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();
        var ran = new AtomicInteger();

        assertThat(catchThrowable(
                        () -> parent.run(() -> FanOut.limit(4).map(tasks, task -> ran.incrementAndGet()))))
                .isInstanceOf(CancelledException.class);
        assertThat(ran).hasValue(0);
    }

    @Test
    void P4_a_call_throws_if_its_parent_context_is_cancelled_while_tasks_run() throws Exception {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        CancellableContext parent = Context.current().withCancel();
        var there = new CountDownLatch(4);
        Thread canceller = Thread.ofVirtual().start(() -> {
            awaitOrFail(there);
            parent.cancel(new IOException("gone"));
        });

        Throwable thrown = catchThrowable(() -> parent.run(() -> FanOut.limit(4).map(tasks, task -> {
            there.countDown();
            new CountDownLatch(1).await();
            return task;
        })));

        assertThat(thrown)
                .isInstanceOf(CancelledException.class)
                .hasMessageContaining("0 of 100 tasks done")
                .hasRootCauseMessage("gone");
        canceller.join();
    }

    // A typical hand-written fan-out in Go returns an empty list here, because there is no task to notice the cancellation.
    @Test
    void P3_a_call_without_tasks_in_a_cancelled_context_throws() {
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> parent.run(() -> FanOut.limit(4).map(List.<Integer>of(), task -> task))))
                .isInstanceOf(CancelledException.class);
    }

    @Test
    void a_call_from_a_virtual_thread_returns_results_and_reports_cancellation() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var results = new AtomicReference<List<Integer>>();
        var thrown = new AtomicReference<Throwable>();

        Thread.ofVirtual().start(() -> {
            try {
                results.set(FanOut.limit(4).map(tasks, task -> task));
                CancellableContext parent = Context.current().withCancel();
                parent.cancel();
                parent.run(() -> FanOut.limit(4).map(tasks, task -> task));
            } catch (InterruptedException | CancelledException e) {
                thrown.set(e);
            }
        }).join();

        assertThat(results.get()).isEqualTo(tasks);
        assertThat(thrown.get()).isInstanceOf(CancelledException.class);
    }
}
