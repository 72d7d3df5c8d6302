package dev.braid.context;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests blocking calls in methods that cannot throw {@link InterruptedException}. */
class UncheckedCallTest {

    private static final FanOut POLICY = FanOut.limit(2);

    @Test
    void the_call_compiles_in_a_method_without_a_throws_clause() {
        var sum = new AtomicInteger();

        List<Integer> lengths = Context.callUnchecked(() -> POLICY.map(List.of("a", "bb"), String::length));
        Context.runUnchecked(() -> POLICY.forEach(lengths, sum::addAndGet));

        assertThat(sum).hasValue(3);
    }

    @Test
    void a_checked_exception_keeps_its_type() {
        var failure = new IOException("offline");

        assertThatThrownBy(() -> failWith(failure)).isSameAs(failure);
        assertThat(Thread.interrupted()).isFalse();
    }

    private static void failWith(IOException failure) throws IOException {
        Context.runUnchecked(() -> POLICY.forEach(List.of(1), _ -> {
            throw failure;
        }));
    }

    @Test
    void an_interrupt_cancels_the_tasks_and_remains_pending_so_later_cleanup_needs_a_shield() {
        inManySchedules(simulation -> {
            Thread caller = Thread.currentThread();
            simulation.runConcurrently(() -> {
                sleep(1);
                caller.interrupt();
            });

            assertThatThrownBy(() -> Context.runUnchecked(() -> POLICY.forEach(List.of(60, 60), Simulation::sleep)))
                    .isInstanceOf(CancelledException.class)
                    .hasCauseInstanceOf(InterruptedException.class);

            assertThat(simulation.seconds()).isEqualTo(1);
            assertThat(Context.shielded().call(simulation::cleanUp)).isTrue();
            assertThat(simulation.cleanUp()).isFalse();
            Simulation.awaitOthers();
        });
    }

    @Test
    void P2_the_exception_of_a_cancelled_task_is_not_reported_as_a_failure() {
        inManySchedules(_ -> assertThatThrownBy(() -> POLICY.forEach(List.of(1, 60), seconds -> {
            Context.runUnchecked(() -> sleep(seconds));
            throw new IOException("offline");
        })).hasMessage("offline").satisfies(thrown -> assertThat(thrown.getSuppressed()).noneMatch(Exception.class::isInstance)));
    }

    @Test
    void an_attempt_that_times_out_inside_runUnchecked_is_retried() {
        inManySchedules(simulation -> {
            var attempts = new AtomicInteger();

            POLICY.withTaskTimeout(ofSeconds(3)).withRetry(Retry.times(1)).forEach(List.of("job"), _ ->
                    Context.runUnchecked(() -> POLICY.forEach(List.of(attempts.incrementAndGet() == 1 ? 60 : 1), Simulation::sleep)));

            assertThat(simulation.seconds()).isEqualTo(4);
        });
    }
}
