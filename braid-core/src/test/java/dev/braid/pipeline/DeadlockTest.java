package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Branches that are joined again can deadlock on their bounded buffers. The run then fails and reports which buffer is full. */
@Tag("slow")
class DeadlockTest {

    private static final long LATE = 50_000;

    /** Drops the first {@link #LATE} elements, so this branch lags behind a branch that keeps every element. */
    private static Pipeline<Long> lagging(Pipeline<Long> branch) {
        return branch.filter(x -> x >= LATE);
    }

    private static Pipeline<Long> zipped(Function<Pipeline<Long>, Pipeline<Long>> all, Function<Pipeline<Long>, Pipeline<Long>> some) {
        return Pipeline.range(0, 2 * LATE)
                .broadcast(2, branches -> all.apply(branches.get(0)).zip(some.apply(branches.get(1)), Long::sum));
    }

    static Stream<Arguments> stuck() {
        return Stream.of(
                Arguments.of(
                        "fused",
                        zipped(branch -> branch, DeadlockTest::lagging),
                        "broadcast → zip (branch 0) is full with 256 elements"),
                Arguments.of(
                        "behind a buffer that is too small",
                        zipped(branch -> branch.buffer(1000), DeadlockTest::lagging),
                        "broadcast → buffer 1000 (branch 0) is full with 1256 elements"),
                Arguments.of(
                        "behind parallel stages",
                        zipped(
                                branch -> branch.parallel(FanOut.limit(4), x -> x),
                                branch -> lagging(branch.parallelUnordered(FanOut.limit(4), x -> x))),
                        "broadcast → parallel limit 4 (branch 0) is full with 256 elements"),
                Arguments.of(
                        "pulled by a parallel stage",
                        zipped(branch -> branch, DeadlockTest::lagging).parallel(FanOut.limit(2), x -> x),
                        "broadcast → zip (branch 0) is full with 256 elements"),
                Arguments.of(
                        "interleaved",
                        Pipeline.range(0, 2 * LATE)
                                .partition(x -> x < LATE, (early, late) -> early.interleave(late)),
                        "partition → interleave (branch 0) is full with 256 elements"),
                Arguments.of(
                        "balanced in a branch",
                        zipped(branch -> branch.balance(3, one -> one), DeadlockTest::lagging),
                        "broadcast → balance 3 (branch 0) is full with 256 elements"),
                Arguments.of(
                        "groupByEvicting at its bound",
                        zipped(
                                branch -> branch.groupByEvicting(x -> x, 1, (_, all) -> all.flatMapAll(x -> Collections.nCopies(500, x))),
                                DeadlockTest::lagging),
                        "broadcast → groupByEvicting (branch 0) is full with 256 elements"),
                Arguments.of(
                        "one after the other",
                        Pipeline.range(0, LATE).broadcast(2, branches -> branches.get(0).concat(branches.get(1))),
                        "broadcast → concat (branch 1) is full with 256 elements"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("stuck")
    void P4_a_deadlocked_graph_fails_and_reports_which_buffer_is_full(String how, Pipeline<Long> pipeline, String edge) {
        assertThatThrownBy(pipeline::count)
                .as(how)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("the pipeline is stuck: ")
                .hasMessageContaining(edge)
                .hasMessageContaining("add a buffer(n) to that branch");
    }

    @Test
    void no_element_is_skipped_before_a_deadlock_is_reported() {
        List<Long> given = new ArrayList<>();

        assertThatThrownBy(() -> Pipeline.range(0, 300)
                        .broadcast(2, branches -> branches.get(0).concat(branches.get(1)))
                        .forEach(given::add))
                .isInstanceOf(IllegalStateException.class);

        assertThat(given).isEqualTo(LongStream.range(0, given.size()).boxed().toList());
    }

    /** Runs one task at a time with a slow observer, so that no stage is active in the gap between two tasks. */
    private static Pipeline<Long> oneTaskAtATime() {
        var slow = new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                LockSupport.parkNanos(1_000_000);
            }
        };
        return Pipeline.range(0, 300).broadcast(2, branches -> branches.get(0)
                .parallelPer(_ -> "one customer", FanOut.limit(4).withObserver(slow), x -> x)
                .zip(branches.get(1), Long::sum));
    }

    static Stream<Arguments> notStuck() {
        return Stream.of(
                Arguments.of("with the recommended buffer", zipped(branch -> branch.buffer((int) LATE), DeadlockTest::lagging), LATE),
                Arguments.of("merged", Pipeline.range(0, LATE).<Long>broadcast(b -> b, b -> b.filter(x -> false)), LATE),
                Arguments.of("a branch that ends early", zipped(branch -> branch, branch -> branch.take(10)), 10L),
                Arguments.of("tasks of one key, with a slow observer", oneTaskAtATime(), 300L),
                Arguments.of("a branch that starts slowly", slowToStart(), 2 * LATE));
    }

    /**
     * Returns a pipeline in which the second branch's first task blocks until the first branch's buffer is full. This is not a deadlock,
     * because the task is not waiting for an element or for buffer space.
     */
    private static Pipeline<Long> slowToStart() {
        var full = new CountDownLatch(1);
        return Pipeline.range(0, 2 * LATE)
                .peek(x -> {
                    if (x == 257) { // the first branch's buffer now holds elements 1 to 256
                        full.countDown();
                    }
                })
                .broadcast(2, branches -> branches.get(0)
                        .zip(
                                branches.get(1).parallel(FanOut.limit(1), x -> {
                                    if (x == 0) {
                                        full.await();
                                    }
                                    return x;
                                }),
                                Long::sum));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("notStuck")
    void a_graph_that_makes_progress_is_never_reported_as_deadlocked(
            String how, Pipeline<Long> pipeline, long count) throws InterruptedException {
        for (int i = 0; i < 5; i++) {
            assertThat(pipeline.count()).as(how).isEqualTo(count);
        }
    }

    @Test
    void an_unused_branch_is_rejected_before_anything_runs() {
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(2, List::getFirst))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Pipeline.broadcast: the returned pipeline does not use branch 1, ");
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(1, branches -> branches.get(0).merge(branches.get(0))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("uses branch 0 more than once; use it once");
    }

    @Test
    void an_unused_group_is_rejected() {
        assertThatThrownBy(() -> Pipeline.of(1).groupBy(x -> x, 1, (_, _) -> Pipeline.of(2)).count())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("Pipeline.groupBy: the returned pipeline does not use its group, ");
    }

    @Test
    void P4_a_small_buffer_accepts_extra_elements_if_the_branches_would_otherwise_deadlock() throws Exception {
        Pipeline<Long> joined = Pipeline.range(0, 1_000)
                .broadcast(2, branches -> branches.get(0).buffer(64).zip(branches.get(1).drop(100), (one, other) -> other - one));

        assertThat(joined.count()).isEqualTo(900);
    }
}
