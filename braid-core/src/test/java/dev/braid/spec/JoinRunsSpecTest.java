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
    void it_returns_nothing_when_all_runs_in_the_context_have_ended() throws Exception {
        Thread other = start(Context.detached(), "other");
        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
        ending.countDown();
        other.join();
    }

    @Test
    void it_returns_the_runs_that_are_left_at_the_timeout() throws Exception {
        Thread caller = start(application, "orders");
        assertThat(FanOut.joinRuns(application, Duration.ZERO)).extracting(RunInfo::name).containsExactly("orders");
        assertThat(FanOut.joinRuns(application, Duration.ofMillis(1))).hasSize(1);
        ending.countDown();
        caller.join();
    }

    @Test
    void P1_a_cancelled_run_is_waited_for_until_its_cleanup_is_done() throws Exception {
        Thread caller = start(application, "orders");
        application.cancel();
        Thread.ofVirtual().start(ending::countDown);

        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
        assertThat(ending.getCount()).isZero();
        caller.join();
    }

    @Test
    void runs_in_shields_and_detached_contexts_are_waited_for_too() throws Exception {
        List<Context> derived = application.call(() -> List.of(Context.shielded(), Context.detached(), Context.current().withTimeout(LONG)));
        for (Context context : derived) {
            var _ = start(context, "audit");
        }
        assertThat(FanOut.joinRuns(application, Duration.ZERO)).hasSize(derived.size());
        ending.countDown();
        assertThat(FanOut.joinRuns(application, LONG)).isEmpty();
    }

    /** Starts a run whose task ends, interrupted or not, when the test lets it. */
    private Thread start(Context context, String name) throws InterruptedException {
        CountDownLatch running = new CountDownLatch(1);
        Thread caller = Thread.ofVirtual().start(() -> {
            try {
                context.run(() -> FanOut.limit(1).withName(name).forEach(List.of(1), _ -> Context.shielded().run(() -> {
                    running.countDown();
                    ending.await();
                })));
            } catch (Exception _) {
                // cancelled by the test
            }
        });
        running.await();
        return caller;
    }
}
