package dev.braid.spec;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.support.Polling;
import java.io.IOException;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Iterators and streams are read on demand, by one thread at a time. A call does not return while a read is in progress, even if the source
 * throws or blocks.
 */
class SourceSpecTest {

    static Stream<Combination> iteratorsAndStreams() {
        return Combination.all().filter(combination -> !combination.input().isSized());
    }

    static Stream<Combination> streams() {
        return Combination.all().filter(combination -> combination.input() == Input.STREAM);
    }

    @ParameterizedTest
    @MethodSource("iteratorsAndStreams")
    void P8_a_source_is_read_on_demand_by_one_thread_at_a_time(Combination combination)
            throws Exception {
        var pulled = new AtomicInteger();
        var ended = new AtomicInteger();
        var maxUnfinished = new AtomicInteger();
        var reading = new AtomicInteger();
        var maxReading = new AtomicInteger();
        var tasks = new WatchedSource(2_000, i -> {
            maxReading.accumulateAndGet(reading.incrementAndGet(), Math::max);
            maxUnfinished.accumulateAndGet(pulled.incrementAndGet() - ended.get(), Math::max);
            Thread.yield();
            reading.decrementAndGet();
        });

        run(combination, tasks, task -> {
            ended.incrementAndGet();
            return task;
        });

        assertThat(maxReading).hasValue(1);
        assertThat(maxUnfinished).hasValueLessThanOrEqualTo(combination.limit());
        if (combination.form().runsAll()) {
            assertThat(ended).hasValue(2_000);
        }
    }

    @Test
    void P8_firstSuccess_stops_reading_an_infinite_source_once_it_has_a_result() throws Exception {
        int found = FanOut.limit(4).firstSuccess(IntStream.iterate(0, i -> i + 1).boxed(), task -> {
            if (task < 1_000) {
                throw new IOException("not yet");
            }
            return task;
        });

        assertThat(found).isBetween(1_000, 1_004);
    }

    @Test
    void P8_collect_buffers_a_bounded_number_of_elements_of_a_long_stream() throws Exception {
        long n = 1_000_000;
        var live = new AtomicInteger();
        var maxUndelivered = new AtomicInteger();

        long sum = FanOut.limit(4).collect(
                LongStream.range(0, n).mapToObj(i -> {
                    maxUndelivered.accumulateAndGet(live.incrementAndGet(), Math::max);
                    return i;
                }),
                task -> task,
                Collectors.summingLong(result -> {
                    live.decrementAndGet();
                    return result;
                }));

        assertThat(sum).isEqualTo(n * (n - 1) / 2);
        assertThat(maxUndelivered).as("the peak number of elements read but not yet delivered").hasValueLessThanOrEqualTo(8 + 1);
    }

    @ParameterizedTest
    @MethodSource("iteratorsAndStreams")
    void P1_P2_a_source_that_throws_fails_the_call_and_cancels_the_running_tasks(Combination combination) {
        var running = new AtomicInteger();
        int given = combination.concurrency(20) - 1;
        var failure = new IllegalStateException("connection closed");
        var tasks = new WatchedSource(1_000, i -> {
            if (i == given) {
                throw failure;
            }
        });

        Throwable thrown = catchThrowable(() -> run(combination, tasks, task -> {
            running.incrementAndGet();
            try {
                untilCancelled();
                return task;
            } finally {
                TaskBodies.linger();
                running.decrementAndGet();
            }
        }));

        assertThat(thrown).isSameAs(failure);
        assertThat(running).hasValue(0);
    }

    @Test
    void P2_outcomes_rethrows_an_exception_from_its_source() {
        var failure = new IllegalStateException("page 3 is gone");
        Iterator<Integer> source = IntStream.range(0, 100)
                .mapToObj(i -> {
                    if (i == 30) {
                        throw failure;
                    }
                    return i;
                })
                .iterator();

        assertThat(catchThrowable(() -> FanOut.limit(4).outcomes(source, task -> task)))
                .isSameAs(failure);
    }

    @ParameterizedTest
    @MethodSource("iteratorsAndStreams")
    void P1_P4_a_source_that_blocks_is_interrupted_and_joined(Combination combination) {
        var reading = new AtomicBoolean();
        CancellableContext parent = Context.current().withCancel();
        int given = combination.concurrency(20) - 1;
        var tasks = new WatchedSource(1_000, i -> {
            if (i == given) {
                reading.set(true);
                parent.cancel();
                try {
                    untilCancelled();
                } catch (InterruptedException e) {
                    TaskBodies.linger();
                    throw new IllegalStateException("no more", e);
                } finally {
                    reading.set(false);
                }
            }
        });

        Throwable thrown = catchThrowable(() -> parent.run(() -> run(combination, tasks, task -> {
            untilCancelled();
            return task;
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(reading).isFalse();
    }

    @Test
    void P4_a_task_failure_interrupts_and_joins_a_source_that_is_blocked_on_a_queue() {
        var queue = new LinkedBlockingQueue<>(List.of(1, 2));
        var inSource = new AtomicInteger();
        Iterator<Integer> source = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return true;
            }

            @Override
            public Integer next() {
                inSource.incrementAndGet();
                try {
                    return queue.take();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                } finally {
                    inSource.decrementAndGet();
                }
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(4).forEach(source, task -> {
            if (task == 2) {
                while (inSource.get() == 0) {
                    Polling.pause(); // waits until another thread is blocked in the source
                }
                throw new IOException("disk on fire");
            }
        }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(inSource).hasValue(0);
    }

    @ParameterizedTest
    @MethodSource("streams")
    void a_stream_is_closed_exactly_once_regardless_of_how_the_call_ends(Combination combination) {
        var success = new WatchedSource(10, i -> {});
        var failure = new WatchedSource(10, i -> {});
        var cancelled = new WatchedSource(10, i -> {});
        var interrupted = new WatchedSource(10, i -> {});
        CancellableContext parent = Context.current().withCancel();
        parent.cancel();

        assertThat(catchThrowable(() -> run(combination, success, task -> task))).isNull();
        Throwable failed = catchThrowable(() -> run(combination, failure, task -> {
            throw new IOException("disk on fire");
        }));
        Throwable late = catchThrowable(() -> parent.run(() -> run(combination, cancelled, task -> task)));
        Thread.currentThread().interrupt();
        Throwable interrupt = catchThrowable(() -> run(combination, interrupted, task -> task));
        Thread.interrupted();

        assertThat(failed == null).isEqualTo(combination.form() == Form.OUTCOMES);
        assertThat(late).isInstanceOf(CancelledException.class);
        assertThat(combination.unwrapped(interrupt)).isInstanceOf(InterruptedException.class);
        assertThat(List.of(success, failure, cancelled, interrupted))
                .allSatisfy(tasks -> assertThat(tasks.closed).hasValue(1));
    }

    private static List<Integer> run(
            Combination combination, WatchedSource tasks, TaskFunction<Integer, Integer, Exception> function)
            throws Exception {
        return combination.form().run(combination.policy(), combination.input(), tasks, function);
    }

    /** A sequence of integers that starts at 0. Each element is passed to {@code before} when the element is pulled. */
    private static final class WatchedSource extends AbstractList<Integer> {

        private final int size;
        private final IntConsumer before;
        private final AtomicInteger closed = new AtomicInteger();

        WatchedSource(int size, IntConsumer before) {
            this.size = size;
            this.before = before;
        }

        @Override
        public Integer get(int index) {
            throw new AssertionError("the source must be iterated, not accessed by index");
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<Integer> iterator() {
            return stream().iterator();
        }

        @Override
        public Stream<Integer> stream() {
            return IntStream.range(0, size).peek(before).boxed().onClose(closed::incrementAndGet);
        }
    }
}
