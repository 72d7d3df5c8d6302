package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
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

    /** Pushes the numbers from its input upward until it is rejected. */
    private static Gatherer<Integer, ?, Integer> counting(AtomicInteger pushes) {
        return Gatherer.ofSequential(Gatherer.Integrator.ofGreedy((_, first, to) -> {
            while (to.push(first + pushes.getAndIncrement())) {
                assertThat(pushes).hasValueLessThan(10_000);
            }
            return false;
        }));
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> readers() {
        return Stream.of(
                named("directly", in -> in),
                named("filter", in -> in.filter(_ -> true)),
                named("batch", in -> in.batch(2).flatMapAll(batch -> batch)),
                named("buffer", in -> in.buffer(2)),
                named("parallel", in -> in.parallel(FanOut.limit(2), i -> i)),
                named("zip", in -> in.zip(Pipeline.range(0, 9), (i, _) -> i)),
                named("flatMap", in -> Pipeline.of(1).flatMap(_ -> in)),
                named("another gatherer", in -> in.gather(Gatherers.scan(() -> 0, (_, i) -> i))),
                named("balance", in -> in.balance(1, branch -> branch)),
                named("groupBy", in -> in.groupBy(_ -> 0, 1, (_, group) -> group)));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_gatherer_is_rejected_once_its_reader_has_stopped(UnaryOperator<Pipeline<Integer>> reader) {
        inFewSchedules(_ -> {
            Supplier<Pipeline<Integer>> endless = () -> reader.apply(Pipeline.of(1).gather(counting(new AtomicInteger())));

            assertThat(endless.get().take(3).toList()).containsExactly(1, 2, 3);
            assertThat(endless.get().first()).contains(1);
            try (Stream<Integer> stream = endless.get().stream()) {
                assertThat(stream.limit(2).toList()).containsExactly(1, 2);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_gatherer_is_rejected_once_the_deadline_has_passed(UnaryOperator<Pipeline<Integer>> reader) {
        inFewSchedules(simulation -> {
            Gatherer<Integer, ?, Integer> ticking = Gatherer.ofSequential(Gatherer.Integrator.ofGreedy((_, i, to) -> {
                while (to.push(i) && simulation.seconds() < 99) {
                    simulation.sleepUninterruptibly(2);
                }
                return false;
            }));

            assertThatThrownBy(reader.apply(Pipeline.of(1).gather(ticking)).under(FanOut.unlimited().withTimeout(ofSeconds(3)))::count)
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(simulation.seconds()).isEqualTo(4);
        });
    }

    @Test
    void a_gatherer_pushes_no_more_elements_than_in_a_stream_and_stays_on_the_thread_of_forEachOnCaller() throws Exception {
        var pushes = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();

        Pipeline.of(1).gather(counting(pushes)).peek(_ -> threads.add(Thread.currentThread())).take(3).forEachOnCaller(_ -> {});

        assertThat(pushes).hasValue(3);
        assertThat(threads).containsOnly(Thread.currentThread());
    }

    @Test
    void a_gatherer_that_is_pulled_reads_nothing_ahead() {
        inManySchedules(_ -> {
            Iterator<Integer> queue = upTo(9).iterator();
            Gatherer<Integer, ?, Integer> passing = Gatherer.of((_, i, to) -> to.push(i));

            assertThat(Pipeline.from(queue).gather(passing).batch(2).peek(_ -> sleep(1)).first()).contains(List.of(0, 1));

            assertThat(queue.next()).isEqualTo(2);
        });
    }

    @Test
    void a_gatherer_cannot_swallow_the_failure_of_the_sink() {
        Gatherer<Integer, ?, Integer> careless = Gatherer.of((_, i, to) -> {
            try {
                to.push(i);
                return true;
            } catch (RuntimeException _) {
                return true;
            }
        });
        List<Integer> received = new ArrayList<>();

        assertThatThrownBy(() -> Pipeline.of(1, 2).gather(careless).dropFailed(_ -> {}).forEach(i -> {
            received.add(i);
            throw new IllegalStateException("disk on fire");
        })).hasMessage("disk on fire");

        assertThat(received).containsExactly(1);
    }

    @Test
    void the_source_of_a_gatherer_that_is_pulled_stays_on_the_thread_of_the_sink() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();

        Pipeline.of(1)
                .peek(_ -> threads.add(Thread.currentThread()))
                .gather(counting(new AtomicInteger()))
                .batch(2)
                .take(2)
                .forEach(_ -> threads.add(Thread.currentThread()));

        assertThat(threads).hasSize(1);
    }

    @Test
    void a_branch_that_stops_does_not_stop_a_gatherer_that_feeds_other_branches() {
        List<Gatherer<Integer, ?, Integer>> passing =
                List.of(Gatherers.scan(() -> 0, (_, i) -> i), Gatherer.<Integer, Integer>of((_, i, to) -> to.push(i)));
        inManySchedules(simulation -> {
            for (Gatherer<Integer, ?, Integer> gatherer : passing) {
                var branches = new AtomicInteger();

                List<Integer> results = Pipeline.from(upTo(20))
                        .peek(_ -> simulation.sleepUninterruptibly(1))
                        .peek(_ -> Thread.interrupted())
                        .gather(gatherer)
                        .balance(2, branch -> branches.getAndIncrement() == 0 ? branch.buffer(4).take(1) : branch.peek(_ -> sleep(2)))
                        .take(99)
                        .toList();

                assertThat(results).contains(19);
            }
        });
    }

    @Test
    void an_endless_gatherer_ends_in_each_of_many_inner_pipelines() throws Exception {
        Pipeline<Integer> all = Pipeline.range(0, 300).flatMap(_ -> Pipeline.of(1).gather(counting(new AtomicInteger())).take(3));

        assertThat(all.count()).isEqualTo(900);
    }

    @Test
    void a_gatherer_that_keeps_returning_stops_needing_another_thread() throws Exception {
        Gatherer<Long, ?, Thread> threads = Gatherer.of((_, _, to) -> to.push(Thread.currentThread()));

        assertThat(Pipeline.range(0, 300).flatMap(n -> Pipeline.of(n).gather(threads)).drop(200).take(100).toList().stream().distinct())
                .hasSize(1);
    }
}
