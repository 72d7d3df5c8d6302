package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Propagator;
import java.lang.foreign.Arena;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Tests using a JDK {@link Gatherer} as a pipeline stage. */
class GatherStageTest {

    private static final int MILLION = 1_000_000;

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
                Arguments.of("one that ends early", endingEarly()),
                Arguments.of("a greedy one that returns false", greedyEvens()),
                Arguments.of("greedy, then greedy", greedyEvens().andThen(greedyEvens())),
                Arguments.of("greedy, then stateful", greedyEvens().andThen(Gatherers.windowFixed(2))),
                Arguments.of("greedy, then one that ends early", greedyEvens().andThen(endingEarly())),
                Arguments.of("one that ends early, then greedy", endingEarly().andThen(greedyEvens())),
                Arguments.of("a pipeline, then greedy", Pipeline.<Integer, Integer>gatherer(in -> in).andThen(greedyEvens())));
    }

    private static Gatherer<Integer, ?, Integer> endingEarly() {
        return Gatherer.of((_, i, to) -> to.push(i) && i < 2);
    }

    private static Gatherer<Integer, ?, Integer> greedyEvens() {
        return Gatherer.of(Gatherer.Integrator.ofGreedy((_, i, to) -> i % 2 == 0 && to.push(i)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("gatherers")
    void a_gatherer_produces_the_same_output_in_a_pipeline_as_in_a_stream(String name, Gatherer<Integer, ?, ?> gatherer) throws Exception {
        for (int size = 0; size < 6; size++) {
            List<?> expected = upTo(size).stream().gather(gatherer).toList();
            Pipeline<?> pushed = Pipeline.from(upTo(size)).gather(gatherer);

            for (Pipeline<?> pipeline : List.of(pushed, pushed.batch(2).flatMapAll(batch -> batch), pushed.buffer(2))) {
                assertThat(pipeline.toList()).as("%s of %d", name, size).isEqualTo(expected);
                assertThat(pipeline.take(2).toList()).as("%s of %d, take", name, size).isEqualTo(expected.stream().limit(2).toList());
                try (Stream<?> stream = pipeline.stream()) {
                    assertThat(stream.toList()).as("%s of %d, stream", name, size).isEqualTo(expected);
                }
            }
        }
    }

    @Test
    void a_greedy_gatherer_stops_reading_once_its_reader_has_stopped() throws Exception {
        Iterator<Integer> queue = upTo(9).iterator();

        assertThat(Pipeline.from(queue).gather(greedyEvens()).take(2).toList()).containsExactly(0, 2);

        assertThat(queue.next()).isEqualTo(3);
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
            while (to.push(first + pushes.getAndIncrement())) {}
            return false;
        }));
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> readersThatArePushedTo() {
        return Stream.of(
                named("directly", in -> in),
                named("filter", in -> in.filter(_ -> true)),
                named("buffer", in -> in.buffer(2)),
                named("another gatherer", in -> in.gather(Gatherers.scan(() -> 0, (_, i) -> i))));
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> readersThatPull() {
        return Stream.of(
                named("batch", in -> in.batch(2).flatMapAll(batch -> batch)),
                named("parallel", in -> in.parallel(FanOut.limit(2), i -> i)),
                named("zip", in -> in.zip(Pipeline.range(0, 9), (i, _) -> i)),
                named("flatMap", in -> Pipeline.of(1).flatMap(_ -> in)),
                named("balance", in -> in.balance(1, branch -> branch)),
                named("groupBy", in -> in.groupBy(_ -> 0, 1, (_, group) -> group)));
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> readers() {
        return Stream.concat(readersThatArePushedTo(), readersThatPull());
    }

    @ParameterizedTest
    @MethodSource("readersThatArePushedTo")
    void a_gatherer_is_rejected_once_its_reader_has_stopped(UnaryOperator<Pipeline<Integer>> reader) {
        inFewSchedules(_ -> assertStopsEarly(reader, 10_000));
    }

    @ParameterizedTest
    @MethodSource("readersThatPull")
    void a_reader_that_pulls_can_stop_an_endless_gatherer_early(UnaryOperator<Pipeline<Integer>> reader) throws Exception {
        assertStopsEarly(reader, MILLION + 1);
    }

    private static void assertStopsEarly(UnaryOperator<Pipeline<Integer>> reader, int maxPushes) throws Exception {
        List<AtomicInteger> pushes = new ArrayList<>();
        Supplier<Pipeline<Integer>> endless = () -> {
            pushes.add(new AtomicInteger());
            return reader.apply(Pipeline.of(1).gather(counting(pushes.getLast())));
        };

        assertThat(endless.get().take(3).toList()).containsExactly(1, 2, 3);
        assertThat(endless.get().first()).contains(1);
        try (Stream<Integer> stream = endless.get().stream()) {
            assertThat(stream.limit(2).toList()).containsExactly(1, 2);
        }
        assertThat(pushes).allMatch(count -> count.get() <= maxPushes);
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
    void a_gatherer_sees_the_values_that_an_earlier_stage_has_set() throws Exception {
        var tenant = new ThreadLocal<String>();

        List<List<String>> rows = Pipeline.of("a", "b")
                .flatMap(name -> {
                    tenant.set(name);
                    return Pipeline.of(name, name);
                })
                .gather(Gatherer.<String, String>of((_, row, to) -> to.push(row + " as " + tenant.get())))
                .batch(2)
                .take(9)
                .under(policy -> policy.withPropagator(Propagator.of(tenant)))
                .toList();

        assertThat(rows).containsExactly(List.of("a as a", "a as a"), List.of("b as b", "b as b"));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void a_gatherer_runs_on_the_thread_of_the_stage_before_it(UnaryOperator<Pipeline<Integer>> reader) {
        inFewSchedules(_ -> {
            Gatherer<Thread, ?, Integer> hops = Gatherer.of((_, thread, to) -> to.push(thread == Thread.currentThread() ? 0 : 1));

            assertThat(reader.apply(Pipeline.from(upTo(5)).map(_ -> Thread.currentThread()).gather(hops)).take(9).toList()).containsOnly(0);
        });
    }

    @Test
    @SuppressWarnings("MustBeClosedChecker") // the finisher closes the arena
    void the_state_of_a_gatherer_can_be_confined_to_the_thread_of_the_sink() throws Exception {
        Gatherer<Long, Arena, Long> allocating = Gatherer.ofSequential(
                Arena::ofConfined, (arena, _, to) -> to.push(arena.allocate(8).byteSize()), (arena, _) -> arena.close());
        Pipeline<List<Long>> pairs = Pipeline.range(0, 300).gather(allocating).batch(2);

        assertThat(pairs.take(999).count()).isEqualTo(150);
        assertThat(pairs.take(3).count()).isEqualTo(3);
    }

    // The limit on what one call pushes to a reader that pulls

    /** Pushes its input that many times, and ignores rejection. */
    private static Gatherer<Integer, ?, Integer> repeating(int times) {
        return Gatherer.of((_, i, to) -> {
            IntStream.range(0, times).forEach(_ -> to.push(i));
            return true;
        });
    }

    private static Pipeline<Integer> pulled(Pipeline<Integer> in) {
        return Pipeline.of(1).flatMap(_ -> in);
    }

    private static void assertOverflows(Pipeline<?> pipeline) {
        assertThatThrownBy(pipeline::count)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("gather: ", "more than 1000000 elements", "buffer(n)");
    }

    @Test
    void each_call_may_push_a_million_elements_to_a_reader_that_pulls() throws Exception {
        assertThat(pulled(Pipeline.of(1, 2).gather(repeating(MILLION))).count()).isEqualTo(2 * MILLION);
    }

    @Test
    void further_pushes_are_rejected_and_fail_the_run_only_if_the_reader_needs_them() throws Exception {
        var pushes = new AtomicInteger();

        assertThat(pulled(Pipeline.of(1).gather(counting(pushes))).take(MILLION).count()).isEqualTo(MILLION);

        assertThat(pushes).hasValue(MILLION + 1);
        assertOverflows(pulled(Pipeline.of(1).gather(counting(new AtomicInteger()))).take(MILLION + 1));
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> tolerantReaders() {
        return Stream.of(
                named("dropFailed", in -> pulled(in).dropFailed(_ -> {})),
                named("recover", in -> pulled(in).recover(_ -> 0)),
                named("outcomes", in -> pulled(in).outcomes().map(_ -> 0)),
                named("a flatMap that has emitted nothing", in -> pulled(in.filter(_ -> false)).dropFailed(_ -> {})),
                named("a tolerant stage", in -> in.batch(9_999).parallel(FanOut.limit(2).tolerating(9), List::size)));
    }

    @ParameterizedTest
    @MethodSource("tolerantReaders")
    void an_overflow_cannot_be_skipped_as_a_failed_element(UnaryOperator<Pipeline<Integer>> reader) {
        assertOverflows(reader.apply(Pipeline.of(1).gather(repeating(MILLION + 1))));
    }

    @Test
    void a_fallback_does_not_replace_the_rejected_elements_of_a_gatherer_that_throws() {
        Gatherer<Integer, ?, Integer> strict = Gatherer.of((_, i, to) -> {
            while (to.push(i)) {}
            throw new IllegalArgumentException("rejected");
        });

        assertOverflows(pulled(Pipeline.of(1).gather(strict)).recover(_ -> 0).take(MILLION + 1));
    }

    @Test
    void a_drain_does_not_hide_an_overflow() throws Exception {
        CancellableContext context = Context.current().withCancel();
        var cause = new IllegalArgumentException("shutting down");

        context.run(() -> assertOverflows(pulled(Pipeline.of(1, 2).gather(repeating(MILLION + 1))).peek(_ -> context.drain(cause))));
    }

    @Test
    void the_output_of_the_finisher_is_rejected_after_an_overflow() {
        List<Boolean> accepted = new ArrayList<>();
        Gatherer<Integer, ?, Integer> withTotal = Gatherer.ofSequential(
                (_, i, to) -> {
                    while (to.push(i)) {}
                    return false;
                },
                (_, to) -> accepted.add(to.push(-1)));

        assertOverflows(pulled(Pipeline.of(1).gather(withTotal)));

        assertThat(accepted).containsExactly(false);
    }

    @Test
    void a_finisher_may_push_more_than_a_million_elements() throws Exception {
        Gatherer<Long, List<Long>, Long> sorting = Gatherer.ofSequential(
                ArrayList::new, (all, i, _) -> all.add(i), (all, to) -> all.stream().sorted().forEach(to::push));

        assertThat(Pipeline.range(0, MILLION + 2).gather(sorting).batch(2).count()).isEqualTo(MILLION / 2 + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100})
    void buffer_lifts_the_limit_for_the_last_gatherer_of_a_chain(int length) throws Exception {
        Pipeline<Integer> chain = Pipeline.of(1);
        for (int i = 1; i < length; i++) {
            chain = chain.gather(repeating(1));
        }
        Gatherer<Integer, ?, Integer> endless = Gatherer.of((_, i, to) -> {
            while (to.push(i)) {}
            return false;
        });

        assertThat(pulled(chain.gather(endless).buffer(4_096)).take(MILLION + 9).count()).isEqualTo(MILLION + 9);
    }

    @ParameterizedTest
    @MethodSource("readers")
    void buffer_keeps_an_endless_integrator_or_finisher_close_to_its_reader(UnaryOperator<Pipeline<Integer>> reader) {
        inFewSchedules(_ -> {
            var pushes = new AtomicInteger();
            Gatherer<Integer, ?, Integer> atTheEnd = Gatherer.ofSequential((_, _, _) -> true, (_, to) -> {
                while (pushes.incrementAndGet() < MILLION && to.push(1)) {}
            });

            assertThat(reader.apply(Pipeline.of(1).gather(counting(pushes)).buffer(2)).take(3).count()).isEqualTo(3);
            assertThat(reader.apply(Pipeline.of(1).gather(atTheEnd).buffer(2)).take(3).count()).isEqualTo(3);

            assertThat(pushes).hasValueLessThan(10_000);
        });
    }

    @Test
    void buffer_also_works_where_it_only_resizes_the_buffer_of_a_later_stage() {
        inFewSchedules(_ -> {
            var pushes = new AtomicInteger();
            UnaryOperator<Pipeline<Integer>> endless = in -> in.gather(counting(pushes)).buffer(2);
            Pipeline<Integer> one = Pipeline.of(1);

            for (Pipeline<?> pipeline : List.of(
                    one.groupBy(i -> i, 1, (_, group) -> endless.apply(group)),
                    one.balance(2, endless),
                    one.<Integer>broadcast(endless),
                    endless.apply(one).merge(Pipeline.empty()),
                    endless.apply(one).batch(2, ofSeconds(1)))) {
                assertThat(pipeline.take(3).count()).isEqualTo(3);
                assertThat(pushes).as("%s", pipeline).hasValueLessThan(10_000);
            }
        });
    }

    @Test
    void an_endless_gatherer_ends_in_each_of_many_inner_pipelines() throws Exception {
        var pushes = new AtomicInteger();
        Pipeline<Integer> all = Pipeline.range(0, 300).flatMap(_ -> Pipeline.of(1).gather(counting(pushes)).buffer(2).take(3));

        assertThat(all.count()).isEqualTo(900);
        assertThat(pushes).hasValueLessThan(10_000);
    }
}
