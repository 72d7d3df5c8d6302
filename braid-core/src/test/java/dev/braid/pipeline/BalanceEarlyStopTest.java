package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.support.Simulation;
import dev.braid.support.Tenants;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A branch of {@code balance} that stops early does not cancel the input, which the other branches still need. */
class BalanceEarlyStopTest {

    private static final FanOut POLICY = FanOut.limit(2);
    private static final int SIZE = 600;

    /** Reads ahead while it works on its only element, so it stops in the middle of a read if the input blocks. */
    private static Pipeline<Long> one(Pipeline<Long> branch) {
        return branch.parallel(POLICY, BalanceEarlyStopTest::afterOneSecond).take(1);
    }

    private static long afterOneSecond(long element) throws InterruptedException {
        Simulation.sleep(1);
        return element;
    }

    private static Long failToConnect() throws InterruptedException {
        Simulation.sleep(1);
        throw new IllegalStateException("connection refused");
    }

    /** Balances {@code input} over {@code first}, and a branch that starts reading after five seconds. */
    private static Pipeline<Long> balanced(Pipeline<Long> input, UnaryOperator<Pipeline<Long>> first) {
        var branches = new AtomicInteger();
        return input.balance(2, branch -> branches.getAndIncrement() == 0
                ? first.apply(branch)
                : Pipeline.of(0L).peek(_ -> Simulation.sleep(5)).drop(1).concat(branch));
    }

    /** Returns three elements, and blocks for a minute before the second one. */
    private static Pipeline<Long> pausing() {
        return Pipeline.range(0, 3).peek(element -> {
            if (element == 1) {
                Simulation.sleep(60);
            }
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> inputs() {
        return Stream.of(
                Named.of("parallel", all -> all.parallel(POLICY, x -> x)),
                Named.of("buffer", all -> all.buffer(4)),
                Named.of("generate", all -> Pipeline.generate(out -> all.forEachOnCaller(out::emit))),
                Named.of("merge", all -> all.merge(Pipeline.empty())),
                Named.of("timed batch", all -> all.batch(2, ofSeconds(1)).flatMapAll(batch -> batch)),
                Named.of("groupBy", all -> all.groupBy(_ -> 0, 1, (_, group) -> group)),
                Named.of("broadcast", all -> all.<Long>broadcast(each -> each)),
                Named.of("balance", all -> all.balance(1, each -> each)),
                Named.of("flatMap", all -> Pipeline.of(0).flatMap(_ -> all.parallel(POLICY, x -> x))));
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void the_other_branch_receives_the_rest_of_an_input_that_has_threads_of_its_own(UnaryOperator<Pipeline<Long>> input) {
        Simulation.inFewSchedules(_ -> {
            List<Long> results = balanced(input.apply(Pipeline.range(0, SIZE)), BalanceEarlyStopTest::one).toList();

            assertThat(results).startsWith(0L).endsWith(10L, LongStream.range(11, SIZE).boxed().toArray(Long[]::new));
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> stoppingBranches() {
        return Stream.of(
                Named.of("parallel, take", BalanceEarlyStopTest::one),
                Named.of("buffer, take", branch -> branch.buffer(4).map(BalanceEarlyStopTest::afterOneSecond).take(1)),
                Named.of("buffer, zip", branch -> Pipeline.of(0).zip(branch.buffer(4), (_, element) -> afterOneSecond(element))),
                Named.of("in using", branch -> Pipeline.using(() -> "connection", _ -> one(branch), _ -> {})),
                Named.of("in a skipped inner pipeline", branch -> Pipeline.of(0L).concat(Pipeline.of(0)
                        .flatMap(_ -> branch.drop(1).merge(Pipeline.using(BalanceEarlyStopTest::failToConnect, Pipeline::of, _ -> {})))
                        .dropFailed((Throwable _) -> {}))));
    }

    @ParameterizedTest
    @MethodSource("stoppingBranches")
    void a_read_in_progress_continues_and_the_other_branch_receives_its_element(UnaryOperator<Pipeline<Long>> first) {
        Simulation.inManySchedules(_ -> assertThat(balanced(pausing(), first).toList()).containsExactly(0L, 1L, 2L));
    }

    @Test
    void a_branch_may_stop_while_it_is_starting_the_input() {
        for (long schedule = 0; schedule < 300; schedule++) {
            Simulation.withSchedule(schedule, _ -> {
                Pipeline<Long> input = pausing().buffer(1);

                assertThat(balanced(input, branch -> branch.merge(Pipeline.of(-1L)).take(1)).toList()).endsWith(1L, 2L);
            });
        }
    }

    @Test
    void a_branch_that_stops_does_not_wait_for_the_read_that_it_started() {
        Simulation.inManySchedules(simulation -> {
            balanced(pausing(), branch -> one(branch).concat(Pipeline.of(-1L))).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("-1 at 1", "0 at 1", "1 at 60", "2 at 60");
        });
    }

    @Test
    void P4_a_read_in_progress_is_cancelled_once_all_branches_have_stopped() {
        Simulation.inManySchedules(simulation -> {
            var branches = new AtomicInteger();

            assertThat(pausing().balance(2, branch -> branches.getAndIncrement() == 0 ? one(branch) : branch.take(0)).count()).isOne();
            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P9_the_deadline_cancels_a_read_whose_branch_has_stopped() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> timed = balanced(pausing(), BalanceEarlyStopTest::one).under(POLICY.withTimeout(ofSeconds(3)));

            assertThatThrownBy(timed::count).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    @Test
    void P3_a_drain_stops_a_channel_read_whose_branch_has_stopped() {
        Simulation.inManySchedules(simulation -> {
            Channel<Long> channel = Channel.buffered(1);
            channel.send(0L);
            CancellableContext context = Context.current().withCancel();
            simulation.runConcurrently(() -> {
                Simulation.sleep(10);
                context.drain();
            });

            assertThatThrownBy(() -> context.run(() -> balanced(Pipeline.from(channel), BalanceEarlyStopTest::one).count()))
                    .isInstanceOf(CancelledException.class);
            assertThat(simulation.seconds()).isEqualTo(10);
        });
    }

    @Test
    void P2_the_failure_of_a_read_whose_branch_has_stopped_is_thrown() {
        Simulation.inManySchedules(_ -> {
            var reset = new IllegalStateException("connection reset");
            Pipeline<Long> input = pausing().peek(element -> {
                if (element == 1) {
                    throw reset;
                }
            });

            assertThatThrownBy(balanced(input, BalanceEarlyStopTest::one)::count).isSameAs(reset);
        });
    }

    @Test
    void an_element_that_no_branch_takes_is_discarded() {
        Simulation.inManySchedules(_ -> {
            List<Long> discarded = new ArrayList<>();
            Pipeline<Long> input = Pipeline.range(0, 2).parallel(POLICY.handlingDiscarded(Long.class, discarded::add), element -> {
                Simulation.sleep(2 * element.intValue());
                return element;
            });
            var branches = new AtomicInteger();

            List<Long> results = input.balance(2, branch -> branches.getAndIncrement() == 0
                    ? one(branch)
                    : Pipeline.of(0L).peek(_ -> Simulation.sleep(5)).drop(1).concat(branch.take(0))).toList();

            assertThat(results).containsExactly(0L);
            assertThat(discarded).containsExactly(1L);
        });
    }

    @Test
    void P5_the_onCancel_action_of_an_input_that_is_read_to_its_end_does_not_run() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Long> input = pausing().peek(_ -> {
                var _ = Context.current().onCancel(simulation::note);
            });

            assertThat(balanced(input, BalanceEarlyStopTest::one).count()).isEqualTo(3);
            assertThat(simulation.notes()).isEmpty();
        });
    }

    @Test
    void P11_the_input_sees_the_values_of_the_caller() {
        Simulation.inManySchedules(_ -> {
            var tenants = new Tenants();
            Pipeline<Long> input = pausing().map(element -> tenants.see("input", element));

            tenants.asAcme(() -> balanced(input, BalanceEarlyStopTest::one).under(tenants.copying).count());

            assertThat(tenants.seenAt("input")).containsExactly("acme/ada");
        });
    }

    @Test
    void forEachOnCaller_still_reads_an_iterator_on_the_calling_thread() {
        Simulation.inManySchedules(_ -> {
            List<Thread> readers = new ArrayList<>();
            Pipeline<Long> input = Pipeline.from(LongStream.range(0, 20).iterator()).peek(_ -> readers.add(Thread.currentThread()));

            balanced(input, BalanceEarlyStopTest::one).forEachOnCaller(_ -> {});

            assertThat(readers).hasSize(20).containsOnly(Thread.currentThread());
        });
    }
}
