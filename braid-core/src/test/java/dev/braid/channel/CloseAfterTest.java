package dev.braid.channel;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** {@code closeAfter} closes a channel normally only if its block has sent everything. */
class CloseAfterTest {

    static final List<Named<Function<Channel<String>, Sender<String>>>> SENDERS = List.of(
            named("channel", channel -> channel), named("write-only view", Channel::writeOnly), named("counted sender", Channel::sender));

    private final Channel<String> rows = Channel.unlimited();
    private final IOException failure = new IOException("connection reset");

    @ParameterizedTest
    @FieldSource("SENDERS")
    void a_sender_cannot_be_used_in_try_with_resources(Function<Channel<String>, Sender<String>> sender) {
        assertThat(sender.apply(rows)).isNotInstanceOf(AutoCloseable.class);
        assertThat(rows.readOnly()).isNotInstanceOf(AutoCloseable.class);
    }

    @ParameterizedTest
    @FieldSource("SENDERS")
    void a_block_that_returns_closes_the_channel_normally(Function<Channel<String>, Sender<String>> sender) throws InterruptedException {
        Sender<String> out = sender.apply(rows);

        out.closeAfter(() -> out.send("row"));

        assertThat(rows.receive()).isEqualTo("row");
        assertThat(rows.receiveOrEmpty()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("SENDERS")
    void receivers_get_the_elements_and_then_the_failure(Function<Channel<String>, Sender<String>> sender) throws InterruptedException {
        Sender<String> out = sender.apply(rows);
        IOException caught = null;

        try {
            out.closeAfter(() -> {
                out.send("row");
                throw failure;
            });
        } catch (IOException e) { // compiles only if the block's checked exception keeps its type
            caught = e;
        }

        assertThat(caught).isSameAs(failure);
        assertThat(rows.receive()).isEqualTo("row");
        assertThat(closeCause(rows)).isSameAs(failure);
    }

    @Test
    void an_error_closes_the_channel_too() {
        var error = new StackOverflowError();

        assertThatThrownBy(() -> rows.closeAfter(() -> {
            throw error;
        })).isSameAs(error);

        assertThat(closeCause(rows)).isSameAs(error);
    }

    @Test
    void a_counted_sender_that_succeeds_leaves_the_channel_open_for_the_others() throws InterruptedException {
        Sender<String> other = rows.sender();

        rows.sender().closeAfter(() -> {});

        assertThat(other.isClosed()).isFalse();
    }

    @Test
    void a_block_that_returns_in_a_cancelled_context_closes_the_channel_with_the_cancellation() {
        CancellableContext context = Context.current().withCancel();

        Throwable thrown = catchThrowable(() -> context.run(() -> rows.closeAfter(() -> context.cancel(failure))));

        assertThat(thrown).isInstanceOf(CancelledException.class).cause().isSameAs(failure);
        assertThat(closeCause(rows)).isSameAs(thrown);
    }

    @Test
    void a_task_that_swallows_its_interrupt_at_the_deadline_does_not_look_complete() {
        inFewSchedules(_ -> {
            Channel<String> out = Channel.unlimited();

            assertThatThrownBy(() -> FanOut.unlimited().withTimeout(ofSeconds(1)).run(() -> out.closeAfter(() ->
                    assertThatThrownBy(() -> sleep(9)).isInstanceOf(InterruptedException.class))))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(closeCause(out)).isInstanceOf(DeadlineExceededException.class);
        });
    }

    @Test
    void receivers_learn_why_the_producer_was_interrupted() {
        inFewSchedules(_ -> {
            Channel<String> out = Channel.unlimited();

            assertThatThrownBy(() -> FanOut.unlimited().withTaskTimeout(ofSeconds(1)).run(() -> out.closeAfter(() -> sleep(9))))
                    .isInstanceOf(TaskTimeoutException.class);

            assertThat(closeCause(out)).isInstanceOf(CancelledException.class).hasCauseInstanceOf(TaskTimeoutException.class);
        });
    }

    @Test
    void a_block_that_returns_with_its_interrupt_status_set_does_not_look_complete() {
        assertThatThrownBy(() -> rows.closeAfter(Thread.currentThread()::interrupt)).isInstanceOf(InterruptedException.class);

        assertThat(Thread.interrupted()).isFalse();
        assertThat(closeCause(rows)).isInstanceOf(InterruptedException.class);
    }

    @Test
    void a_shielded_block_closes_normally_in_a_cancelled_context() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();

        context.run(() -> Context.shielded().run(() -> rows.closeAfter(context::cancel)));

        assertThat(rows.receiveOrEmpty()).isEmpty();
    }

    @Test
    void a_retry_inside_the_block_keeps_the_channel_open() throws Exception {
        List<IOException> failures = new ArrayList<>(List.of(failure));

        rows.closeAfter(() -> FanOut.unlimited().withRetry(Retry.times(1)).run(() -> {
            if (!failures.isEmpty()) {
                throw failures.removeFirst();
            }
            rows.send("row");
        }));

        assertThat(rows.receive()).isEqualTo("row");
        assertThat(rows.receiveOrEmpty()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("SENDERS")
    void closingDiscarded_closes_a_sender_that_a_task_returned(Function<Channel<String>, Sender<String>> sender) {
        assertThatThrownBy(() -> FanOut.limit(1).closingDiscarded().map(List.of(1, 2), task -> {
            if (task == 2) {
                throw failure;
            }
            return sender.apply(rows);
        })).isSameAs(failure);

        assertThat(rows.isClosed()).isTrue();
    }

    @Test
    void closingDiscarded_closes_the_channels_that_a_pipeline_skips_or_a_retry_rejects() throws InterruptedException {
        Channel<String> skipped = Channel.rendezvous();
        Channel<String> rejected = Channel.rendezvous();
        var attempts = List.of(rejected, rows).iterator();
        FanOut closing = FanOut.limit(1).closingDiscarded();

        assertThat(Pipeline.of(0, 1).parallel(closing, i -> i == 0 ? skipped : rows).drop(1).toList()).hasSize(1);
        closing.withRetry(Retry.times(1).onResult(result -> result == rejected)).call(attempts::next);

        assertThat(List.of(skipped.isClosed(), rejected.isClosed(), rows.isClosed())).containsExactly(true, true, false);
    }

    private static Throwable closeCause(Channel<String> drained) {
        return assertThatThrownBy(drained::tryReceive).isInstanceOf(ChannelClosedException.class).cause().actual();
    }
}
