package dev.braid.pipeline;

import static dev.braid.support.Blocking.untilCancelled;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.support.Simulation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The sources of pipelines. */
class SourcesTest {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    @Test
    void a_collection_is_read_when_the_pipeline_runs() throws Exception {
        Collection<String> elements = new ArrayList<>(List.of("a", "b"));
        Pipeline<String> pipeline = Pipeline.from(elements);
        elements.add("c");

        assertThat(pipeline.toList()).containsExactly("a", "b", "c");
        elements.clear();
        assertThat(pipeline.toList()).isEmpty();
    }

    @Test
    void Pipeline_of_emits_its_arguments_in_order() throws Exception {
        assertThat(Pipeline.of(3, 1, 2).toList()).containsExactly(3, 1, 2);
        assertThat(Pipeline.of().toList()).isEmpty();
        assertThat(Pipeline.empty().toList()).isEmpty();
    }

    @Test
    void P8_an_endless_iterator_is_read_no_further_than_needed() throws Exception {
        var requested = new AtomicInteger();

        assertThat(Pipeline.from(IntStream.generate(requested::getAndIncrement).iterator()).take(3).toList()).containsExactly(0, 1, 2);

        assertThat(requested).hasValue(3);
    }

    @Test
    void the_elements_of_a_stream_keep_their_order_even_if_the_stream_is_parallel() throws Exception {
        List<Integer> elements = IntStream.range(0, 1_000).boxed().toList();

        assertThat(Pipeline.from(elements.parallelStream().map(element -> element)).toList()).isEqualTo(elements);
    }

    /** The ways in which a pipeline that reads a stream can terminate. */
    enum End {
        SUCCESS,
        EARLY,
        FAILURE,
        FAILURE_IN_STREAM,
        CANCELLED,
        CANCELLED_BEFORE,
        INTERRUPTED_BEFORE
    }

    @ParameterizedTest
    @EnumSource(End.class)
    void a_stream_is_closed_exactly_once_regardless_of_how_the_run_terminates(End end) throws Exception {
        var closed = new AtomicInteger();
        CancellableContext parent = Context.current().withCancel();
        Stream<Integer> stream = Stream.of(1, 2, 3)
                .peek(_ -> {
                    if (end == End.FAILURE_IN_STREAM) {
                        throw new IllegalStateException("disk on fire");
                    }
                })
                .onClose(closed::incrementAndGet);
        if (end == End.CANCELLED_BEFORE) {
            parent.cancel();
        } else if (end == End.INTERRUPTED_BEFORE) {
            Thread.currentThread().interrupt();
        }

        Throwable thrown = catchThrowable(() -> parent.run(() -> Pipeline.from(stream).take(end == End.EARLY ? 1 : 3).forEach(_ -> {
            if (end == End.FAILURE) {
                throw new IllegalStateException("disk on fire");
            } else if (end == End.CANCELLED) {
                parent.cancel();
                untilCancelled();
            }
        })));

        assertThat(closed).hasValue(1);
        switch (end) {
            case SUCCESS, EARLY -> assertThat(thrown).isNull();
            case FAILURE, FAILURE_IN_STREAM -> assertThat(thrown).isInstanceOf(IllegalStateException.class);
            case CANCELLED, CANCELLED_BEFORE -> assertThat(thrown).isInstanceOf(CancelledException.class);
            case INTERRUPTED_BEFORE -> assertThat(thrown).isInstanceOf(InterruptedException.class);
        }
    }

    @Test
    void a_stream_is_closed_if_the_run_is_rejected_because_a_later_source_was_already_consumed() throws Exception {
        var closed = new AtomicInteger();
        Pipeline<Integer> used = Pipeline.from(List.of(1).iterator());
        assertThat(used.count()).isEqualTo(1);

        assertRejected(Pipeline.from(Stream.of(1, 2).onClose(closed::incrementAndGet)).concat(used));

        assertThat(closed).hasValue(1);
    }

    @Test
    void a_stream_is_closed_if_the_run_is_rejected_because_an_earlier_source_was_already_consumed() throws Exception {
        var closed = new AtomicInteger();
        Pipeline<Integer> used = Pipeline.from(List.of(1).iterator());
        assertThat(used.count()).isEqualTo(1);

        assertRejected(used.concat(Pipeline.from(Stream.of(1, 2).onClose(closed::incrementAndGet))));

        assertThat(closed).hasValue(1);
    }

    private static void assertRejected(Pipeline<?> pipeline) {
        assertThatThrownBy(pipeline::count).isInstanceOf(IllegalStateException.class).hasMessageContaining("once");
    }

    @Test
    void a_stream_that_was_never_read_is_closed() throws Exception {
        var closed = new AtomicInteger();

        Pipeline.of(1, 2).concat(Pipeline.from(Stream.of(3).onClose(closed::incrementAndGet))).take(1).count();

        assertThat(closed).hasValue(1);
    }

    @Test
    void a_failure_to_close_a_stream_is_thrown_after_all_its_elements_are_delivered() {
        List<Integer> arrived = new ArrayList<>();
        Stream<Integer> stream = Stream.of(1, 2).onClose(() -> {
            throw new IllegalStateException("disk on fire");
        });

        assertThatThrownBy(() -> Pipeline.from(stream).forEach(arrived::add)).isInstanceOf(IllegalStateException.class);

        assertThat(arrived).containsExactly(1, 2);
    }

    @Test
    void a_failure_to_close_is_suppressed_in_an_earlier_failure() {
        var first = new IllegalStateException("disk on fire");
        var second = new IllegalArgumentException("door stuck");
        Stream<Integer> stream = Stream.of(1, 2).onClose(() -> {
            throw second;
        });

        assertThatThrownBy(() -> Pipeline.from(stream).forEach(_ -> {
            throw first;
        })).isSameAs(first);

        assertThat(first.getSuppressed()).contains(second);
    }

    @Test
    void a_consumed_stream_fails_the_pipeline() {
        Stream<Integer> stream = Stream.of(1, 2);
        assertThat(stream.count()).isEqualTo(2);

        assertThatThrownBy(() -> Pipeline.from(stream).count()).isInstanceOf(IllegalStateException.class);
    }

    static Stream<Arguments> ranges() {
        return Stream.of(
                Arguments.of(0, 0, List.of()),
                Arguments.of(5, 5, List.of()),
                Arguments.of(-1, 2, List.of(-1L, 0L, 1L)),
                Arguments.of(Long.MAX_VALUE - 2, Long.MAX_VALUE, List.of(Long.MAX_VALUE - 2, Long.MAX_VALUE - 1)),
                Arguments.of(Long.MIN_VALUE, Long.MIN_VALUE + 1, List.of(Long.MIN_VALUE)));
    }

    @ParameterizedTest
    @MethodSource("ranges")
    void a_range_excludes_its_end(long first, long end, List<Long> numbers) throws Exception {
        assertThat(Pipeline.range(first, end).toList()).isEqualTo(numbers);
    }

    @Test
    void a_range_may_have_more_than_Long_MAX_VALUE_elements() throws Exception {
        assertThat(Pipeline.range(Long.MIN_VALUE, Long.MAX_VALUE).drop(1).first()).contains(Long.MIN_VALUE + 1);
    }

    @Test
    void each_run_reads_the_file_again() throws Exception {
        Path file = directory.resolve("lines");
        Pipeline<String> lines = Pipeline.lines(file);

        assertThatThrownBy(lines::toList).isInstanceOf(FanOutException.class).hasCauseInstanceOf(NoSuchFileException.class);
        Files.writeString(file, "grün\nblau\r\n\nrot");
        assertThat(lines.toList()).containsExactly("grün", "blau", "", "rot");
        assertThat(lines.take(1).toList()).containsExactly("grün");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ff0a", "41e40a42", "c3", "eda0800a", "f0908080ff"})
    void invalid_UTF_8_is_reported_with_its_line_number_after_the_earlier_lines_are_emitted(String hex) throws Exception {
        String valid = "a line with \uD800\uDC00 and \uFFFD\n";
        Path file = Files.writeString(directory.resolve("bytes"), valid.repeat(1_999));
        Files.write(file, HexFormat.of().parseHex(hex), StandardOpenOption.APPEND);
        List<String> lines = new ArrayList<>();

        assertThatThrownBy(() -> Pipeline.lines(file).forEach(lines::add))
                .hasMessageContaining(file + ": line 2000 is not valid UTF-8")
                .hasRootCauseInstanceOf(CharacterCodingException.class);

        assertThat(lines).hasSize(1_999).containsOnly(valid.strip());
    }

    @Test
    void an_input_stream_is_read_line_by_line_and_is_not_closed() throws Exception {
        var closed = new AtomicBoolean();
        var in = new ByteArrayInputStream("grün\nblau".getBytes(UTF_8)) {
            @Override
            public void close() {
                closed.set(true);
            }
        };

        assertThat(Pipeline.lines(in).toList()).containsExactly("grün", "blau");

        assertThat(closed).isFalse();
    }

    @Test
    void a_failure_to_read_an_input_stream_fails_the_pipeline() {
        var failure = new IOException("disk on fire");
        var in = new InputStream() {
            @Override
            public int read() throws IOException {
                throw failure;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> Pipeline.lines(in).count()).isInstanceOf(FanOutException.class).hasCause(failure);
    }

    @Test
    void a_line_of_an_input_stream_is_emitted_before_the_next_arrives() throws Exception {
        var taken = new CountDownLatch(1);
        var in = new InputStream() {
            private int at;

            @Override
            public int read() {
                throw new AssertionError("the stream must not be read one byte at a time");
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                if (at++ == 0) {
                    bytes[offset] = 'a';
                    bytes[offset + 1] = '\n';
                    return 2;
                }
                try {
                    taken.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
                return -1;
            }
        };

        Pipeline.lines(in).forEach(line -> {
            assertThat(line).isEqualTo("a");
            taken.countDown();
        });

        assertThat(taken.getCount()).isZero();
    }

    @Test
    void a_channel_emits_its_elements_until_it_is_closed() {
        Simulation.inManySchedules(simulation -> {
            Channel<Integer> channel = Channel.rendezvous();
            simulation.runConcurrently(() -> {
                for (int i = 0; i < 5; i++) {
                    channel.send(i);
                    Simulation.sleep(1);
                }
                channel.close();
            });

            Pipeline.from(channel).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 0", "1 at 1", "2 at 2", "3 at 3", "4 at 4");
        });
    }

    @Test
    void a_closed_channel_emits_its_remaining_elements() throws Exception {
        Channel<Integer> channel = Channel.buffered(3);
        channel.send(1);
        channel.send(2);
        channel.close();

        assertThat(Pipeline.from(channel).toList()).containsExactly(1, 2);
        assertThat(Pipeline.from(channel).toList()).as("elements of the second run").isEmpty();
    }

    @Test
    void closing_a_channel_with_a_cause_fails_the_pipeline_after_the_remaining_elements_are_delivered() throws Exception {
        Channel<Integer> channel = Channel.buffered(3);
        var cause = new IOException("disk on fire");
        channel.send(1);
        channel.send(2);
        channel.close(cause);
        List<Integer> arrived = new ArrayList<>();

        Throwable thrown = catchThrowable(() -> Pipeline.from(channel).forEach(arrived::add));

        assertThat(arrived).containsExactly(1, 2);
        assertThat(thrown).isInstanceOf(ChannelClosedException.class).hasCause(cause);
    }

    @Test
    void a_pipeline_that_stops_early_leaves_the_remaining_elements_in_the_channel() throws Exception {
        Channel<Integer> channel = Channel.buffered(5);
        for (int i = 0; i < 5; i++) {
            channel.send(i);
        }

        assertThat(Pipeline.from(channel).take(2).toList()).containsExactly(0, 1);

        assertThat(channel.tryReceive()).contains(2);
        assertThat(channel.isClosed()).isFalse();
    }

    @Test
    void the_elements_of_a_generator_arrive_in_order() throws Exception {
        Pipeline<Integer> pipeline = Pipeline.generate(emitter -> {
            for (int i = 0; i < 1_000; i++) {
                emitter.emit(i);
            }
        });

        assertThat(pipeline.toList()).isEqualTo(IntStream.range(0, 1_000).boxed().toList());
        assertThat(pipeline.count()).as("the element count of the second run").isEqualTo(1_000);
    }

    @Test
    void elements_that_a_generator_emitted_before_its_failure_are_processed() {
        List<Integer> arrived = new ArrayList<>();
        var failure = new IOException("disk on fire");

        assertThatThrownBy(() -> Pipeline.<Integer>generate(emitter -> {
            emitter.emit(1);
            emitter.emit(2);
            throw failure;
        }).forEach(arrived::add)).isInstanceOf(FanOutException.class).hasCause(failure);

        assertThat(arrived).containsExactly(1, 2);
    }

    @Test
    void P8_a_generator_waits_while_its_buffer_is_full() {
        Simulation.inManySchedules(simulation -> {
            var emitted = new AtomicInteger();

            Pipeline.<Integer>generate(emitter -> {
                for (int i = 0; i < 1_000; i++) {
                    emitter.emit(i);
                    emitted.incrementAndGet();
                }
            }).take(1).forEach(_ -> Simulation.sleep(1));

            assertThat(emitted).hasValueLessThanOrEqualTo(256 + 1);
        });
    }

    @Test
    void a_generator_that_swallows_interrupts_cannot_emit_after_an_early_stop() {
        Simulation.inManySchedules(_ -> {
            var refused = new AtomicInteger();

            List<Integer> taken = Pipeline.<Integer>generate(emitter -> {
                emitter.emit(1);
                for (int i = 0; i < 3; i++) {
                    try {
                        while (true) {
                            emitter.emit(2);
                        }
                    } catch (InterruptedException e) {
                        refused.incrementAndGet();
                    }
                }
            }).take(1).toList();

            assertThat(taken).containsExactly(1);
            assertThat(refused).hasValue(3);
        });
    }

    @Test
    void unfold_emits_elements_until_its_function_returns_empty() throws Exception {
        Pipeline<Integer> powers = Pipeline.unfold(
                1, state -> state > 100 ? Optional.empty() : Optional.of(new Unfolded<>(state, 2 * state)));

        assertThat(powers.toList()).containsExactly(1, 2, 4, 8, 16, 32, 64);
        assertThat(powers.count()).as("the element count of the second run").isEqualTo(7);
    }

    static Stream<Arguments> onceOnly() {
        return Stream.of(
                once("iterator", () -> Pipeline.from(List.of(1).iterator())),
                once("stream", () -> Pipeline.from(Stream.of(1))),
                once("lines", () -> Pipeline.lines(new ByteArrayInputStream("1\n".getBytes(UTF_8)))));
    }

    private static Arguments once(String name, Supplier<Pipeline<?>> source) {
        return Arguments.of(name, source);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("onceOnly")
    void a_single_use_source_rejects_a_second_run_before_any_work(String name, Supplier<Pipeline<?>> source) throws Exception {
        Pipeline<?> once = source.get();
        var opened = new AtomicInteger();
        Pipeline<Object> pipeline = Pipeline.<AtomicInteger, Object>using(
                        () -> {
                            opened.incrementAndGet();
                            return opened;
                        },
                        _ -> Pipeline.of("first"),
                        AtomicInteger::get)
                .merge(once);
        assertThat(once.count()).isEqualTo(1);

        assertThatThrownBy(once::count).isInstanceOf(IllegalStateException.class).hasMessageContaining("once");
        assertThatThrownBy(pipeline::count).isInstanceOf(IllegalStateException.class).hasMessageContaining("once");

        assertThat(opened).as(name + ": resources opened by the rejected run").hasValue(0);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("onceOnly")
    void a_single_use_source_rejects_one_of_two_concurrent_runs(String name, Supplier<Pipeline<?>> source) throws Exception {
        Pipeline<?> once = source.get();

        List<Boolean> ran = FanOut.unlimited().map(List.of(1, 2), _ -> catchThrowable(once::count) == null);

        assertThat(ran).as(name).containsExactlyInAnyOrder(true, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void flatMap_can_create_a_single_use_source_for_each_element(boolean early) throws Exception {
        Pipeline<Integer> pipeline = Pipeline.of(1, 2).flatMap(element -> Pipeline.from(List.of(element, element).iterator()));

        for (int i = 0; i < 2; i++) {
            assertThat(pipeline.take(early ? 3 : 9).toList()).isEqualTo(early ? List.of(1, 1, 2) : List.of(1, 1, 2, 2));
        }
    }

    @Test
    void several_threads_may_emit_the_elements_of_a_generator() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> lines = Pipeline.generate(out -> FanOut.unlimited().forEach(List.of(0, 10, 20, 30), first -> {
                for (int line = first; line < first + 10; line++) {
                    out.emit(line);
                }
            }));

            assertThat(lines.buffer(2).toList()).containsExactlyInAnyOrderElementsOf(IntStream.range(0, 40).boxed().toList());
        });
    }

    @Test
    void P4_after_an_early_stop_a_blocked_emit_call_on_an_external_thread_returns_normally() {
        Simulation.inManySchedules(simulation -> {
            var worker = new CompletableFuture<Throwable>();
            Pipeline<String> lines = Pipeline.generate(out -> {
                simulation.runConcurrently(() -> worker.complete(catchThrowable(() -> {
                    for (int line = 0; line < 100; line++) {
                        out.emit("line");
                    }
                })));
                worker.join(); // ignores the interrupt
            });

            assertThat(lines.buffer(2).first()).contains("line");
            assertThat(worker.join()).isNull();
        });
    }
}
