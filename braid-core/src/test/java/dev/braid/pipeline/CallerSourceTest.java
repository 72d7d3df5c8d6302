package dev.braid.pipeline;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code forEachOnCaller} reads an iterator or a stream on the calling thread, so that one session can serve source and consumer. */
class CallerSourceTest {

    private static final int ROWS = 100;
    private static final FanOut FOUR = FanOut.limit(4);

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    interface Source extends Function<Stream<Integer>, Pipeline<Integer>> {}

    interface Chain extends UnaryOperator<Pipeline<Integer>> {}

    static Stream<Arguments> pipelines() {
        List<Named<Source>> sources = List.of(
                named("stream", Pipeline::from),
                named("fromStream", rows -> Pipeline.fromStream(() -> rows)),
                named("using", rows -> Pipeline.using(() -> rows, open -> Pipeline.from(open.iterator()))),
                named("stage inside using", rows -> Pipeline.using(() -> rows, open -> call(Pipeline.from(open.iterator())))),
                named("using in concat", rows -> Pipeline.using(() -> rows, Pipeline::from).concat(Pipeline.empty())),
                named("concat", rows -> call(Pipeline.from(List.<Integer>of().iterator())).concat(Pipeline.from(rows))));
        List<Named<Chain>> chains = List.of(
                named("parallel", CallerSourceTest::call),
                named("unlimited", rows -> rows.parallelUnordered(FanOut.unlimited(), CallerSourceTest::work)),
                named("per key", rows -> rows.parallelPer(row -> row % 3, FOUR, CallerSourceTest::work)),
                named("two stages", rows -> call(call(rows))),
                named("buffer afterward", rows -> call(rows).buffer(2)),
                named("timed batch afterward", rows -> call(rows).batch(7, ofSeconds(2)).flatMapAll(batch -> batch)),
                named("collecting", rows -> call(call(rows).collecting(Collectors.toList()).flatMapAll(all -> all))),
                named("groupBy", rows -> rows.groupBy(row -> row % 3, 3, (_, group) -> call(group))),
                named("balance", rows -> rows.balance(3, branch -> branch.map(CallerSourceTest::work))),
                named("partition", rows -> rows.partition(row -> row % 2 == 0, (even, odd) -> even.merge(odd))));
        return sources.stream().flatMap(source -> chains.stream().map(chain -> Arguments.of(source, chain)));
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void the_caller_reads_and_closes_the_source(Source source, Chain chain) {
        Simulation.inFewSchedules(_ -> {
            Set<Thread> users = new HashSet<>();
            var closed = new AtomicInteger();
            List<Integer> consumed = new ArrayList<>();
            Stream<Integer> rows = rows().peek(_ -> users.add(Thread.currentThread())).onClose(() -> {
                users.add(Thread.currentThread());
                closed.incrementAndGet();
            });

            chain.apply(source.apply(rows)).forEachOnCaller(consumed::add);

            assertThat(users).containsExactly(Thread.currentThread());
            assertThat(closed).hasValue(1);
            assertThat(consumed).containsExactlyInAnyOrderElementsOf(rows().toList());
        });
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void a_failure_of_the_source_is_thrown(Source source, Chain chain) {
        Simulation.inFewSchedules(_ -> {
            var failure = new IllegalStateException("session closed");
            Stream<Integer> rows = rows().peek(row -> {
                if (row == 50) {
                    throw failure;
                }
            });

            assertThatThrownBy(() -> chain.apply(source.apply(rows)).forEachOnCaller(_ -> {})).isSameAs(failure);
        });
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void a_deadline_stops_a_source_that_blocks(Source source, Chain chain) {
        Simulation.inFewSchedules(simulation -> {
            var closed = new AtomicInteger();
            Stream<Integer> rows = quietAfterNine().onClose(closed::incrementAndGet);

            assertThatThrownBy(() -> chain.apply(source.apply(rows)).under(FOUR.withTimeout(ofSeconds(4))).forEachOnCaller(_ -> {}))
                    .isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(4);
            assertThat(closed).hasValue(1);
        });
    }

    static Stream<Named<Supplier<Pipeline<Integer>>>> blockedInputs() {
        return Stream.of(
                named("source", () -> Pipeline.from(quietAfterNine())),
                named("earlier stage's source", () -> Pipeline.from(quietAfterNine()).parallel(FOUR, row -> row)),
                named("stage", () -> Pipeline.from(rows()).peek(row -> sleep(row == 9 ? 600 : 0)).recover(_ -> 0)),
                named("nested call", () -> Pipeline.from(rows()).peek(row -> FOUR.run(() -> sleep(row == 9 ? 600 : 0)))));
    }

    @ParameterizedTest
    @MethodSource("blockedInputs")
    void P2_a_failure_stops_a_caller_that_is_blocked_upstream(Supplier<Pipeline<Integer>> input) {
        Simulation.inManySchedules(simulation -> {
            List<Integer> consumed = new ArrayList<>();
            Pipeline<Integer> failing = input.get().parallel(FanOut.limit(16), row -> {
                sleep(row == 8 ? 2 : 1);
                return row == 8 ? Integer.parseInt("eight") : row;
            });

            assertThatThrownBy(() -> failing.forEachOnCaller(consumed::add)).isInstanceOf(NumberFormatException.class);
            assertThat(simulation.seconds()).isEqualTo(2);
            assertThat(consumed).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
            assertThat(Thread.interrupted()).isFalse();
        });
    }

    @ParameterizedTest
    @MethodSource("blockedInputs")
    void P9_the_deadline_of_a_stage_stops_a_caller_that_is_blocked_upstream(Supplier<Pipeline<Integer>> input) {
        Simulation.inFewSchedules(simulation -> {
            assertThatThrownBy(() -> input.get().parallel(FOUR.withTimeout(ofSeconds(3)), row -> row).forEachOnCaller(_ -> {}))
                    .isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void a_channel_that_the_consumer_feeds_is_not_read_by_the_caller() {
        Simulation.inFewSchedules(_ -> {
            Channel<Integer> links = Channel.unlimited();
            List<Integer> crawled = new ArrayList<>();

            call(Pipeline.from(Stream.of(1)).concat(Pipeline.from(links))).take(3).forEachOnCaller(page -> {
                crawled.add(page);
                links.send(page + 1);
            });

            assertThat(crawled).containsExactly(1, 2, 3);
        });
    }

    @Test
    void the_caller_runs_the_stages_before_the_first_parallel_one() {
        Simulation.inFewSchedules(_ -> {
            Set<Thread> threads = new HashSet<>();

            call(Pipeline.from(rows()).peek(_ -> threads.add(Thread.currentThread()))).forEachOnCaller(_ -> {});

            assertThat(threads).containsExactly(Thread.currentThread());
        });
    }

    @Test
    void a_slow_consumer_overlaps_with_the_tasks() {
        Simulation.inManySchedules(simulation -> {
            call(Pipeline.from(rows())).batch(4).forEachOnCaller(_ -> sleep(1));

            assertThat(simulation.seconds()).isEqualTo(ROWS / 4 + 1);
        });
    }

    @Test
    void P8_the_caller_reads_at_most_one_window_ahead() {
        Simulation.inManySchedules(_ -> {
            var read = new AtomicInteger();

            call(Pipeline.from(rows().peek(_ -> read.incrementAndGet())))
                    .forEachOnCaller(row -> assertThat(read).hasValueLessThanOrEqualTo(row + 1 + 8 + 1));
        });
    }

    @Test
    void P3_elements_that_were_read_ahead_go_to_the_action_for_unstarted_tasks() {
        Simulation.inManySchedules(_ -> {
            List<Integer> read = new ArrayList<>();
            List<Integer> accountedFor = new ArrayList<>();
            FanOut policy = FOUR.handlingUnstarted(Integer.class, accountedFor::add);

            assertThatThrownBy(() -> call(Pipeline.from(rows().peek(read::add)).parallel(policy, row -> {
                accountedFor.add(row);
                return 1 / (work(row) - 20);
            })).forEachOnCaller(_ -> {})).isInstanceOf(ArithmeticException.class);

            assertThat(accountedFor).containsExactlyInAnyOrderElementsOf(read);
        });
    }

    @Test
    void a_warning_names_buffer_if_the_source_blocks_while_results_wait() {
        Simulation.withSchedule(0, simulation -> {
            call(Pipeline.from(quietAfterOne())).forEachOnCaller(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 60", "1 at 61");
        });

        assertThat(log.messages()).singleElement().asString().contains("blocked in its source for 5 s", "buffer(n)");
    }

    @Test
    void a_buffer_moves_the_source_to_another_thread() {
        Simulation.inManySchedules(simulation -> {
            call(Pipeline.from(quietAfterOne()).buffer(1)).forEachOnCaller(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 1", "1 at 61");
        });

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void no_warning_is_logged_while_no_result_waits() {
        Simulation.inFewSchedules(_ -> call(Pipeline.from(rows()))
                .concat(call(Pipeline.from(quietAfterOne().skip(1))))
                .forEachOnCaller(_ -> {}));

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void other_sources_inside_using_stay_on_the_threads_of_the_stage_and_are_unblocked_with_it() {
        Simulation.inManySchedules(simulation -> {
            var input = new Semaphore(1);
            Pipeline<Long> lines = Pipeline.using(
                    () -> Context.current().onCancel(_ -> input.release()),
                    _ -> Pipeline.range(0, 9).peek(_ -> input.acquireUninterruptibly()));

            lines.parallel(FOUR, line -> line).take(1).forEachOnCaller(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 0");
        });
    }

    private static Stream<Integer> rows() {
        return IntStream.range(0, ROWS).boxed();
    }

    private static Stream<Integer> quietAfterNine() {
        return rows().peek(row -> Context.runUnchecked(() -> sleep(row == 9 ? 600 : 0)));
    }

    private static Stream<Integer> quietAfterOne() {
        return Stream.of(0, 1).peek(row -> Context.runUnchecked(() -> sleep(60 * row)));
    }

    private static Pipeline<Integer> call(Pipeline<Integer> rows) {
        return rows.parallel(FOUR, CallerSourceTest::work);
    }

    private static int work(int row) throws InterruptedException {
        sleep(1);
        return row;
    }

    @Test
    void P4_the_caller_does_not_read_for_a_later_stage_while_it_waits_in_that_stages_input() {
        inManySchedules(_ -> {
            UnaryOperator<Pipeline<Long>> withIterator =
                    in -> in.zip(Pipeline.from(Stream.generate(() -> 1L)), Long::sum).parallel(FanOut.limit(9), n -> n);
            Pipeline<Long> slow = Pipeline.range(0, 9).parallel(FanOut.limit(1), n -> {
                Simulation.sleep(1);
                return n + 1;
            });
            Pipeline<Long> stages = withIterator.apply(withIterator.apply(slow));
            List<Long> read = new ArrayList<>();

            stages.forEachOnCaller(read::add);

            assertThat(read).containsExactly(3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
        });
    }

    @Test
    void P4_the_caller_does_not_read_for_a_stage_in_a_branch_while_it_waits_in_the_input_of_the_branches() {
        inManySchedules(_ -> {
            UnaryOperator<Pipeline<Integer>> withIterator = in -> in.zip(Pipeline.from(Stream.generate(() -> 1)), Integer::sum);
            UnaryOperator<Pipeline<Integer>> branch = in -> withIterator.apply(in).parallel(FanOut.limit(9), n -> n);
            Pipeline<Integer> slow = withIterator.apply(Pipeline.of(0, 1, 2).parallel(FanOut.limit(1), CallerSourceTest::work));
            List<Integer> read = new ArrayList<>();

            slow.broadcast(branch).forEachOnCaller(read::add);

            assertThat(read).containsExactly(2, 3, 4);
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Integer>>>> usedResources() {
        return Stream.of(
                named("one resource", source -> source),
                named("a nested resource", source -> Pipeline.using(() -> "session", _ -> source, _ -> {})));
    }

    @ParameterizedTest
    @MethodSource("usedResources")
    void an_unchecked_exception_from_an_interrupted_opening_of_a_resource_is_rethrown(UnaryOperator<Pipeline<Integer>> using) {
        inManySchedules(_ -> {
            var refused = new IllegalStateException("interrupted while connecting");
            Pipeline<Integer> rows = Pipeline.<List<Integer>, Integer>using(() -> {
                Thread.currentThread().interrupt();
                throw refused;
            }, table -> Pipeline.from(table.iterator()), _ -> {});
            Pipeline<List<Integer>> batches = using.apply(rows).parallel(FanOut.limit(2), row -> row).batch(4, ofSeconds(1));

            assertThatThrownBy(() -> batches.forEachOnCaller(_ -> {})).isSameAs(refused).hasNoSuppressedExceptions();
            assertThat(Thread.interrupted()).isTrue();
        });
    }
}
