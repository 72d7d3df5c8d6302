package dev.braid.retention;

import static dev.braid.retention.Elements.DISCARDING;
import static dev.braid.retention.Elements.FOUR;
import static dev.braid.retention.Elements.withFailuresAndHandler;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofNanos;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.engine.RemoteFanOut;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Watch;
import dev.braid.test.TestCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Programs that run each stage in three ways: on plain elements, on a mix of failures and results with a discard handler, and inside
 * {@code groupByEvicting} groups that get evicted.
 */
final class StagePrograms {

    private StagePrograms() {}

    /**
     * A stage under test.
     *
     * @param apply appends the stage to its first argument; the second argument is for stages that take two inputs
     */
    private record Shape(String name, boolean growsByDesign, BiFunction<Pipeline<Object>, Pipeline<Object>, Pipeline<?>> apply) {}

    private static Shape stage(String name, Function<Pipeline<Object>, Pipeline<?>> apply) {
        return new Shape(name, false, (in, _) -> apply.apply(in));
    }

    private static Shape growing(String name, Function<Pipeline<Object>, Pipeline<?>> apply) {
        return new Shape(name, true, (in, _) -> apply.apply(in));
    }

    private static Shape binary(String name, BiFunction<Pipeline<Object>, Pipeline<Object>, Pipeline<?>> apply) {
        return new Shape(name, false, apply);
    }

    static List<Program> all() {
        List<Program> all = new ArrayList<>();
        for (List<Shape> shapes : List.of(sequential(), parallel(), buffering(), combining(), branching())) {
            for (Shape shape : shapes) {
                all.add(new Program(shape.name, shape.growsByDesign, feed -> run(shape, feed, numbers -> numbers.map(number -> number))));
                all.add(new Program(shape.name + ", with failures and a handler", shape.growsByDesign, feed ->
                        run(shape, feed, Elements::withFailuresAndHandler)));
                all.add(Program.flat(shape.name + ", in evicted groups", feed -> runNested(shape, feed)));
            }
        }
        all.addAll(remote());
        return all;
    }

    private static void run(Shape shape, Feed feed, Function<Pipeline<Long>, Pipeline<Object>> input) throws InterruptedException {
        drain(shape.apply.apply(input.apply(feed.pipeline()), input.apply(feed.pipeline())));
    }

    /** Runs the stage inside {@code groupByEvicting}, so that it is opened and closed once for every eight elements. */
    private static void runNested(Shape shape, Feed feed) throws InterruptedException {
        drain(feed.pipeline().groupByEvicting(number -> number / 8, 2, (key, group) ->
                shape.apply.apply(withFailuresAndHandler(group), Pipeline.of(key, key))));
    }

    private static void drain(Pipeline<?> pipeline) throws InterruptedException {
        pipeline.dropFailed(_ -> {}).watchedBy(new Watch()).forEach(_ -> {});
    }

    private static List<Shape> sequential() {
        return List.of(
                stage("named", in -> in.named("stage")),
                stage("map", in -> in.map(Object::toString)),
                stage("peek", in -> in.peek(_ -> {})),
                stage("filter", in -> in.filter(element -> element.hashCode() % 3 == 0)),
                stage("take", in -> in.take(Long.MAX_VALUE)),
                stage("takeWhile", in -> in.takeWhile(_ -> true)),
                stage("drop", in -> in.drop(Long.MAX_VALUE)),
                stage("dropWhile", in -> in.dropWhile(_ -> true)),
                stage("scan", in -> in.<Object>scan(0L, (_, element) -> element)),
                growing("distinct", Pipeline::distinct),
                growing("distinct by ever-new keys", in -> in.distinct(Object::hashCode)),
                stage("distinct by few keys", in -> in.distinct(element -> element.hashCode() % 8)),
                stage("distinctWithin", in -> in.distinctWithin(8)),
                stage("distinctWithin by key", in -> in.distinctWithin(8, element -> element.hashCode() / 3)),
                stage("flatMap", in -> in.flatMap(element -> Pipeline.of(element).map(Elements::failEveryFourth))),
                stage("flatMapAll", in -> in.flatMapAll(element -> List.of(element, element))),
                stage("gather", in -> in.gather(Gatherers.windowFixed(3))),
                stage("collecting", in -> in.collecting(Collectors.counting())),
                stage("outcomes", Pipeline::outcomes),
                stage("recover", in -> in.recover(failure -> failure)),
                stage("mapError", in -> in.mapError(IllegalStateException::new)),
                stage("dropFailed", in -> in.dropFailed(_ -> {})),
                stage("dropFailed with its element", in -> in.dropFailed((_, _) -> {})));
    }

    private static List<Shape> parallel() {
        FanOut retrying = DISCARDING.withRetry(Retry.times(1).backoff(ofNanos(1))).withTaskTimeout(ofDays(1));
        return List.of(
                stage("parallel", in -> in.parallel(retrying, Elements::failEveryFourth)),
                stage("parallel per core", in -> in.parallel(FanOut.perCore().withWindow(64), Object::toString)),
                stage("parallelUnordered", in -> in.parallelUnordered(FOUR.closingDiscarded(), element -> element)),
                stage("parallelPer ever-new keys", in -> in.parallelPer(element -> element.hashCode() / 3, DISCARDING, Object::toString)));
    }

    private static List<Shape> buffering() {
        return List.of(
                stage("batch", in -> in.batch(3)),
                stage("batch by time", in -> in.batch(3, ofDays(1))),
                stage("batchByWeight", in -> in.batchByWeight(5, _ -> 2L).batchByWeight(5, 2, _ -> 1L)),
                stage("batchByWeight and time", in -> in.batchByWeight(5, ofDays(1), _ -> 2L).batchByWeight(5, 2, ofDays(1), _ -> 1L)),
                stage("sliding", in -> in.sliding(3)),
                stage("buffer", in -> in.buffer(16)),
                stage("buffer that drops", in -> in.buffer(4, Overflow.DROP_OLDEST, _ -> {}).buffer(4, Overflow.DROP_NEWEST, _ -> {})),
                stage("throttle", in -> in.throttle(100, ofNanos(1))),
                stage("debounce", in -> in.debounce(ofDays(1))),
                stage("sample", in -> in.sample(ofDays(1))),
                stage("debounce and sample that emit", in -> in.debounce(ofNanos(1)).sample(ofNanos(1_000))),
                stage("idleTimeout", in -> in.idleTimeout(ofDays(1))));
    }

    private static List<Shape> combining() {
        return List.of(
                binary("merge", (in, other) -> in.merge(other)),
                binary("mergeSorted", (in, other) -> in.mergeSorted(Comparator.comparingInt(Object::hashCode), other)),
                binary("concat", (in, other) -> other.take(1).concat(in)),
                binary("interleave", (in, other) -> in.interleave(other)),
                binary("zip", (in, other) -> in.zip(other, (left, _) -> left)));
    }

    private static List<Shape> branching() {
        return List.of(
                stage("broadcast", in -> in.<Object>broadcast(all -> all, first -> first.take(1))),
                stage("broadcast into a graph", in -> in.broadcast(2, both -> both.get(0).merge(both.get(1)))),
                stage("broadcast in each inner pipeline of flatMap", in -> in.flatMap(element ->
                        Pipeline.of(element).broadcast(2, both -> both.get(0).zip(both.get(1), (left, _) -> left)))),
                stage("balance", in -> in.balance(3, branch -> branch)),
                stage("partition", in -> in.partition(element -> element.hashCode() % 3 == 0, (some, others) -> some.merge(others))),
                stage("groupBy few keys", in -> in.groupBy(element -> element.hashCode() % 2, 2, (_, group) -> group.take(100))),
                stage("groupByEvicting ever-new keys", in -> in.groupByEvicting(element -> element.hashCode() / 2, 4, (_, group) ->
                        Pipeline.using(() -> () -> {}, _ -> group))),
                stage("groupByEvicting keys that return", in ->
                        in.groupByEvicting(element -> element.hashCode() % 50, 4, (_, group) -> group.distinct())));
    }

    private static List<Program> remote() {
        return List.of(
                remote("parallel", (in, policy) -> in.parallel(policy, Elements::failEveryFourth)),
                remote("parallelUnordered", (in, policy) -> in.parallelUnordered(policy, Elements::failEveryFourth)),
                remote("parallelPer", (in, policy) -> in.parallelPer(number -> number / 3, policy, Elements::failEveryFourth)));
    }

    private static Program remote(String name, BiFunction<Pipeline<Long>, RemoteFanOut, Pipeline<?>> stage) {
        return Program.flat(name + " on a cluster", feed -> {
            TestCluster cluster = TestCluster.ofSlots(16, "a", "b");
            drain(stage.apply(feed.pipeline(), DISCARDING.withLimit(32).on(cluster)));
        });
    }
}
