package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A call always closes its input stream, which may hold a cursor or a directory open, as {@code Files.walk} does. Other parallel libraries
 * often leave the stream open, especially after a failure.
 */
class SourceIsClosedTest {

    private final AtomicInteger closed = new AtomicInteger();

    private Stream<Integer> tasks() {
        return Stream.of(1, 2, 3).onClose(closed::incrementAndGet);
    }

    @Test
    void a_stream_of_tasks_is_closed_exactly_once_after_all_tasks_have_run() throws InterruptedException {
        FanOut.limit(2).forEach(tasks(), task -> assertThat(closed).hasValue(0));

        assertThat(closed).hasValue(1);
    }

    @Test
    void a_stream_of_tasks_is_closed_after_a_failure() {
        Throwable thrown = catchThrowable(() -> FanOut.limit(2).forEach(tasks(), task -> {
            throw new IOException("disk on fire");
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(closed).hasValue(1);
    }

    @Test
    void a_stream_of_tasks_is_closed_if_the_call_is_cancelled_before_starting() {
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> parent.run(() -> FanOut.limit(2).forEach(tasks(), task -> {}))))
                .isInstanceOf(CancelledException.class);
        assertThat(closed).hasValue(1);

        Thread.currentThread().interrupt();
        assertThat(catchThrowable(() -> FanOut.limit(2).forEach(tasks(), task -> {})))
                .isInstanceOf(InterruptedException.class);
        assertThat(closed).hasValue(2);
    }

    @Test
    void exhausting_a_result_stream_or_closing_it_unread_closes_the_input_stream() {
        FanOut.limit(2).stream(tasks(), task -> task).forEach(result -> assertThat(closed).hasValue(0));
        assertThat(closed).hasValue(1);

        Stream<Integer> unread = FanOut.limit(2).stream(tasks(), task -> task);
        unread.close();
        unread.close();
        assertThat(closed).hasValue(2);
    }

    @Test
    void P2_a_source_that_fails_to_close_does_not_mask_the_failure() {
        var failure = new IOException("disk on fire");
        var unclosable = new IllegalStateException("cannot close");
        Stream<Integer> source = Stream.of(1).onClose(() -> {
            throw unclosable;
        });

        Throwable thrown = catchThrowable(() -> FanOut.limit(2).forEach(source, task -> {
            throw failure;
        }));

        assertThat(thrown).isSameAs(failure).hasSuppressedException(unclosable);
    }

    @Test
    @SuppressWarnings("NullAway") // passes null on purpose
    void a_stream_of_tasks_is_closed_when_the_call_is_rejected() {
        TaskFunction<Integer, Integer, RuntimeException> same = task -> task;
        Collector<Integer, Object, Object> broken = Collector.of(
                () -> {
                    throw new IllegalStateException("no container");
                },
                (container, result) -> {},
                (a, b) -> a);

        assertThat(catchThrowable(() -> FanOut.limit(2).quorum(0, tasks(), same)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(closed).hasValue(1);

        assertThat(catchThrowable(() -> FanOut.limit(2).collect(tasks(), same, broken)))
                .hasMessage("no container");
        assertThat(closed).hasValue(2);

        assertThat(catchThrowable(() -> FanOut.limit(2).stream(tasks(), (TaskFunction<Integer, Integer, ?>) null)))
                .hasMessage("function");
        assertThat(closed).hasValue(3);

        assertThat(catchThrowable(() -> FanOut.limit(2).map(tasks(), (TaskFunction<Integer, Integer, ?>) null)))
                .hasMessage("function");
        assertThat(closed).hasValue(4);

        assertThat(catchThrowable(() -> FanOut.limit(2).forEach(tasks(), null))).hasMessage("consumer");
        assertThat(closed).hasValue(5);

        FanOut withoutContext = FanOut.limit(2).withBaseContext(() -> null);
        assertThat(catchThrowable(() -> withoutContext.map(tasks(), same))).hasMessageContaining("withBaseContext");
        assertThat(closed).hasValue(6);

        assertThat(catchThrowable(() -> withoutContext.stream(tasks(), same))).hasMessageContaining("withBaseContext");
        assertThat(closed).hasValue(7);
    }
}
