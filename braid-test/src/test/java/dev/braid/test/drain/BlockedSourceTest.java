package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** After a failure, a draining stage cancels an input that is blocked, but not one that is still delivering. */
class BlockedSourceTest {

    private static final int SIZE = 20;
    private static final FanOut DRAINING = FanOut.limit(3).drainingOnFailure();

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
    void a_stage_that_is_still_delivering_is_not_cancelled() {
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
    void a_longer_grace_period_protects_a_slower_stage() {
        var batch = new Batch();

        Throwable thrown = catchThrowable(() -> source(5, new AtomicInteger(), BlockedSourceTest::block)
                .buffer(100)
                .peek(element -> Context.sleep(ofSeconds(element < 2 ? 0 : 60)))
                .forEach(DRAINING.withGrace(ofSeconds(61)), batch::failAtOne));

        assertThat(FanOut.unstarted(thrown)).containsExactly(2, 3, 4);
    }

    @VirtualTimeTest(schedules = 10)
    void a_blocked_source_is_cancelled_promptly_and_the_partial_batch_is_handed_back() {
        List<UnaryOperator<Pipeline<Integer>>> shapes = List.of(source -> source, source -> source.buffer(5).map(n -> n).buffer(5));
        for (UnaryOperator<Pipeline<Integer>> shape : shapes) {
            for (boolean isTimed : List.of(false, true)) {
                var batch = new Batch();
                var start = VirtualTime.elapsed();
                Pipeline<Integer> input = shape.apply(source(3, new AtomicInteger(), BlockedSourceTest::block));

                Throwable thrown = catchThrowable(() -> (isTimed ? input.batch(2, ofHours(1)) : input.batch(2))
                        .forEach(DRAINING, rows -> batch.failAtOne(rows.getLast())));

                assertThat(thrown).cause().isSameAs(batch.quotaError);
                assertThat(FanOut.unstarted(thrown)).containsExactly(List.of(2));
                assertThat(VirtualTime.elapsed().minus(start)).isLessThan(ofSeconds(2));
            }
        }
    }

    @VirtualTimeTest(schedules = 10)
    void a_stage_that_blocks_is_cancelled_after_the_grace_period() {
        var batch = new Batch();

        Throwable thrown = catchThrowable(() -> Pipeline.from(numbers(9).iterator())
                .peek(element -> {
                    if (element == 2) {
                        block();
                    }
                })
                .forEach(DRAINING, batch::failAtOne));

        assertThat(thrown).cause().isSameAs(batch.quotaError);
        assertThat(VirtualTime.elapsed()).isBetween(ofSeconds(15), ofSeconds(16));
    }
}
