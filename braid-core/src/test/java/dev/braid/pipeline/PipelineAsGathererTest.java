package dev.braid.pipeline;

import static dev.braid.support.Blocking.awaitOrFail;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.FanOutException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests using a pipeline as a {@link Gatherer} in a JDK stream. */
class PipelineAsGathererTest {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicInteger closed = new AtomicInteger();

    private static final List<Integer> MANY = IntStream.range(0, 10_000).boxed().toList();

    @Test
    void the_gatherer_preserves_element_order() {
        Gatherer<Integer, ?, Integer> gatherer =
                Pipeline.gatherer(in -> in.parallel(FanOut.limit(4), i -> i + 1).map(i -> i - 1));

        assertThat(MANY.stream().gather(gatherer).toList()).isEqualTo(MANY);
        assertThat(MANY.stream().gather(gatherer).toList()).as("elements when the gatherer is reused").isEqualTo(MANY);
        assertThat(MANY.parallelStream().gather(gatherer).toList()).as("elements gathered from a parallel stream").isEqualTo(MANY);
        assertThat(Stream.<Integer>empty().gather(gatherer).toList()).isEmpty();
    }

    @Test
    void an_incomplete_batch_is_emitted_at_the_end() {
        assertThat(Stream.of(1, 2, 3, 4, 5).gather(Pipeline.<Integer, List<Integer>>gatherer(in -> in.batch(2))).toList())
                .containsExactly(List.of(1, 2), List.of(3, 4), List.of(5));
    }

    @Test
    void a_gatherer_may_emit_more_elements_than_it_receives() {
        assertThat(Stream.of(1, 2)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in.flatMap(_ -> Pipeline.from(MANY))))
                        .count())
                .isEqualTo(20_000);
    }

    @Test
    void two_gatherers_can_be_composed_with_andThen() {
        assertThat(MANY.stream()
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in.map(i -> i))
                                .andThen(Pipeline.<Integer, List<Integer>>gatherer(in -> in.batch(1000))))
                        .count())
                .isEqualTo(10);
    }

    @Test
    void the_functions_of_the_pipeline_run_on_virtual_threads() {
        assertThat(Stream.of(1)
                        .gather(Pipeline.<Integer, Boolean>gatherer(in -> in.map(_ -> Thread.currentThread().isVirtual())))
                        .toList())
                .containsExactly(true);
    }

    @Test
    void a_pipeline_that_stops_early_short_circuits_an_infinite_stream() {
        assertThat(Stream.iterate(0, i -> i + 1)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> closing(in).take(3)))
                        .toList())
                .containsExactly(0, 1, 2);
        assertThat(closed).hasValue(1);
    }

    /** Wraps the pipeline in a resource that counts how many times it is closed. */
    private Pipeline<Integer> closing(Pipeline<Integer> in) {
        return Pipeline.using(() -> 0, _ -> in, _ -> closed.incrementAndGet());
    }

    @Test
    void P1_a_short_circuit_downstream_stops_and_joins_the_run() {
        assertThat(Stream.iterate(1, i -> i + 1)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> closing(in).parallel(FanOut.limit(2), i -> {
                            if (i == 2) {
                                RecordingSubscriber.blockUntilInterrupted(started, ended);
                            } else {
                                started.await();
                            }
                            return i;
                        })))
                        .findFirst())
                .contains(1);

        assertThat(ended.getCount()).isZero();
        assertThat(closed).hasValue(1);
    }

    static Stream<Named<UnaryOperator<Stream<Integer>>>> adjacentGatherers() {
        return Stream.of(
                named("scan", in -> in.gather(Gatherers.scan(() -> 0, Integer::sum))),
                named("windowFixed", in -> in.gather(Gatherers.windowFixed(2)).map(List::getFirst)),
                named("two gatherers", in -> in.gather(Gatherers.scan(() -> 0, Integer::sum))
                        .gather(Gatherers.windowFixed(2))
                        .map(List::getFirst)));
    }

    /** The JDK fuses adjacent gatherers. If the second gatherer is greedy, the first cannot see that a later stage has stopped. */
    @ParameterizedTest
    @MethodSource("adjacentGatherers")
    void an_early_stop_propagates_through_downstream_gatherers_to_the_run(UnaryOperator<Stream<Integer>> following) {
        var read = new AtomicInteger();
        Stream<Integer> rows = Stream.of("file")
                .gather(Pipeline.gatherer(files -> files.flatMap(_ -> Pipeline.from(MANY).peek(_ -> read.incrementAndGet()))));

        assertThat(following.apply(rows).findFirst()).contains(0);
        assertThat(read).hasValueLessThan(300);
    }

    @Test
    void a_downstream_gatherer_receives_every_element_and_runs_its_finisher() {
        assertThat(Stream.of(1, 2, 3).gather(Pipeline.<Integer, Integer>gatherer(in -> in)).gather(Gatherers.windowFixed(2)))
                .containsExactly(List.of(1, 2), List.of(3));
    }

    @Test
    void P1_a_failure_downstream_stops_and_joins_the_run() {
        assertThatThrownBy(() -> Stream.iterate(1, i -> i + 1)
                        .gather(Pipeline.<Integer, Integer>gatherer(this::closing))
                        .forEach(_ -> {
                            throw new IllegalStateException("downstream");
                        }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("downstream");
        assertThat(closed).hasValue(1);
    }

    @Test
    void a_checked_failure_is_wrapped_and_thrown_after_the_earlier_elements_are_delivered() {
        var received = new ArrayList<Integer>();

        assertThatThrownBy(() -> Stream.iterate(1, i -> i + 1)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> closing(in).map(i -> {
                            if (i == 3) {
                                throw new IOException("disk on fire");
                            }
                            return i;
                        })))
                        .forEach(received::add))
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(IOException.class);
        assertThat(received).containsExactly(1, 2);
        assertThat(closed).hasValue(1);
    }

    @Test
    void interrupting_the_thread_that_runs_the_stream_cancels_the_run() {
        Thread caller = Thread.currentThread();

        assertThatThrownBy(() -> Stream.of(1)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in.map(i -> {
                            caller.interrupt();
                            RecordingSubscriber.blockUntilInterrupted(started, ended);
                            return i;
                        })))
                        .peek(_ -> {})
                        .toList())
                .isInstanceOf(FanOutException.class)
                .hasCauseInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(ended.getCount()).isZero();
    }

    @Test
    void the_input_of_a_gatherer_can_be_used_only_once() {
        assertThatThrownBy(() -> Stream.of(1)
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in.concat(in)))
                        .toList())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("use the given pipeline only once in its function");
    }

    @Test
    void a_pipeline_that_ignores_its_input_completes_even_if_the_stream_is_infinite() {
        assertThat(Stream.iterate(1, i -> i + 1)
                        .gather(Pipeline.<Integer, Integer>gatherer(_ -> Pipeline.of(7, 8)))
                        .toList())
                .containsExactly(7, 8);
    }

    @Test
    void a_null_element_is_rejected() {
        assertThatNullPointerException()
                .isThrownBy(() -> Arrays.stream(new Integer[] {null})
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in))
                        .toList())
                .withMessageContaining("null elements are not allowed");
    }

    @Test
    void P1_a_run_that_is_abandoned_after_an_upstream_failure_is_cancelled_on_garbage_collection() throws InterruptedException {
        failUpstream();

        do {
            System.gc();
        } while (!ended.await(10, TimeUnit.MILLISECONDS));
    }

    private void failUpstream() {
        assertThatThrownBy(() -> Stream.of(1, 2)
                        .peek(i -> {
                            if (i == 2) {
                                awaitOrFail(started);
                                throw new IllegalStateException("upstream");
                            }
                        })
                        .gather(Pipeline.<Integer, Integer>gatherer(in -> in.map(i -> {
                            RecordingSubscriber.blockUntilInterrupted(started, ended);
                            return i;
                        })))
                        .toList())
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("upstream");
    }
}
