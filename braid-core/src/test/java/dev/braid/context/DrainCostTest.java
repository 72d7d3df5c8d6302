package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Polling;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A request to drain knows only the live runs of its own context. */
class DrainCostTest {

    private static final int RUNS = 2_000;

    /** Allocation stands in for time, because a visit to every run would have to list them. */
    @Test
    void a_drain_does_not_visit_the_runs_of_other_contexts() throws Exception {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        CancellableContext application = Context.current().withCancel();
        var started = new CountDownLatch(RUNS);
        var finish = new CountDownLatch(1);
        List<Thread> sessions = IntStream.range(0, RUNS).mapToObj(_ -> Thread.startVirtualThread(() -> Context.runUnchecked(
                () -> application.withCancel().run(() -> FanOut.limit(1).forEach(List.of(1), _ -> {
                    started.countDown();
                    finish.await();
                }))))).toList();
        started.await();
        application.withCancel().drain(); // loads the classes
        CancellableContext session = application.withCancel();
        var cause = new Exception("logged out");

        long before = threads.getCurrentThreadAllocatedBytes();
        session.drain(cause);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;

        finish.countDown();
        for (Thread thread : sessions) {
            thread.join();
        }
        assertThat(allocated).isLessThan(RUNS);
    }

    @Test
    void a_long_lived_context_does_not_retain_its_finished_runs() throws Exception {
        CancellableContext application = Context.current().withCancel();
        List<WeakReference<Context>> runs = new ArrayList<>();

        application.run(() -> FanOut.limit(1).scopeRun(_ -> runs.add(new WeakReference<>(Context.current()))));

        while (!runs.getFirst().refersTo(null) && !Thread.currentThread().isInterrupted()) {
            System.gc();
            Polling.pause();
        }
        assertThat(runs.getFirst().get()).isNull();
        assertThat(application.isDraining()).isFalse(); // also keeps the context reachable
    }
}
