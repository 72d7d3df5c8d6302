package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests branches and groups that are attached lazily by a function during the run, for example to open a resource for each group. */
class LazyBranchesTest {

    // A writer for each key

    /** The ways in which a pipeline with one writer per key can terminate. */
    enum End {
        ALL_WRITTEN(null),
        ENOUGH(null),
        INPUT_FAILS(FanOutException.class),
        A_GROUP_FAILS(FanOutException.class),
        SINK_FAILS(FanOutException.class),
        WRITER_FAILS_TO_OPEN(FanOutException.class),
        WRITER_FAILS_TO_CLOSE(FanOutException.class),
        CANCEL(CancelledException.class),
        DEADLINE(DeadlineExceededException.class),
        INTERRUPT(InterruptedException.class);

        private final @Nullable Class<? extends Throwable> thrown;

        End(@Nullable Class<? extends Throwable> thrown) {
            this.thrown = thrown;
        }
    }

    /** The writers opened during one run. Each writer receives the numbers that have the same remainder. */
    private static final class Writers {

        private final End end;
        private final List<Writer> opened = new ArrayList<>(); // not synchronized: only one thread of a simulation runs at a time

        private Writers(End end) {
            this.end = end;
        }

        Writer open(int key) throws Exception {
            Simulation.sleep(1);
            if (end == End.WRITER_FAILS_TO_OPEN && key == 2) {
                throw new IOException("disk on fire");
            }
            Writer writer = new Writer(key);
            opened.add(writer);
            return writer;
        }

        private final class Writer implements AutoCloseable {

            private final int key;
            private final List<Integer> written = new ArrayList<>();
            private int timesClosed;

            private Writer(int key) {
                this.key = key;
            }

            void write(int number) throws Exception {
                assertThat(timesClosed).isZero();
                Simulation.sleep(1);
                if (end == End.A_GROUP_FAILS && number == 14) {
                    throw new IOException("disk on fire");
                }
                written.add(number);
            }

            @Override
            public void close() throws IOException {
                timesClosed++;
                if (end == End.WRITER_FAILS_TO_CLOSE && key == 1) {
                    throw new IOException("door stuck");
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(End.class)
    void P1_every_per_key_writer_is_closed_regardless_of_how_the_pipeline_terminates(End end) {
        Simulation.inManySchedules(simulation -> {
            var writers = new Writers(end);
            CancellableContext context = Context.current().withCancel();
            Thread caller = Thread.currentThread();
            if (end == End.CANCEL || end == End.INTERRUPT) {
                simulation.runConcurrently(() -> {
                    Simulation.sleep(6);
                    if (end == End.CANCEL) {
                        context.cancel();
                    } else {
                        caller.interrupt();
                    }
                });
            }

            Throwable thrown = catchThrowable(() -> context.run(() -> upTo(40)
                    .peek(number -> failIf(end == End.INPUT_FAILS && number == 20))
                    .groupByEvicting(n -> n % 4, 3, (key, group) -> Pipeline.using(() -> writers.open(key), w -> group.peek(w::write)))
                    .take(end == End.ENOUGH ? 10 : 1_000)
                    .under(end == End.DEADLINE ? FanOut.unlimited().withTimeout(Duration.ofSeconds(6)) : FanOut.unlimited())
                    .forEach(number -> failIf(end == End.SINK_FAILS && number == 9))));

            assertThat(writers.opened).isNotEmpty().allSatisfy(writer -> assertThat(writer.timesClosed).isEqualTo(1));
            if (end.thrown == null) {
                assertThat(thrown).isNull();
            } else {
                assertThat(thrown).isInstanceOf(end.thrown);
            }
            if (end == End.ALL_WRITTEN) {
                assertThat(writers.opened.stream().flatMap(writer -> writer.written.stream()))
                        .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 40).boxed().toList());
            }
        });
    }

    private static void failIf(boolean fails) throws IOException {
        if (fails) {
            throw new IOException("disk on fire");
        }
    }

    // Other ways to read a branch or group from a function

    private static Pipeline<Integer> withResource(Pipeline<Integer> elements) {
        return Pipeline.<AutoCloseable, Integer>using(() -> () -> {}, _ -> elements);
    }

    private static Arguments stages(String how, UnaryOperator<Pipeline<Integer>> stages) {
        return Arguments.of(how, stages);
    }

    static Stream<Arguments> passingAllOn() {
        return Stream.of(
                stages("balance", in -> in.balance(3, branch -> withResource(branch.map(i -> i)))),
                stages("one branch of balance with a limit", in -> in.balance(2, branch -> withResource(branch.take(1_000)).take(1_000))),
                stages("broadcast", in -> in.<Integer>broadcast(b -> withResource(b), b -> withResource(b.filter(_ -> false)))),
                stages("one branch of broadcast", in -> in.<Integer>broadcast(b -> b, b -> withResource(b.filter(_ -> false)))),
                stages("a branch that ends before its function is called", in -> in.<Integer>broadcast(
                        b -> b.filter(i -> i > 0), b -> Pipeline.of(0).concat(withResource(b)).take(1))),
                stages("zipped branches", in -> in.broadcast(2, b -> withResource(b.get(0)).zip(withResource(b.get(1)), (i, _) -> i))),
                stages("partition", in -> in.partition(i -> i % 2 == 0, (even, odd) -> withResource(even).merge(withResource(odd)))),
                stages("flatMap", in -> in.broadcast(2, b -> b.get(0).take(1).buffer(1).flatMap(_ -> b.get(1)))),
                stages("a group of another branch", in -> in.broadcast(
                        2, b -> b.get(0).take(1).groupBy(i -> i, 1, (_, group) -> group.filter(_ -> false).concat(b.get(1))))),
                stages("group in flatMap", in -> in.groupBy(i -> i % 3, 3, (key, group) -> Pipeline.of(key).flatMap(_ -> group))),
                stages("group in generate", in -> in.groupBy(i -> i % 3, 3, (_, group) -> Pipeline.generate(to -> group.forEach(to::emit)))),
                stages("group in two resources", in -> in.groupBy(i -> i % 3, 3, (_, group) -> withResource(withResource(group)))),
                stages("group with a buffer", in -> in.groupBy(i -> i % 3, 3, (_, group) -> withResource(group.buffer(2).map(i -> i)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("passingAllOn")
    void a_function_may_read_a_branch_or_a_group_during_the_run(String how, UnaryOperator<Pipeline<Integer>> stages) {
        Simulation.inManySchedules(_ -> assertThat(stages.apply(upTo(700)).toList())
                .as(how)
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 700).boxed().toList()));
    }

    // Branches and groups that nothing reads

    static Stream<Arguments> leavingOneUnread() {
        Pipeline<Integer> other = Pipeline.of(1);
        return Stream.of(
                stages("group", in -> in.groupByEvicting(i -> i, 1, (_, _) -> withResource(other))),
                stages("group, with flatMap", in -> in.groupByEvicting(i -> i, 1, (key, _) -> Pipeline.of(key).flatMap(_ -> other))),
                stages("group, with generate", in -> in.groupByEvicting(i -> i, 1, (key, _) -> Pipeline.generate(to -> to.emit(key)))),
                stages("broadcast", in -> in.<Integer>broadcast(b -> b, _ -> withResource(other))),
                stages("partition", in -> in.partition(i -> i < 0, (negative, _) -> withResource(negative))),
                stages("balance", in -> in.balance(2, _ -> withResource(withResource(other)))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("leavingOneUnread")
    void P4_leaving_a_branch_or_group_unread_is_rejected(String how, UnaryOperator<Pipeline<Integer>> stages) {
        Simulation.inManySchedules(_ -> assertThatThrownBy(() -> stages.apply(upTo(700)).count())
                .as(how)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("Pipeline\\.\\w+: the returned pipeline does not use (its group|branch \\d), .*"));
    }

    @Test
    void a_branch_that_is_read_twice_is_rejected() {
        Simulation.inManySchedules(_ -> {
            assertThatThrownBy(() -> upTo(700).<Integer>broadcast(b -> b.merge(withResource(b))).count())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("already has a reader; use it once");
            assertThatThrownBy(() -> upTo(700).groupByEvicting(i -> i, 1, (_, group) -> Pipeline.of(1, 2).flatMap(_ -> group)).count())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("already has a reader; use it once");
        });
    }

    @Test
    void P4_a_deadlock_is_detected_even_if_one_branch_is_attached_lazily() {
        Simulation.inManySchedules(_ -> assertThatThrownBy(
                        () -> upTo(700).broadcast(2, b -> b.get(0).concat(withResource(b.get(1)))).count())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("the pipeline is stuck: "));
    }
}
