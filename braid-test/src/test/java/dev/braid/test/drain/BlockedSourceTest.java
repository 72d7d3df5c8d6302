package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** After a failure, a draining pipeline aborts a blocked read of its source, and nothing else. */
class BlockedSourceTest {

    private static final int SIZE = 20;
    private static final FanOut DRAINING = FanOut.limit(3).drainingOnFailure();
    private static final FanOut PLAIN = FanOut.limit(3);

    /** Returns a source that counts its elements in {@code taken}, and calls {@code idle} after the last. */
    private static Pipeline<Integer> source(int size, AtomicInteger taken, TaskRunnable<RuntimeException> idle) {
        return Pipeline.from(Stream.generate(() -> {
            if (taken.get() == size) {
                Context.runUnchecked(idle);
                return -1;
            }
            return taken.getAndIncrement();
        }).takeWhile(element -> element >= 0).iterator());
    }

    private static void block() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @VirtualTimeTest(schedules = 10)
    void a_stage_that_is_still_delivering_is_not_cancelled_however_slow_it_is() {
        for (Duration lookup : List.of(ofMillis(10), ofMillis(150), ofSeconds(3))) {
            var batch = new Batch();
            var taken = new AtomicInteger();

            Throwable thrown = catchThrowable(() -> source(SIZE, taken, BlockedSourceTest::block)
                    .buffer(100)
                    .peek(_ -> Context.sleep(lookup))
                    .forEach(DRAINING, batch::failAtOne));

            assertThat(thrown).cause().isSameAs(batch.quotaError);
            assertThat(Stream.concat(batch.started.stream(), FanOut.unstarted(thrown).stream())).as("%s", lookup)
                    .containsExactlyInAnyOrderElementsOf(numbers(SIZE));
        }
    }

    @VirtualTimeTest(schedules = 10)
    void the_read_is_aborted_wherever_the_failing_stage_is_and_the_partial_batch_is_handed_back() {
        Map<String, BiFunction<Pipeline<Integer>, UnaryOperator<Pipeline<Integer>>, Pipeline<Integer>>> shapes = Map.of(
                "directly", (source, work) -> work.apply(source),
                "after a buffer", (source, work) -> work.apply(source.buffer(5)),
                "in branches", (source, work) -> source.balance(2, work),
                "in groups", (source, work) -> source.groupBy(n -> n % 2, 2, (_, group) -> work.apply(group)),
                "in groups, after a buffer", (source, work) -> source.buffer(5).groupBy(n -> n % 2, 2, (_, group) -> work.apply(group)));
        shapes.forEach((name, shape) -> {
            for (boolean isOnCaller : List.of(false, true)) {
                var batch = new Batch();
                var taken = new AtomicInteger();
                Pipeline<Integer> input = source(3, taken, BlockedSourceTest::block).batch(2).flatMapAll(all -> all);
                Pipeline<Integer> results = shape.apply(input, each -> each.parallelUnordered(DRAINING, batch::failAtOne));

                Throwable thrown = catchThrowable(isOnCaller ? () -> results.forEachOnCaller(_ -> {}) : results::count);

                assertThat(batch.finished).as(name).containsExactly(0);
                assertThat(FanOut.unstarted(thrown)).as(name).containsExactly(2);
            }
        });
    }

    @VirtualTimeTest(schedules = 10)
    void a_failure_in_an_inner_pipeline_or_another_input_aborts_the_read() {
        List<BiFunction<Pipeline<Integer>, Batch, Pipeline<Integer>>> shapes = List.of(
                (source, batch) -> source.parallel(PLAIN, n -> n).flatMap(n -> Pipeline.of(n).parallel(DRAINING, batch::failAtOne)),
                (source, batch) -> source.merge(Pipeline.of(1).parallel(DRAINING, batch::failAtOne)));
        for (var shape : shapes) {
            var batch = new Batch();

            Throwable thrown = catchThrowable(shape.apply(source(2, new AtomicInteger(), BlockedSourceTest::block), batch)::count);

            assertThat(thrown).rootCause().isSameAs(batch.quotaError);
        }
    }

    @VirtualTimeTest(schedules = 10)
    void the_read_is_cancelled_only_after_the_tasks_of_every_stage_have_finished() {
        var batch = new Batch();
        List<Duration> cancelledAt = new CopyOnWriteArrayList<>();
        Pipeline<Integer> source = source(2, new AtomicInteger(), () -> {
            try (var _ = Context.current().onCancel(_ -> cancelledAt.add(VirtualTime.elapsed()))) {
                block();
            }
        });

        Throwable thrown = catchThrowable(() -> source.parallel(DRAINING, batch::failAtOne).forEach(PLAIN, batch::work));

        assertThat(thrown).cause().isSameAs(batch.quotaError);
        assertThat(thrown.getSuppressed()).noneMatch(InterruptedException.class::isInstance);
        assertThat(cancelledAt).singleElement().satisfies(time -> assertThat(time).isBetween(ofSeconds(20), ofSeconds(21)));
    }

    @VirtualTimeTest(schedules = 10)
    void the_action_of_a_resource_aborts_a_read_that_ignores_interrupts() {
        for (boolean isOnCaller : List.of(false, true)) {
            var batch = new Batch();
            var socket = new Semaphore(0);
            Pipeline<Integer> results = Pipeline.using(
                            () -> Context.current().onCancel(_ -> socket.release()),
                            _ -> source(3, new AtomicInteger(), socket::acquireUninterruptibly))
                    .batch(2)
                    .flatMapAll(all -> all)
                    .parallel(DRAINING, batch::failAtOne);

            Throwable thrown = catchThrowable(isOnCaller ? () -> results.forEachOnCaller(_ -> {}) : results::count);

            assertThat(FanOut.unstarted(thrown)).containsExactly(2);
        }
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(21));
    }

    @VirtualTimeTest(schedules = 10)
    void a_read_that_ignores_the_abort_is_cancelled_with_its_stage() {
        var batch = new Batch();
        Pipeline<Integer> stubborn = source(2, new AtomicInteger(), () -> {
            var _ = catchThrowable(BlockedSourceTest::block);
            block();
        });

        assertThat(catchThrowable(stubborn.parallel(DRAINING, batch::failAtOne)::count)).cause().isSameAs(batch.quotaError);
    }

    @VirtualTimeTest(schedules = 10)
    void a_source_that_mistakes_the_interrupt_for_its_end_emits_no_partial_total() {
        var batch = new Batch();
        List<Integer> totals = new ArrayList<>();
        Pipeline<Integer> stubborn = source(2, new AtomicInteger(), () -> {
            var _ = catchThrowable(BlockedSourceTest::block);
        });

        Throwable thrown = catchThrowable(() -> stubborn.gather(Gatherers.fold(() -> 0, Integer::sum))
                .merge(Pipeline.of(1).parallel(DRAINING, batch::failAtOne))
                .forEach(totals::add));

        assertThat(thrown).cause().isSameAs(batch.quotaError);
        assertThat(totals).isEmpty();
    }

    @VirtualTimeTest(schedules = 10)
    void without_interrupts_only_braid_s_own_waits_are_aborted() {
        var batch = new Batch();
        List<Throwable> aborts = new ArrayList<>();
        Pipeline<Integer> source = source(2, new AtomicInteger(), () -> aborts.add(catchThrowable(() -> Context.sleep(ofHours(1)))));

        Throwable thrown = catchThrowable(source.parallel(DRAINING, batch::failAtOne).under(PLAIN.withoutInterrupts())::count);

        assertThat(thrown).cause().isSameAs(batch.quotaError);
        assertThat(aborts).singleElement().isInstanceOf(CancelledException.class);
    }
}
