package dev.braid.spring.tenants;

import static dev.braid.spring.tenants.FormScenarios.INPUT;
import static dev.braid.spring.tenants.FormScenarios.PLAIN;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.channel.Channel;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Unfolded;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import reactor.adapter.JdkFlowAdapter;

/** Runs pipelines with plain policies and without {@code under}, with user code on both sides of each kind of thread boundary. */
final class PipelineScenarios {

    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration LONG = Duration.ofDays(1);

    private PipelineScenarios() {}

    static Stream<Named<Scenario>> sources() {
        return Stream.of(
                source("generate", (v, _) -> Pipeline.generate(out -> {
                    for (int i : INPUT) {
                        out.emit(v.<Integer>at("generator").apply(i));
                    }
                })),
                source("unfold", (v, _) -> Pipeline.unfold(1, i ->
                        v.at("unfold").apply(i).equals(4) ? Optional.empty() : Optional.of(new Unfolded<>(i, i + 1)))),
                source("fromStream", (v, _) -> Pipeline.fromStream(() -> v.<Stream<Integer>>at("open").apply(INPUT.stream()))),
                source("using", (v, input) -> Pipeline.using(() -> v.at("open").apply(1), _ -> input, v.action("close")::accept)),
                source("ticks", (v, _) -> Pipeline.ticks(SHORT).map(v.step("tick")).take(3).map(_ -> 1)),
                source("publisher", (v, input) -> Pipeline.from(input.parallel(PLAIN, v.<Integer>task("publishing task")).publisher())),
                source("stream of a form", (v, _) -> Pipeline.from(PLAIN.stream(INPUT, v.<Integer>task("task of the form")))));
    }

    static Stream<Named<Scenario>> boundaries() {
        return Stream.of(
                stage("parallel", (v, input) -> input.parallel(PLAIN, v.task("task"))),
                stage("two parallel stages", (v, input) ->
                        input.parallel(PLAIN, v.<Integer>task("first")).parallel(PLAIN, v.task("second"))),
                stage("parallel for computing", (v, input) -> input.parallel(PLAIN.forComputing(), v.task("task"))),
                stage("parallelUnordered", (v, input) -> input.parallelUnordered(PLAIN, v.task("task"))),
                stage("parallelPer", (v, input) -> input.parallelPer(v.step("key function"), PLAIN, v.task("task"))),
                stage("buffer", (_, input) -> input.buffer(2)),
                stage("merge", (v, input) -> input.merge(branch(v))),
                stage("mergeSorted", (v, input) -> input.mergeSorted(Comparator.comparing(v.<Integer>at("comparator")), branch(v))),
                stage("interleave", (v, input) -> input.interleave(branch(v))),
                stage("concat", (v, input) -> input.concat(branch(v))),
                stage("zip", (v, input) -> input.zip(branch(v), (a, _) -> v.<Integer>at("combiner").apply(a))),
                stage("flatMap", (v, input) -> input.flatMap(i -> Pipeline.of(i, i).parallel(PLAIN, v.<Integer>task("inner task")))),
                stage("flatMap with a generator", (v, input) -> input.flatMap(i ->
                        Pipeline.<Integer>generate(out -> out.emit(v.<Integer>at("inner generator").apply(i))).buffer(1))),
                stage("pipeline in a task", (v, input) -> input.parallel(PLAIN, _ -> branch(v).toList().getFirst())),
                stage("broadcast", (v, input) -> input.broadcast(
                        copy -> copy.map(v.step("sequential branch")), copy -> copy.parallel(PLAIN, v.task("parallel branch")))),
                stage("balance", (v, input) -> input.balance(2, share -> share.map(v.step("branch")))),
                stage("partition", (v, input) -> input.partition(
                        i -> v.<Integer>at("predicate").apply(i) > 3, (high, low) -> high.map(v.<Integer>step("branch")).merge(low))),
                stage("groupBy", (v, input) -> input.groupBy(
                        i -> v.<Integer>at("key function").apply(i) % 2, 2, (_, group) -> group.collecting(v.collector()).map(List::size))),
                stage("timed batch", (_, input) -> input.batch(4, SHORT).map(List::size)),
                stage("timed batchByWeight", (v, input) ->
                        input.batchByWeight(4, SHORT, _ -> v.<Long>at("weight").apply(1L)).map(List::size)),
                stage("debounce", (_, input) -> input.debounce(SHORT)),
                stage("sample", (_, input) -> input.concat(Pipeline.ticks(SHORT).map(_ -> 1)).sample(SHORT).take(1)),
                stage("throttle", (_, input) -> input.throttle(3, SHORT)),
                stage("idleTimeout", (_, input) -> input.idleTimeout(LONG)),
                stage("dropFailed", (v, input) -> input.parallel(PLAIN, i -> failAt(2, v, i)).dropFailed(v.action("listener")::accept)),
                stage("recover", (v, input) ->
                        input.parallel(PLAIN, i -> failAt(2, v, i)).recover(_ -> v.<Integer>at("fallback").apply(0))),
                named("buffer with overflow", v -> {
                    var emitted = new CountDownLatch(1);
                    Pipeline.<Integer>generate(out -> {
                        for (int i = 0; i < 100; i++) {
                            out.emit(i);
                        }
                        emitted.countDown();
                    }).buffer(1, Overflow.DROP_NEWEST, v.action("overflow action")::accept).forEach(_ -> emitted.await());
                }),
                named("discarded result of a stage", v -> {
                    var secondStarted = new CountDownLatch(1);
                    var policy = PLAIN.handlingDiscarded(Integer.class, v.action("discard action")::accept);
                    assertThatThrownBy(() -> Pipeline.of(1, 2).parallel(policy, i -> {
                        if (i == 1) {
                            secondStarted.await();
                        }
                        secondStarted.countDown();
                        return failAt(1, v, i);
                    }).toList()).hasRootCauseMessage("disk on fire");
                }));
    }

    static Stream<Named<Scenario>> sinks() {
        return Stream.of(
                named("collect", v -> branch(v).collect(v.collector())),
                named("parallel forEach", v -> branch(v).forEach(PLAIN, v.task("sink task")::apply)),
                named("parallel reduce", v -> branch(v).reduce(PLAIN, (a, b) -> v.<Integer>at("reducer").apply(a + b))),
                named("forEachOnCaller", v -> branch(v).map(v.step("last stage")).forEachOnCaller(v.action("sink")::accept)),
                named("stream", v -> {
                    try (Stream<Integer> results = branch(v).map(v.<Integer>step("last stage")).stream()) {
                        results.forEach(v.action("reader"));
                    }
                }),
                named("publisher", v -> JdkFlowAdapter.flowPublisherToFlux(branch(v).publisher()).map(v.at("subscriber")).blockLast()),
                named("processor", v -> {
                    var processor = Pipeline.<Integer, Integer>processor(input ->
                            input.map(v.<Integer>step("first stage")).parallel(PLAIN, v.task("processing task")));
                    branch(v).publisher().subscribe(processor);
                    Pipeline.from(processor).forEach(v.action("sink")::accept);
                }),
                named("gatherer", v -> INPUT.stream()
                        .gather(Pipeline.<Integer, Integer>gatherer(input ->
                                input.map(v.<Integer>step("first stage")).parallel(PLAIN, v.task("task"))))
                        .forEach(v.action("reader"))),
                named("channel", v -> {
                    Channel<Integer> channel = Channel.unlimited();
                    branch(v).into(channel);
                    channel.close();
                    Pipeline.from(channel).parallel(PLAIN, v.task("receiving task")).forEach(v.action("sink")::accept);
                }));
    }

    private static Named<Scenario> source(String name, BiFunction<Visit, Pipeline<Integer>, Pipeline<Integer>> source) {
        return named(name, v -> source.apply(v, Pipeline.from(INPUT))
                .parallel(PLAIN, v.task("task"))
                .forEach(v.action("sink")::accept));
    }

    private static Named<Scenario> stage(String name, BiFunction<Visit, Pipeline<Integer>, Pipeline<Integer>> stage) {
        return named(name, v -> stage.apply(v, Pipeline.from(v.iterator(INPUT)).map(v.step("stage before")))
                .map(v.step("stage after"))
                .forEach(v.action("sink")::accept));
    }

    private static Pipeline<Integer> branch(Visit visit) {
        return Pipeline.from(INPUT.stream().map(visit.<Integer>at("branch source"))).parallel(PLAIN, visit.task("branch task"));
    }

    private static int failAt(int failing, Visit visit, int element) throws IOException, InterruptedException {
        if (visit.<Integer>task("task").apply(element) == failing) {
            throw new IOException("disk on fire");
        }
        return element;
    }
}
