package dev.braid.internal.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

/** Tests the lifecycle of a run. */
class LocalRunTest {

    @Test
    void P4_a_run_fails_if_it_cannot_start_a_thread() {
        var error = new OutOfMemoryError("no thread");
        var host = new ManualHost() {
            @Override
            public ThreadFactory threads(String name) {
                return task -> {
                    throw error;
                };
            }
        };

        Throwable thrown = catchThrowable(() -> host.call(() -> FanOut.limit(2).map(List.of(1, 2), task -> task)));

        assertThat(thrown).isSameAs(error);
    }

    @Test
    void P3_a_quorum_reached_after_cancellation_does_not_count() {
        var context = Context.current().withCancel();

        Throwable thrown = catchThrowable(() -> context.call(() -> FanOut.limit(1).firstSuccess(List.of(1), task -> {
            context.cancel();
            return task;
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
    }

    @Test
    void the_run_summary_reports_the_elapsed_time() throws Exception {
        var host = new ManualHost();
        host.advance(ofSeconds(7));
        var took = new CompletableFuture<Duration>();
        FanOut policy = FanOut.limit(1).withObserver(new Observer() {
            @Override
            public void runEnded(Run run, Summary summary) {
                took.complete(summary.elapsed());
            }
        });

        host.call(() -> policy.map(List.of(1), task -> {
            host.advance(ofSeconds(3));
            return task;
        }));

        assertThat(took.getNow(Duration.ZERO)).isEqualTo(ofSeconds(3));
    }
}
