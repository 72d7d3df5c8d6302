package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.benchmarks.measure.Baseline;
import dev.braid.benchmarks.measure.Candidate;
import dev.braid.benchmarks.measure.Row;
import dev.braid.benchmarks.measure.Turns;
import dev.braid.benchmarks.peer.Braid;
import dev.braid.benchmarks.pipeline.NumberPipeline;
import dev.braid.benchmarks.pipeline.Squares;
import dev.braid.benchmarks.pipeline.Sum;
import dev.braid.benchmarks.pipeline.WindowByHand;
import dev.braid.pipeline.Pipeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/**
 * Measures the streaming forms under one policy, with CPU-bound tasks from 1 µs to 10 ms.
 *
 * @param window the policy's default window, or 0 if the window grows dynamically
 */
record TaskSizes(String id, String name, FanOut policy, int window) {

    static final List<TaskSizes> ALL = List.of(
            new TaskSizes("sizes-per-core", "perCore()", FanOut.perCore(), 0),
            new TaskSizes("sizes-8", "limit(8)", FanOut.limit(8), 16),
            new TaskSizes("sizes-2", "limit(2)", FanOut.limit(2), 4));

    private static final List<Integer> MICROS = List.of(1, 4, 16, 80, 400, 2_000, 10_000);
    private static final int TOTAL_MICROS = 160_000;
    private static final String BASELINE = "parallel stream";
    private static final String STREAM = Braid.NAME + " stream";
    private static final String STAGE = Braid.NAME + " parallel";
    private static final String VIRTUAL = ", virtual caller";

    Section section(Size size) {
        return new Section(
                "Task size with " + name,
                "CPU-bound tasks from a list, whose results are summed. Braid uses its default window, and the caller is a platform thread"
                        + " unless noted. Reactor and the parallel stream use all cores, and have no reader thread to hand results to."
                        + (window == 0 ? "" : " \"Window by hand\" has two workers, a platform reader, the same window and nothing else."),
                MICROS.stream().map(micros -> row(size, micros)).toList(),
                new Section.Ratios(id, "task size in µs", MICROS, BASELINE));
    }

    private Row row(Size size, int micros) {
        int tasks = size.of(TOTAL_MICROS / micros);
        return new Row(
                id + "-" + micros,
                "%s, %,d tasks of %,d µs".formatted(name, tasks, micros),
                "ns per task",
                new Turns(0, 3),
                () -> {
                    warmUp(size);
                    return candidates(tasks, micros);
                },
                micros < 4 ? List.of() : List.of(new Baseline(BASELINE, List.of(STREAM, STREAM + VIRTUAL, STAGE, STAGE + VIRTUAL))));
    }

    /**
     * Warms up with many short tasks. A few long tasks would not trigger JIT compilation in advance, so the compiler would occupy a core
     * during the measurement.
     */
    private void warmUp(Size size) {
        List<Candidate> candidates = candidates(size.of(10_000), 2);
        for (int round = 0; round < size.of(12); round++) {
            for (Candidate candidate : candidates) {
                try {
                    candidate.measurement().call();
                } catch (Exception e) {
                    throw new IllegalStateException(candidate.name() + " failed during warmup", e);
                }
            }
        }
    }

    private List<Candidate> candidates(int tasks, int micros) {
        int steps = Spin.steps(micros);
        UnaryOperator<Integer> work = task -> Spin.spin(task, steps);
        List<Integer> input = IntStream.range(0, tasks).boxed().toList();
        var stream = new NumberPipeline(STREAM, _ -> sum(policy.stream(input, work::apply)));
        var stage = new NumberPipeline(STAGE, _ -> {
            var sum = new Sum();
            Pipeline.from(input).parallel(policy, work::apply).forEach(sum::add);
            return sum.total();
        });
        var pipelines = new ArrayList<>(List.of(
                stream,
                onVirtualThread(stream),
                stage,
                onVirtualThread(stage),
                new NumberPipeline(Braid.NAME + " map", _ -> sum(policy.map(input, work::apply).stream())),
                new NumberPipeline(BASELINE, _ -> sum(input.parallelStream().map(work))),
                new NumberPipeline(Squares.REACTOR, _ -> reactor(input, work)),
                new NumberPipeline("loop", _ -> sum(input.stream().map(work)))));
        if (window > 0) {
            pipelines.add(new NumberPipeline("window by hand", _ -> WindowByHand.sum(tasks, window, work::apply)));
        }
        return pipelines.stream().map(new SumMeasurement(tasks, tasks * (tasks + 1L) / 2)::nanosPerElement).toList();
    }

    private static NumberPipeline onVirtualThread(NumberPipeline pipeline) {
        return new NumberPipeline(pipeline.name() + VIRTUAL, elements -> {
            var call = new FutureTask<>(() -> pipeline.flow().sum(elements));
            Thread.startVirtualThread(call);
            return call.get();
        });
    }

    private static long reactor(List<Integer> input, UnaryOperator<Integer> work) {
        Flux<Integer> results = Flux.fromIterable(input).parallel().runOn(Schedulers.parallel()).map(work).sequential();
        return Objects.requireNonNull(results.collect(Sum::new, Sum::add).block()).total();
    }

    private static long sum(Stream<Integer> results) {
        try (results) {
            return results.mapToLong(Integer::longValue).sum();
        }
    }
}
