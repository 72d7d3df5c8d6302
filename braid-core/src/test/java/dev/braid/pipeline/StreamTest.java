package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Spliterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pipelines that are read as Java streams. */
class StreamTest {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    @Test
    void elements_arrive_in_order() {
        try (Stream<Long> stream = Pipeline.range(0, 10_000).map(i -> i).stream()) {
            assertThat(stream.toList()).isEqualTo(LongStream.range(0, 10_000).boxed().toList());
        }
    }

    @Test
    void a_parallel_stream_skips_and_limits_in_encounter_order() {
        Pipeline<String> lines = Pipeline.of("header", "row 1", "row 2", "footer");

        try (Stream<String> stream = lines.stream()) {
            assertThat(stream.spliterator().hasCharacteristics(Spliterator.ORDERED)).isTrue();
        }
        try (Stream<String> stream = lines.stream()) {
            assertThat(stream.parallel().skip(1).limit(2).toList()).containsExactly("row 1", "row 2");
        }
    }

    @Test
    void nothing_runs_before_the_first_read_and_closing_an_unread_stream_closes_its_source() {
        var made = new AtomicInteger();
        var closed = new AtomicInteger();
        try (Stream<Integer> stream = Pipeline.from(Stream.of(1, 2).onClose(closed::incrementAndGet))
                .peek(_ -> made.incrementAndGet())
                .stream()) {
            assertThat(made).hasValue(0);
            assertThat(stream.isParallel()).isFalse();
            assertThat(closed).hasValue(0);
        }
        assertThat(made).hasValue(0);
        assertThat(closed).hasValue(1);
    }

    @Test
    void read_ahead_is_bounded() {
        var made = new AtomicInteger();
        try (Stream<Long> stream =
                Pipeline.range(0, Long.MAX_VALUE).peek(_ -> made.incrementAndGet()).stream()) {
            assertThat(stream.limit(10).count()).isEqualTo(10);
        }
        assertThat(made).hasValueLessThanOrEqualTo(10 + 256 + 1);
    }

    @Test
    void P1_closing_the_stream_cancels_and_joins_the_run() throws InterruptedException {
        Stream<Integer> stream = Pipeline.of(1, 2)
                .parallel(FanOut.limit(2), i -> {
                    if (i == 2) {
                        RecordingSubscriber.blockUntilInterrupted(started, ended);
                    } else {
                        started.await();
                    }
                    return i;
                })
                .stream();
        assertThat(stream.iterator().next()).isEqualTo(1);

        stream.close();

        assertThat(ended.getCount()).isZero();
    }

    @Test
    void P1_closing_the_stream_stops_a_task_blocked_on_a_full_buffer_even_without_interrupts() {
        var closed = new AtomicInteger();
        var full = new CountDownLatch(257);
        Stream<Long> stream = Pipeline.from(LongStream.range(0, 1_000_000).boxed().onClose(closed::incrementAndGet))
                .peek(_ -> full.countDown())
                .under(FanOut.unlimited().withoutInterrupts())
                .stream();
        assertThat(stream.iterator().next()).isEqualTo(0L);
        assertThat(awaitUninterrupted(full)).isTrue();

        stream.close();

        assertThat(closed).hasValue(1);
    }

    private static boolean awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    @Test
    void a_checked_failure_is_wrapped_and_thrown_after_the_earlier_elements_are_delivered() {
        var received = new ArrayList<Integer>();
        Pipeline<Integer> failing = Pipeline.of(1, 2, 3).map(i -> {
            if (i == 3) {
                throw new IOException("disk on fire");
            }
            return i;
        });

        try (Stream<Integer> stream = failing.stream()) {
            assertThatThrownBy(() -> stream.forEach(received::add))
                    .isInstanceOf(FanOutException.class)
                    .hasCauseInstanceOf(IOException.class)
                    .hasMessage("java.io.IOException: disk on fire");
        }
        assertThat(received).containsExactly(1, 2);
    }

    @Test
    void a_failure_to_close_is_thrown_by_the_last_read_or_by_close() {
        Pipeline<Integer> unclosable = Pipeline.<Integer, Integer>using(() -> 1, _ -> Pipeline.of(1, 2), _ -> {
            throw new IOException("cannot close");
        });

        assertThatThrownBy(() -> unclosable.stream().count()).isInstanceOf(FanOutException.class).hasMessage("java.io.IOException: cannot close");

        Stream<Integer> left = Pipeline.<Integer, Integer>using(
                        () -> 1, _ -> Pipeline.from(Stream.generate(() -> 1)), _ -> {
                            throw new IOException("cannot close");
                        })
                .stream();
        assertThat(left.iterator().next()).isEqualTo(1);
        assertThatThrownBy(left::close).isInstanceOf(FanOutException.class).hasMessage("java.io.IOException: cannot close");
    }

    /** The stream is closed after a prefetched element has failed, while the source's resource is still being closed. */
    @Test
    void closing_a_stream_does_not_throw_the_failure_of_a_prefetched_element() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> failing = Pipeline.using(
                    () -> "resource",
                    _ -> Pipeline.of(1, 2).map(x -> {
                        if (x == 2) {
                            throw new IllegalStateException("disk on fire");
                        }
                        return x;
                    }),
                    _ -> simulation.sleepUninterruptibly(60));

            assertThatCode(() -> {
                        try (Stream<Integer> stream = failing.stream()) {
                            assertThat(stream.iterator().next()).isEqualTo(1);
                            Simulation.sleep(1);
                        }
                    })
                    .doesNotThrowAnyException();
        });
    }

    @Test
    void cancelling_the_context_in_which_the_stream_was_created_cancels_the_run() throws InterruptedException {
        CancellableContext context = Context.current().withCancel();
        Stream<Long> stream = context.call(() -> Pipeline.range(0, Long.MAX_VALUE).stream());
        var iterator = stream.iterator();
        assertThat(iterator.next()).isEqualTo(0L);

        context.cancel();

        assertThatThrownBy(() -> iterator.forEachRemaining(_ -> {})).isInstanceOf(CancelledException.class);
        stream.close();
    }

    @Test
    void interrupting_the_reader_cancels_and_joins_the_run() {
        Stream<Integer> stream = Pipeline.of(1)
                .map(i -> {
                    RecordingSubscriber.blockUntilInterrupted(started, ended);
                    return i;
                })
                .stream();
        Thread.currentThread().interrupt();

        assertThatThrownBy(stream::toList)
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(InterruptedException.class);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(started.getCount()).isEqualTo(ended.getCount());
    }

    @Test
    void P1_the_run_of_an_unreachable_stream_is_cancelled() throws InterruptedException {
        readOne(Pipeline.of(1, 2).parallel(FanOut.limit(2), i -> {
            if (i == 2) {
                RecordingSubscriber.blockUntilInterrupted(started, ended);
            } else {
                started.await();
            }
            return i;
        }));

        do {
            System.gc();
        } while (!ended.await(10, TimeUnit.MILLISECONDS));
    }

    private static void readOne(Pipeline<Integer> pipeline) {
        assertThat(pipeline.stream().iterator().next()).isEqualTo(1);
    }

    @Test
    void a_pipeline_can_be_read_by_many_streams() {
        Pipeline<Integer> pipeline = Pipeline.from(List.of(1, 2, 3));

        assertThat(pipeline.stream().toList()).isEqualTo(pipeline.stream().toList());
    }
}
