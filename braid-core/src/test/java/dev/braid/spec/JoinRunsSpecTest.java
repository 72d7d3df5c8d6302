package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.RunInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** {@link FanOut#joinRuns} waits for the runs in a context. */
class JoinRunsSpecTest {

    private static final Duration LONG = Duration.ofSeconds(30);

    private final CancellableContext application = Context.detached().withCancel();
    private final CountDownLatch ending = new CountDownLatch(1);

    @Test
    void joinRuns_ignores_runs_in_other_contexts() throws Exception {
        Thread other = start(Context.detached(), "other");
        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
        ending.countDown();
        other.join();
    }

    @Test
    void joinRuns_returns_the_runs_that_are_still_active_at_the_timeout() throws Exception {
        Thread caller = start(application, "orders");
        assertThat(FanOut.joinRuns(application, Duration.ZERO)).extracting(RunInfo::name).containsExactly("orders");
        assertThat(FanOut.joinRuns(application, Duration.ofMillis(1))).hasSize(1);
        ending.countDown();
        caller.join();
    }

    @Test
    void P1_joinRuns_waits_for_a_cancelled_run_to_finish_its_cleanup() throws Exception {
        Thread caller = start(application, "orders");
        application.cancel();
        Thread.ofVirtual().start(ending::countDown);

        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
        assertThat(ending.getCount()).isZero();
        caller.join();
    }

    @Test
    void joinRuns_also_waits_for_runs_in_shields_and_detached_contexts() throws Exception {
        List<Context> derived = application.call(() -> List.of(Context.shielded(), Context.detached(), Context.current().withTimeout(LONG)));
        for (Context context : derived) {
            var _ = start(context, "audit");
        }
        assertThat(FanOut.joinRuns(application, Duration.ZERO)).hasSize(derived.size());
        ending.countDown();
        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
    }

    /** Starts a run whose task blocks until {@link #ending} opens, even if the run is cancelled. */
    private Thread start(Context context, String name) throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                context.run(() -> FanOut.limit(1).withName(name).forEach(List.of(1), _ -> Context.shielded().run(() -> {
                    running.countDown();
                    ending.await();
                })));
            } catch (Exception _) {
                // Expected if the test cancels the run.
            }
        });
        running.await();
        return caller;
    }
}
