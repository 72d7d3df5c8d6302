package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.TaskConsumer;
import dev.braid.support.Simulation;
import dev.braid.support.SmallJvm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Placing {@code buffer(n)} next to a stage that has internal buffers sets the size of those buffers. */
@Tag("slow")
class BufferSizeTest {

    private static final int SIZE = 7;
    private static final Duration SECOND = Duration.ofSeconds(1);

    /** Runs a pipeline that reads from {@code source} and passes each output element to {@code sink}. */
    @FunctionalInterface
    interface Run {

        void run(Pipeline<byte[]> source, TaskConsumer<byte[], InterruptedException> sink) throws InterruptedException;
    }

    /** Builds a pipeline that forwards every element. */
    @FunctionalInterface
    interface Stages {

        Pipeline<byte[]> after(Pipeline<byte[]> source);
    }

    /**
     * A pipeline in which every buffer has a capacity of {@link #SIZE}.
     *
     * @param buffers the number of buffers
     */
    record Buffered(String how, int buffers, Run run) {

        @Override
        public String toString() {
            return how;
        }
    }

    private static Buffered pipeline(String how, int buffers, Stages stages) {
        return new Buffered(how, buffers, (source, sink) -> stages.after(source).forEach(sink));
    }

    static Stream<Buffered> pipelines() {
        return Stream.of(
                pipeline("buffer", 1, in -> in.buffer(SIZE)),
                pipeline("buffer, named", 1, in -> in.buffer(SIZE).named("few").merge()),
                pipeline("before merge", 1, in -> in.buffer(SIZE).merge(Pipeline.empty())),
                pipeline("after merge", 1, in -> in.merge(Pipeline.empty()).buffer(SIZE)),
                pipeline("after a named merge", 1, in -> in.merge(Pipeline.empty()).named("all").buffer(SIZE)),
                pipeline("before batch with a time", 1, in -> in.buffer(SIZE).batch(1, SECOND).flatMapAll(list -> list)),
                pipeline("after generate", 1, in -> Pipeline.<byte[]>generate(to -> in.forEach(to::emit)).buffer(SIZE)),
                pipeline("after a publisher", 2, in -> Pipeline.from(in.publisher()).buffer(SIZE)),
                pipeline("after balance", 1, in -> in.<byte[]>balance(1, branch -> branch.map(i -> i)).buffer(SIZE)),
                pipeline("at the end of balance", 1, in -> in.balance(1, branch -> branch.map(i -> i).buffer(SIZE))),
                pipeline("in balance", 1, in -> in.balance(1, branch -> branch.buffer(SIZE))),
                pipeline("at both ends of broadcast", 2, in -> in.<byte[]>broadcast(branch -> branch.buffer(SIZE).map(i -> i)).buffer(SIZE)),
                pipeline("in broadcast", 2, in -> in.<byte[]>broadcast(branch -> branch.buffer(SIZE))),
                pipeline("in broadcast without a merge", 1, in -> in.broadcast(1, all -> all.get(0).buffer(SIZE))),
                pipeline("after broadcast without a merge", 1, in -> in.<byte[]>broadcast(1, List::getFirst).buffer(SIZE)),
                pipeline("in partition", 1, in -> in.partition(_ -> true, (all, none) -> all.buffer(SIZE).concat(none))),
                pipeline("in groupBy", 2, in -> in.groupBy(_ -> 1, 1, (_, group) -> group.buffer(SIZE))),
                pipeline(
                        "at both ends of groupBy",
                        2,
                        in -> in.<Integer, byte[]>groupBy(_ -> 1, 1, (_, group) -> group.buffer(SIZE).map(i -> i)).buffer(SIZE)),
                pipeline("in a pipeline of flatMap", 1, in -> Pipeline.of(1).flatMap(_ -> in.buffer(SIZE).merge())),
                new Buffered("before stream", 1, (source, sink) -> {
                    try (Stream<byte[]> elements = source.buffer(SIZE).stream()) {
                        for (Iterator<byte[]> each = elements.iterator(); each.hasNext(); ) {
                            sink.accept(each.next());
                        }
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("pipelines")
    void P8_buffer_sets_the_capacity_of_the_adjacent_stage(Buffered pipeline) {
        Simulation.inManySchedules(_ -> {
            var taken = new AtomicInteger();
            List<byte[]> received = new ArrayList<>();
            List<Integer> waiting = new ArrayList<>();
            List<byte[]> all = Stream.generate(() -> new byte[1]).limit(600).toList();

            pipeline.run.run(Pipeline.from(all).peek(_ -> taken.incrementAndGet()), element -> {
                received.add(element);
                if (received.size() <= 3) {
                    Simulation.sleep(10); // lets all buffers fill up
                    waiting.add(taken.get() - received.size());
                }
            });

            assertThat(received).isEqualTo(all);
            int underWay = 3; // elements held by the tasks between the buffers
            assertThat(waiting).allSatisfy(count -> assertThat(count).isBetween(SIZE, pipeline.buffers * SIZE + underWay));
        });
    }

    @Test
    void P8_large_elements_fit_into_a_small_heap() throws Exception {
        assertThat(SmallJvm.run(List.of("-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"), BufferSizeTest.class, "200"))
                .isEqualTo("done\n");
    }

    /** Runs each pipeline in turn in a small heap. The source produces 1 MB elements faster than the sink consumes them. */
    public static void main(String[] args) throws InterruptedException {
        for (Buffered pipeline : pipelines().toList()) {
            pipeline.run.run(Pipeline.range(0, Long.parseLong(args[0])).map(_ -> new byte[1_000_000]), element -> {
                if (Arrays.hashCode(element) == 0) {
                    throw new AssertionError("an element has changed");
                }
            });
        }
        System.out.print("done\n");
    }

    @Test
    void P8_buffer_limits_how_far_a_gatherer_reads_ahead() {
        Simulation.inManySchedules(_ -> {
            var taken = new AtomicInteger();
            var received = new AtomicInteger();

            IntStream.range(0, 600)
                    .peek(_ -> taken.incrementAndGet())
                    .boxed()
                    .gather(Pipeline.<Integer, Integer>gatherer(in -> in.buffer(SIZE).map(i -> i).buffer(SIZE)))
                    .forEach(_ -> assertThat(taken.get() - received.getAndIncrement()).isLessThanOrEqualTo(2 * SIZE + 4));

            assertThat(received).hasValue(600);
        });
    }
}
