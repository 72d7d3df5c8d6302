package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests using a JDK {@link Gatherer} as a pipeline stage. */
class GatherStageTest {

    private static List<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed().toList();
    }

    static Stream<Arguments> gatherers() {
        return Stream.of(
                Arguments.of("windowSliding", Gatherers.<Integer>windowSliding(3)),
                Arguments.of("windowFixed", Gatherers.<Integer>windowFixed(3)),
                Arguments.of("fold", Gatherers.<Integer, Integer>fold(() -> 0, Integer::sum)),
                Arguments.of("scan", Gatherers.<Integer, Integer>scan(() -> 0, Integer::sum)),
                Arguments.of("mapConcurrent", Gatherers.<Integer, Integer>mapConcurrent(2, i -> i + 1)),
                Arguments.of("two", Gatherers.<Integer>windowFixed(2).andThen(Gatherers.windowSliding(2))),
                Arguments.of("one that ends early", Gatherer.<Integer, Integer>of((_, i, to) -> to.push(i) && i < 2)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("gatherers")
    void a_gatherer_produces_the_same_output_in_a_pipeline_as_in_a_stream(String name, Gatherer<Integer, ?, ?> gatherer) throws Exception {
        for (int size = 0; size < 6; size++) {
            assertThat(Pipeline.from(upTo(size)).gather(gatherer).toList())
                    .as("%s of %d", name, size)
                    .isEqualTo(upTo(size).stream().gather(gatherer).toList());
        }
    }

    /** Emits each element twice, and finally emits the element count. Element 3 is emitted only once, and then the gatherer throws. */
    private static Gatherer<Integer, ?, Integer> twice(List<String> finished) {
        return Gatherer.<Integer, AtomicInteger, Integer>ofSequential(
                AtomicInteger::new,
                (count, i, to) -> {
                    count.incrementAndGet();
                    to.push(i);
                    if (i == 3) {
                        throw new IllegalStateException("disk on fire");
                    }
                    return to.push(i);
                },
                (count, to) -> finished.add(to.push(count.get()) ? "emitted" : "rejected"));
    }

    @Test
    void a_gatherer_failure_is_thrown_after_the_earlier_output_is_delivered() {
        List<Integer> received = new ArrayList<>();
        List<String> finished = new ArrayList<>();

        assertThatThrownBy(() -> Pipeline.from(upTo(6)).gather(twice(finished)).forEach(received::add)).hasMessage("disk on fire");

        assertThat(received).containsExactly(0, 0, 1, 1, 2, 2, 3);
        assertThat(finished).containsExactly("rejected");
    }

    @Test
    void failed_elements_bypass_a_gatherer_and_exceptions_from_the_gatherer_become_failed_elements() throws Exception {
        assertThat(Pipeline.from(upTo(6))
                        .map(i -> 10 / (i - 1))
                        .map(i -> Math.abs(i))
                        .gather(twice(new ArrayList<>()))
                        .recover(_ -> -1)
                        .toList())
                .containsExactly(10, 10, -1, 10, 10, 5, 5, 3, -1, 2, 2, 5);
    }

    @Test
    void the_finisher_of_a_gatherer_runs_after_an_early_stop() throws Exception {
        List<String> finished = new ArrayList<>();

        assertThat(Pipeline.from(upTo(6)).gather(twice(finished)).take(3).toList()).containsExactly(0, 0, 1);

        assertThat(finished).containsExactly("rejected");
    }

    @Test
    void P1_the_tasks_of_a_gatherer_finish_before_the_pipeline_throws() {
        var started = new CountDownLatch(1);
        var running = new AtomicInteger();

        Throwable thrown = catchThrowable(() -> Pipeline.of(0, 1)
                .peek(i -> {
                    if (i == 1) {
                        started.await();
                        throw new IllegalStateException("disk on fire");
                    }
                })
                .gather(Gatherers.mapConcurrent(2, _ -> {
                    running.incrementAndGet();
                    started.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        running.decrementAndGet();
                    }
                    return 1;
                }))
                .count());

        assertThat(thrown).hasMessage("disk on fire");
        assertThat(running).hasValue(0);
    }

    @Test
    void a_gatherer_must_not_emit_null() {
        assertThatThrownBy(() -> Pipeline.of(1).gather(Gatherer.<Integer, Integer>of((_, _, to) -> to.push(null))).count())
                .isInstanceOf(NullPointerException.class)
                .hasMessageStartingWith("gather: the gatherer emitted null");
    }
}
