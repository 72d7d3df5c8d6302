package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.channel.Channel;
import dev.braid.channel.ChannelClosedException;
import dev.braid.support.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sinks, which are the terminal operations of a pipeline. */
class SinksTest {

    private static Pipeline<Integer> failingAfter(int count) {
        return Pipeline.generate(emitter -> {
            for (int i = 0; i < count; i++) {
                emitter.emit(i);
            }
            throw new IllegalStateException("disk on fire");
        });
    }

    @Test
    void forEach_calls_its_consumer_sequentially_and_in_order() throws Exception {
        List<Integer> each = new ArrayList<>();
        var inside = new AtomicInteger();

        upTo(100).parallel(FanOut.limit(4), i -> i).forEach(i -> {
            assertThat(inside.incrementAndGet()).isEqualTo(1);
            each.add(i);
            inside.decrementAndGet();
        });

        assertThat(each).isEqualTo(IntStream.range(0, 100).boxed().toList());
    }

    @Test
    void toList_returns_an_unmodifiable_list() throws Exception {
        List<Integer> list = upTo(3).toList();

        assertThat(list).containsExactly(0, 1, 2);
        assertThatThrownBy(() -> list.add(3)).isInstanceOf(UnsupportedOperationException.class);
        List<Integer> none = Pipeline.<Integer>empty().toList();
        assertThatThrownBy(() -> none.add(3)).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void collect_uses_a_collector_with_or_without_a_finisher() throws Exception {
        assertThat(upTo(4).map(i -> "" + i).collect(Collectors.joining("-"))).isEqualTo("0-1-2-3");
        ArrayList<Integer> list = upTo(3).collect(Collectors.toCollection(ArrayList::new));
        assertThat(list).containsExactly(0, 1, 2);
    }

    @Test
    void collect_calls_the_finisher_even_for_an_empty_pipeline() throws Exception {
        assertThat(Pipeline.<Integer>empty().collect(Collectors.summingInt(i -> i))).isZero();
        assertThat(upTo(5).collect(Collectors.partitioningBy(i -> i % 2 == 0, Collectors.counting())))
                .containsEntry(true, 3L)
                .containsEntry(false, 2L);
    }

    @Test
    void a_collector_is_used_by_one_thread() throws Exception {
        List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
        Collector<Integer, List<Integer>, List<Integer>> watched = Collector.of(
                () -> {
                    threads.add(Thread.currentThread());
                    return new ArrayList<>();
                },
                (list, i) -> {
                    threads.add(Thread.currentThread());
                    list.add(i);
                },
                (_, _) -> {
                    throw new AssertionError("the combiner must not be called");
                },
                list -> {
                    threads.add(Thread.currentThread());
                    return list;
                });

        assertThat(upTo(50).parallel(FanOut.limit(4), i -> i).collect(watched)).hasSize(50);
        assertThat(threads).hasSize(52).containsOnly(threads.getFirst());
    }

    @Test
    void reduce_combines_from_left_to_right() throws Exception {
        assertThat(Pipeline.of("a", "b", "c").reduce((a, b) -> "(" + a + b + ")")).contains("((ab)c)");
        assertThat(Pipeline.of("a").reduce((_, _) -> "none")).contains("a");
        assertThat(Pipeline.<String>empty().reduce((_, _) -> "none")).isEmpty();
    }

    @Test
    void fold_combines_from_left_to_right_starting_with_the_initial_value() throws Exception {
        assertThat(upTo(4).fold("x", (before, i) -> "(" + before + i + ")")).isEqualTo("((((x0)1)2)3)");
        assertThat(Pipeline.<Integer>empty().fold("x", (_, _) -> "none")).isEqualTo("x");
    }

    static Stream<Arguments> sizesAndPolicies() {
        return IntStream.of(0, 1, 2, 3, 255, 256, 257, 511, 512, 513, 10_000).boxed().flatMap(size -> Stream.of(
                        FanOut.limit(1), FanOut.limit(4), FanOut.limit(2).withWindow(1), FanOut.unlimited(), FanOut.perCore())
                .map(policy -> Arguments.of(size, policy)));
    }

    @ParameterizedTest
    @MethodSource("sizesAndPolicies")
    void a_parallel_reduction_works_with_a_function_that_is_not_commutative(int size, FanOut policy) throws Exception {
        Optional<String> expected = IntStream.range(0, size).mapToObj(i -> i + ",").reduce(String::concat);

        assertThat(upTo(size).map(i -> i + ",").reduce(policy, String::concat)).isEqualTo(expected);
        assertThat(upTo(size).parallel(FanOut.limit(4), i -> i + ",").reduce(policy, String::concat)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 255, 256, 257, 1_000})
    void a_parallel_reduction_is_correct_under_many_thread_schedules(int size) {
        Simulation.inManySchedules(_ -> {
            Optional<String> expected = IntStream.range(0, size).mapToObj(i -> i + ",").reduce(String::concat);

            assertThat(upTo(size).map(i -> i + ",").reduce(FanOut.limit(3), String::concat)).isEqualTo(expected);
        });
    }

    @Test
    void a_parallel_reduction_throws_the_failure_of_its_function_or_source() {
        assertThatThrownBy(() -> upTo(10_000).reduce(FanOut.limit(4), (a, b) -> {
            if (a == 7_000 || b == 7_000) { // task sizes depend on timing, so this element may come first in its task
                throw new IOException("disk on fire");
            }
            return Math.max(a, b);
        })).isInstanceOf(FanOutException.class).cause().hasMessage("disk on fire");
        assertThatThrownBy(() -> failingAfter(1_000).reduce(FanOut.limit(4), Math::max))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("disk on fire");
    }

    @Test
    void a_limit_per_key_does_not_apply_to_a_parallel_reduction() throws Exception {
        FanOut policy = FanOut.limit(4).toleratingAll().withLimitPer((Integer i) -> i, 1);

        assertThat(upTo(1_000).reduce(policy, Integer::sum)).contains(499_500);
        assertThat(upTo(2).reduce(policy, (_, _) -> {
            throw new IOException("disk on fire");
        })).as("the elements of a tolerated failure must be omitted").isEmpty();
    }

    @Test
    void P8_a_parallel_reduction_respects_the_concurrency_limit() {
        Simulation.inManySchedules(_ -> {
            var running = new AtomicInteger();
            var max = new AtomicInteger();

            upTo(3_000).reduce(FanOut.limit(3), (a, b) -> {
                max.accumulateAndGet(running.incrementAndGet(), Math::max);
                Thread.yield();
                running.decrementAndGet();
                return Math.max(a, b);
            });

            assertThat(max).hasValueLessThanOrEqualTo(3);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 256, 1_000})
    void a_parallel_reduction_with_a_slow_function_reaches_the_concurrency_limit(int size) {
        Simulation.inManySchedules(simulation -> {
            var running = new AtomicInteger();
            var max = new AtomicInteger();

            Optional<Integer> sum = upTo(size).reduce(FanOut.limit(4), (a, b) -> {
                max.accumulateAndGet(running.incrementAndGet(), Math::max);
                Simulation.sleep(1);
                running.decrementAndGet();
                return a + b;
            });

            assertThat(sum).contains(size * (size - 1) / 2);
            assertThat(max).hasValue(4);
            assertThat(simulation.seconds()).isLessThanOrEqualTo(size / 4 + 3); // the final steps depend on one another
        });
    }

    /** Concatenates two strings slowly enough that each task of a reduction combines only two elements. */
    private static String slowly(String a, String b) throws InterruptedException {
        Simulation.sleep(1);
        return a + b;
    }

    @Test
    void a_parallel_reduction_omits_the_elements_of_a_task_whose_failure_is_tolerated() {
        Simulation.inManySchedules(_ -> {
            Optional<String> without45 = upTo(10).map(String::valueOf).reduce(FanOut.limit(3).tolerating(1), (a, b) -> {
                if (a.equals("4") && b.equals("5")) {
                    throw new IOException("disk on fire");
                }
                return slowly(a, b);
            });

            assertThat(without45).contains("01236789");
            assertThat(upTo(10).reduce(FanOut.limit(3).toleratingAll(), (_, _) -> {
                throw new IOException("disk on fire");
            })).isEmpty();
        });
    }

    @Test
    void a_parallel_reduction_never_tolerates_a_failure_to_combine_partial_results() {
        Simulation.inManySchedules(_ -> assertThatThrownBy(() -> upTo(10).map(String::valueOf).reduce(FanOut.limit(3).toleratingAll(), (a, b) -> {
                    if (b.length() > 1) {
                        throw new IOException("disk on fire");
                    }
                    return slowly(a, b);
                }))
                .isInstanceOf(FanOutException.class)
                .cause()
                .hasMessage("disk on fire"));
    }

    @Test
    void count_returns_the_number_of_elements() throws Exception {
        assertThat(upTo(1_000).count()).isEqualTo(1_000);
        assertThat(Pipeline.empty().count()).isZero();
    }

    @Test
    void first_any_and_all_work_on_empty_and_nonempty_pipelines() throws Exception {
        assertThat(upTo(3).first()).contains(0);
        assertThat(Pipeline.empty().first()).isEmpty();
        assertThat(upTo(3).any(i -> i == 2)).isTrue();
        assertThat(upTo(3).any(i -> i == 3)).isFalse();
        assertThat(Pipeline.empty().any(_ -> true)).isFalse();
        assertThat(upTo(3).all(i -> i < 3)).isTrue();
        assertThat(upTo(3).all(i -> i < 2)).isFalse();
        assertThat(Pipeline.empty().all(_ -> false)).isTrue();
    }

    @Test
    void first_any_and_all_throw_if_the_source_fails_before_the_result_is_known() {
        assertThatThrownBy(() -> failingAfter(3).any(_ -> false)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> failingAfter(3).all(_ -> true)).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> failingAfter(0).first()).isInstanceOf(IllegalStateException.class);
    }

    // Channels

    @Test
    void into_sends_all_elements_and_closes_the_channel() throws Exception {
        Channel<Integer> channel = Channel.buffered(10);

        upTo(3).into(channel);

        assertThat(channel.isClosed()).isTrue();
        List<Integer> received = new ArrayList<>();
        channel.receiveEach(received::add);
        assertThat(received).containsExactly(0, 1, 2);
    }

    @Test
    void into_closes_the_channel_with_the_failure_as_cause() throws Exception {
        Channel<Integer> channel = Channel.buffered(10);

        Throwable thrown = catchThrowable(() -> failingAfter(2).into(channel));

        assertThat(thrown).isInstanceOf(IllegalStateException.class);
        assertThat(channel.receive()).isZero();
        assertThat(channel.receive()).isEqualTo(1);
        assertThatThrownBy(channel::receive).isInstanceOf(ChannelClosedException.class).hasCause(thrown);
    }

    @Test
    void into_closes_the_channel_when_the_caller_is_interrupted() {
        Simulation.inManySchedules(simulation -> {
            Channel<Integer> channel = Channel.rendezvous();
            Thread caller = Thread.currentThread();
            simulation.runConcurrently(() -> {
                channel.receive();
                Simulation.sleep(5);
                caller.interrupt();
            });

            Throwable thrown = catchThrowable(() -> upTo(3).into(channel));

            assertThat(thrown).isInstanceOf(InterruptedException.class);
            assertThat(channel.isClosed()).isTrue();
            assertThatThrownBy(channel::receive).isInstanceOf(ChannelClosedException.class).hasCauseInstanceOf(Throwable.class);
        });
    }

    @Test
    void into_closes_the_channel_even_if_nothing_runs() throws Exception {
        Channel<Integer> channel = Channel.buffered(1);
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> parent.run(() -> upTo(3).into(channel)))).isNotNull();

        assertThat(channel.isClosed()).as("the channel must be closed, or a receiver would wait forever").isTrue();
    }

    @Test
    void into_throws_and_stops_the_upstream_stages_if_the_channel_is_closed() {
        Simulation.inManySchedules(simulation -> {
            Channel<Integer> channel = Channel.rendezvous();
            var probe = PipelineProbe.withoutAction();
            simulation.runConcurrently(() -> {
                channel.receive();
                channel.close();
            });

            Throwable thrown = catchThrowable(() -> probe.pipeline(Boundary.PARALLEL, 1_000).into(channel));

            assertThat(thrown).isInstanceOf(ChannelClosedException.class);
            probe.assertEnded();
        });
    }

    @Test
    void into_closes_only_its_own_sender_and_leaves_the_channel_open_for_other_senders() throws Exception {
        Channel<Integer> channel = Channel.buffered(10);
        var first = channel.sender();
        var second = channel.sender();

        upTo(2).into(first);

        assertThat(first.isClosed()).isTrue();
        assertThat(channel.isClosed()).isFalse();
        second.close();
        assertThat(channel.isClosed()).isTrue();
    }

    @Test
    void two_pipelines_can_be_connected_by_a_channel() throws Exception {
        Channel<Integer> channel = Channel.buffered(4);

        int sum = FanOut.unlimited().scope(scope -> {
            scope.forkRun(() -> upTo(1_000).into(channel));
            return Pipeline.from(channel).fold(0, Integer::sum);
        });

        assertThat(sum).isEqualTo(499_500);
    }

    // Output streams

    /** Records the calls it receives. */
    private static final class RecordingOutput extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final AtomicInteger flushes = new AtomicInteger();
        private final AtomicBoolean closed = new AtomicBoolean();

        @Override
        public void write(int b) {
            bytes.write(b);
        }

        @Override
        public void flush() {
            flushes.incrementAndGet();
        }

        @Override
        public void close() {
            closed.set(true);
        }
    }

    @Test
    void writeTo_writes_lines_in_utf_8_and_flushes_but_does_not_close() throws Exception {
        var out = new RecordingOutput();

        Pipeline.of("grün", "", "rot").writeTo(out);

        assertThat(out.bytes.toString(UTF_8)).isEqualTo("grün\n\nrot\n");
        assertThat(out.flushes).hasPositiveValue();
        assertThat(out.closed).isFalse();
    }

    @Test
    void writeTo_writes_the_bytes_returned_by_the_encoder() throws Exception {
        var out = new RecordingOutput();

        upTo(4).writeTo(out, i -> new byte[] {i.byteValue(), (byte) -i.intValue()});

        assertThat(out.bytes.toByteArray()).containsExactly(0, 0, 1, -1, 2, -2, 3, -3);
    }

    @Test
    void writeTo_flushes_before_it_waits_for_elements() {
        Simulation.inManySchedules(simulation -> {
            var out = new RecordingOutput();
            simulation.noteAt(1, () -> out.bytes.toString(UTF_8).length() + " bytes, flushed: " + (out.flushes.get() > 0));

            Pipeline.<String>generate(emitter -> {
                emitter.emit("one");
                Simulation.sleep(5);
                emitter.emit("two");
            }).writeTo(out);

            assertThat(simulation.notes()).containsExactly("4 bytes, flushed: true at 1");
        });
    }

    @Test
    void elements_before_a_failure_are_written_and_flushed() {
        var out = new RecordingOutput();

        assertThatThrownBy(() -> failingAfter(3).writeTo(out)).isInstanceOf(IllegalStateException.class);

        assertThat(out.bytes.toString(UTF_8)).isEqualTo("0\n1\n2\n");
        assertThat(out.flushes).hasPositiveValue();
        assertThat(out.closed).isFalse();
    }

    @Test
    void a_stream_that_cannot_be_written_fails_the_pipeline() {
        var failure = new IOException("disk full");
        var out = new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> upTo(3).writeTo(out)).isInstanceOf(FanOutException.class).hasCause(failure);
    }

    @Test
    void a_stream_that_cannot_be_flushed_fails_the_pipeline() {
        var failure = new IOException("disk full");
        var out = new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                throw failure;
            }
        };

        assertThatThrownBy(() -> upTo(3).writeTo(out)).isInstanceOf(FanOutException.class).hasCause(failure);
    }

    @Test
    void P12_writes_by_stage_functions_are_visible_after_the_call() throws Exception {
        int[] plain = new int[1_000];

        upTo(1_000).parallel(FanOut.limit(4), i -> plain[i] = i).buffer(10).count();

        assertThat(plain).isEqualTo(IntStream.range(0, 1_000).toArray());
    }

    @Test
    void a_failure_to_flush_is_not_treated_as_a_failed_element() {
        Simulation.inFewSchedules(_ -> {
            var full = new IOException("No space left on device");
            var out = new ByteArrayOutputStream() {
                @Override
                public void flush() throws IOException {
                    throw full;
                }
            };
            List<Throwable> dropped = new ArrayList<>();
            Pipeline<String> lines = Pipeline.of("a.csv", "b.csv").flatMap(file -> Pipeline.of(file).parallel(FanOut.limit(2), line -> {
                Simulation.sleep(1);
                return line;
            }));

            assertThatThrownBy(() -> lines.dropFailed(dropped::add).writeTo(out)).cause().isSameAs(full);
            assertThat(dropped).isEmpty();
        });
    }

    @Test
    void P2_a_failed_flush_does_not_mask_an_earlier_failure() {
        var failing = new OutputStream() {

            private final IOException broken = new IOException("broken pipe");

            @Override
            public void write(int b) throws IOException {
                throw broken;
            }

            @Override
            public void flush() throws IOException {
                throw broken;
            }
        };
        assertThatThrownBy(() -> Pipeline.of(1).writeTo(failing)).hasRootCauseMessage("broken pipe");

        var odd = new OutputStream() {

            @Override
            public void write(int b) {}

            @Override
            public void flush() {
                throw new IllegalStateException("cannot flush");
            }
        };
        assertThatThrownBy(() -> Pipeline.of(1)
                        .writeTo(odd, _ -> {
                            throw new IllegalArgumentException("cannot encode");
                        }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("cannot encode")
                .satisfies(thrown -> assertThat(Arrays.asList(thrown.getSuppressed()))
                        .anyMatch(suppressed -> "cannot flush".equals(suppressed.getMessage())));
    }
}
