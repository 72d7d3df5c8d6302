package dev.braid.pipeline.ownership;

import static dev.braid.pipeline.ownership.Ledger.USED;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.ownership.LedgerPipeline.Injected;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherer;
import java.util.stream.Stream;

/**
 * One way to use a stage. A result is marked as received in the ledger when a function of the stage keeps, transforms or rejects the
 * result, or throws while processing it.
 *
 * @param name starts with the name of the stage's method
 */
record StageShape(String name, UnaryOperator<LedgerPipeline> add) {

    private static final FanOut TWO = FanOut.limit(2);
    private static final String BAD_KEY = "bad key";

    static List<StageShape> all() {
        List<StageShape> all = new ArrayList<>();
        List.of(sequential(), parallel(), buffering(), combining(), branching(), throwingKeys()).forEach(all::addAll);
        return all;
    }

    private static StageShape of(String name, BiFunction<LedgerPipeline, Pipeline<Object>, Pipeline<?>> stage) {
        return new StageShape(name, line -> line.with(stage.apply(line, line.pipeline())));
    }

    private static StageShape skipping(String name, BiFunction<LedgerPipeline, Pipeline<Object>, Pipeline<?>> stage) {
        return of(name, (line, in) -> line.skipping(in, all -> stage.apply(line, all)));
    }

    private static List<StageShape> sequential() {
        return List.of(
                of("named", (_, in) -> in.named("stage")),
                of("map that passes on", (_, in) -> in.map(each -> each)),
                of("map that receives", (line, in) -> in.map(each -> line.sometimes() ? line.receive(each) : each)),
                of("peek", (_, in) -> in.peek(_ -> {})),
                of("filter", (line, in) -> in.filter(each -> !rejects(line, each))),
                of("takeWhile", (line, in) -> in.takeWhile(each -> line.ledger().size() < 9 || !rejects(line, each))),
                of("dropWhile", (line, in) -> in.dropWhile(each -> rejects(line, each))),
                of("take", (_, in) -> in.take(3)),
                skipping("drop", (_, in) -> in.drop(2)),
                skipping("distinct", (_, in) -> in.distinct()),
                skipping("distinct by key", (line, in) -> in.distinct(_ -> line.ledger().nextCall() % 4)),
                skipping("distinctWithin", (line, in) -> in.distinctWithin(2, _ -> line.ledger().nextCall() % 3)),
                of("flatMap", (line, in) -> in.flatMap(each -> Pipeline.of(line.receive(each)))),
                of("flatMapAll that receives", (line, in) -> in.flatMapAll(each -> List.of(line.receive(each), USED))),
                of("flatMapAll that repeats", (_, in) -> in.flatMapAll(each -> List.of(each, USED, each))),
                of("scan that passes on", (_, in) -> in.<Object>scan(USED, (_, each) -> each)),
                of("scan that keeps the first", (line, in) -> in.<Object>scan(USED, (first, each) -> {
                    if (first.equals(USED) || first == each) {
                        return each;
                    }
                    line.receive(each);
                    return first;
                })),
                of("gather", (line, in) -> in.gather(Gatherer.<Object, Object>of(
                        (_, each, out) -> line.sometimes() ? out.push(line.receive(each)) : Stream.of(each, each).allMatch(out::push)))),
                of("collecting", (line, in) -> in.collecting(line.receiving())),
                of("outcomes", (_, in) -> in.outcomes()),
                of("recover", (line, in) -> in.peek(each -> throwSometimes(line, each)).mapError(failure -> failure).recover(_ -> USED)),
                of("mapError", (_, in) -> in.mapError(failure -> failure)),
                of("dropFailed", (line, in) -> in.peek(each -> throwSometimes(line, each)).dropFailed(_ -> {})));
    }

    private static List<StageShape> parallel() {
        return List.of(
                new StageShape("parallel that inserts", line -> line.inserting(line.table() + 1, line::receive)),
                of("parallel that passes on", (_, in) -> in.parallel(TWO, each -> each)),
                of("parallel with a hedge and retries", (line, in) -> in.parallel(
                        TWO.withHedge(ofMillis(1)).withRetry(Retry.times(1).onResult(_ -> true).returningLastResult()), each -> {
                            line.workUninterruptibly();
                            return each;
                        })),
                of("parallelUnordered that tolerates", (line, in) -> in.parallelUnordered(TWO.toleratingAll(), each -> {
                    throwSometimes(line, each);
                    return each;
                })),
                of("parallelPer", (line, in) -> in.parallelPer(_ -> 0, TWO, each -> {
                    line.workUninterruptibly();
                    return each;
                })),
                of("parallelPer with handlingUnstarted", (line, in) -> in.parallelPer(
                        _ -> 0, TWO.handlingUnstarted(Object.class, line::receive), each -> {
                            line.workUninterruptibly();
                            return each;
                        })));
    }

    private static List<StageShape> buffering() {
        return List.of(
                of("batch", (_, in) -> in.batch(3)),
                of("batch by time", (_, in) -> in.batch(3, ofMillis(2))),
                of("batchByWeight", (_, in) -> in.batchByWeight(5, _ -> 2L)),
                skipping("sliding", (_, in) -> in.sliding(3)),
                of("buffer", (_, in) -> in.buffer(2)),
                of("buffer that drops", (line, in) -> in.buffer(1, Overflow.DROP_OLDEST, line::receive).throttle(1, ofMillis(2))),
                of("throttle", (_, in) -> in.throttle(1, ofMillis(3))),
                skipping("debounce", (_, in) -> in.debounce(ofMillis(2))),
                skipping("sample", (_, in) -> in.sample(ofMillis(3))),
                of("idleTimeout", (_, in) -> in.idleTimeout(ofDays(1))));
    }

    private static List<StageShape> combining() {
        return List.of(
                of("merge", (line, in) -> in.merge(line.sibling())),
                of("mergeSorted", (line, in) -> in.mergeSorted((_, _) -> line.sometimes() ? 1 : -1, line.sibling())),
                of("concat", (line, in) -> in.take(2).concat(line.sibling())),
                of("interleave", (line, in) -> in.interleave(line.sibling())),
                of("zip that receives", (line, in) -> in.zip(line.sibling(), (left, right) -> line.receive(List.of(left, right)))),
                of("zip that passes on", (line, in) -> line.sibling().zip(in, (left, right) -> {
                    line.receive(left);
                    return right;
                })));
    }

    private static List<StageShape> branching() {
        return List.of(
                of("broadcast that keeps and samples", (line, in) -> in.<Object>broadcast(
                        all -> all.parallel(TWO, each -> each),
                        progress -> line.skipping(progress, all -> all.sample(ofMillis(5)).drop(Long.MAX_VALUE)))),
                of("broadcast that stops early", (line, in) -> in.<Object>broadcast(
                        first -> first.take(1), rest -> line.skipping(rest, all -> all.drop(3)).take(2))),
                of("broadcast into zip", (_, in) -> in.broadcast(2, both -> both.get(0).zip(both.get(1), (left, _) -> left))),
                of("balance", (_, in) -> in.balance(2, branch -> branch.batch(2).take(2))),
                of("partition", (line, in) -> in.partition(_ -> line.sometimes(), (some, others) -> some.merge(others.take(1)))),
                of("groupByEvicting", (line, in) -> in.groupByEvicting(_ -> line.ledger().nextCall() % 3, 2, (_, group) -> group)),
                of("groupBy that stops early", (line, in) -> in.groupBy(_ -> line.sometimes(), 2, (_, group) -> group.take(1))));
    }

    /** Returns the stages whose key function sometimes throws, combined with the different ways of handling those failures. */
    private static List<StageShape> throwingKeys() {
        List<Map.Entry<String, BiFunction<LedgerPipeline, Pipeline<Object>, Pipeline<?>>>> stages = List.of(
                Map.entry("distinct", (line, in) -> line.skipping(in, rows -> rows.distinct(_ -> key(line)))),
                Map.entry("parallelPer", (line, in) -> in.parallelPer(_ -> key(line), TWO, each -> each)),
                Map.entry("batchByWeight", (line, in) -> in.batchByWeight(5, _ -> key(line) % 2)),
                Map.entry("partition", (line, in) -> in.partition(_ -> key(line) % 2 == 0, Pipeline::merge)),
                Map.entry("groupBy", (line, in) -> in.groupBy(_ -> key(line) % 2, 2, (_, group) -> group)),
                Map.entry("mergeSorted", (line, in) -> in.mergeSorted((_, _) -> key(line) % 2 == 0 ? 1 : -1, line.sibling())));
        List<StageShape> all = new ArrayList<>();
        for (var stage : stages) {
            String name = stage.getKey() + " whose key throws, ";
            all.add(of(name + "to a listener", (line, in) -> stage.getValue().apply(line, in).dropFailed((element, failure) -> {
                if (BAD_KEY.equals(failure.getMessage())) { // other failing functions have already updated the ledger
                    line.receive(element);
                }
            })));
            all.add(of(name + "to outcomes", (line, in) -> stage.getValue().apply(line, in).outcomes()));
        }
        all.add(of("parallelPer whose key throws, tolerated", (line, in) ->
                in.parallelPer(_ -> key(line), TWO.toleratingAll(), each -> each)));
        all.add(of("distinct whose key throws, to recover", (line, in) ->
                line.skipping(in, rows -> rows.distinct(_ -> key(line))).recover(_ -> USED)));
        all.add(of("groupByEvicting whose key throws, dropped", (line, in) ->
                in.groupByEvicting(_ -> key(line), 2, (_, group) -> group).dropFailed(_ -> {})));
        return all;
    }

    private static long key(LedgerPipeline line) {
        if (line.sometimes()) {
            throw new Injected(BAD_KEY);
        }
        return line.ledger().nextCall();
    }

    private static boolean rejects(LedgerPipeline line, Object element) {
        boolean rejects = line.sometimes();
        if (rejects) {
            line.receive(element);
        }
        return rejects;
    }

    private static void throwSometimes(LedgerPipeline line, Object element) {
        if (rejects(line, element)) {
            throw new Injected("bad element");
        }
    }

    /** Returns whether the stage may leave some of its input unread. */
    boolean stopsEarly() {
        return name.matches("take.*|concat|zip.*|balance|partition|.* stops early");
    }

    String method() {
        return name.split(" ", 2)[0];
    }

    @Override
    public String toString() {
        return name;
    }
}
