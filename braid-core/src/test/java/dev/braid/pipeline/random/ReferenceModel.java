package dev.braid.pipeline.random;

import static dev.braid.pipeline.random.Flow.Amount.ALL;
import static dev.braid.pipeline.random.Flow.Amount.NONE;
import static dev.braid.pipeline.random.Flow.Amount.PREFIX;
import static dev.braid.pipeline.random.Flow.Amount.SOME;

import dev.braid.pipeline.random.Flow.Item;
import dev.braid.pipeline.random.Flow.Step;
import dev.braid.pipeline.random.Graph.ResourceUse;
import dev.braid.pipeline.random.Graph.Stage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A list-based model that computes the expected output of a random pipeline, to the extent that the pipeline's {@link Graph} determines
 * that output.
 */
final class ReferenceModel {

    private ReferenceModel() {}

    static Flow of(Graph graph, boolean handled) {
        return flowThrough(graph.stages(), source(graph.source()), handled);
    }

    private static Flow source(Graph.Source source) {
        if (source.resourceUse() == ResourceUse.FAILS_TO_OPEN) {
            return Flow.of(List.of()).withAmounts(NONE, ALL, Set.of("open" + source.fn().id()));
        }
        List<Item> items = source.values().stream().map(Item::new).toList();
        return source.failsAt() < 0
                ? Flow.of(items)
                : Flow.of(items.subList(0, source.failsAt())).withAmounts(NONE, ALL, Set.of(source.tag()));
    }

    private static Flow flowThrough(List<Stage> stages, Flow in, boolean handledBehind) {
        Flow flow = in;
        for (int i = 0; i < stages.size() && flow.known(); i++) {
            boolean handled = Graph.handles(stages, i + 1, handledBehind);
            boolean behindParallel = i > 0 && stages.get(i - 1) instanceof Stage.Parallel;
            flow = switch (stages.get(i)) {
                case Stage.Each each -> flowOfEach(each, flow, handled);
                case Stage.CountStage counting -> Sequences.counting(counting, flow);
                case Stage.TimeStage timed -> flowOfTimed(timed, flow);
                case Stage.FailureStage failed -> flowOfFailed(failed, flow, behindParallel);
                case Stage.Parallel parallel -> flowOfParallel(parallel, flow, handled);
                case Stage.Join join -> ExpectedJoins.join(join.joinKind(), flow, of(join.other(), handled), join.fn(), handled);
                case Stage.Split split -> flowOfSplit(split, flow, handled);
                case Stage.UniformBranches branches -> flowOfBranches(branches, flow, handled);
            };
        }
        return flow;
    }

    private static Function<Item, Step> values(Fn fn, boolean handled, Function<Integer, List<Integer>> function) {
        return item -> item.isFailed()
                ? Step.of(item.withAttempts(1))
                : fn.fails(item.value())
                        ? Step.failing(fn.tag(item.value()), handled)
                        : new Step(function.apply(item.value()).stream().map(Item::new).toList(), null);
    }

    /** Returns the values that a flatMap stage produces for an element. */
    static List<Integer> inner(Fn fn, int value) {
        return IntStream.range(0, fn.bucketOf(value, 4)).mapToObj(i -> fn.result(value) + i).toList();
    }

    private static Flow flowOfEach(Stage.Each stage, Flow in, boolean handled) {
        Fn fn = stage.fn();
        return switch (stage.form()) {
            case MAP -> in.each(values(fn, handled, value -> List.of(fn.result(value))));
            case FILTER -> in.each(values(fn, handled, value -> fn.accepts(value) ? List.of(value) : List.of()));
            case FLAT_MAP -> in.each(values(fn, handled, value -> inner(fn, value)));
            case PEEK, WEIGHT_BATCH -> in.each(values(fn, handled, List::of));
            case TAKE_WHILE -> Sequences.takeWhile(in, fn, handled);
            case DROP_WHILE -> in.isDense()
                    ? in.each(Sequences.droppingWhile(fn, handled))
                    : fn.failing() > 0 ? Flow.UNKNOWN : in.subset(); // the order is unknown, so any item may be tested
            case SCAN -> in.isDense() ? in.each(Sequences.scanning(fn, handled)) : Flow.UNKNOWN;
        };
    }

    private static Flow flowOfTimed(Stage.TimeStage stage, Flow in) {
        return switch (stage.form()) {
            case BATCH, WEIGHT_BATCH, IDLE_TIMEOUT, THROTTLE -> in;
            case DEBOUNCE, SAMPLE -> {
                int minimum = in.beforeEnd() == ALL && in.values() > 0 ? 1 : 0;
                Flow subset = in.subset();
                yield new Flow(subset.strands(), subset.beforeEnd(), subset.beforeFailure(), subset.failures(), minimum, true);
            }
        };
    }

    /** Encodes an outcome as the value of an element. */
    static int encode(int value, int attempts) {
        return value * 3 + attempts;
    }

    static int encode(String failure, int attempts) {
        return failure.hashCode() * 5 + attempts;
    }

    private static Flow flowOfFailed(Stage.FailureStage stage, Flow in, boolean behindParallel) {
        Fn fn = stage.fn();
        return switch (stage.form()) {
            case OUTCOMES -> in.each(item -> {
                int attempts = behindParallel ? item.attempts() : 1;
                String failure = item.failure();
                return Step.of(new Item(failure == null ? encode(item.value(), attempts) : encode(failure, attempts)));
            });
            case RECOVER -> in.each(item -> {
                String failure = item.failure();
                return failure == null
                        ? Step.of(item)
                        : fn.fails(failure.hashCode())
                                ? Step.failing(fn.tag(failure.hashCode()), false)
                                : Step.of(new Item(fn.recovered(failure)));
            });
            case DROP_FAILED -> in.each(item -> {
                String failure = item.failure();
                return failure == null
                        ? Step.of(item)
                        : fn.fails(failure.hashCode())
                                ? Step.failing(fn.tag(failure.hashCode()), false)
                                : Step.of();
            });
            case MAP_ERROR -> in.each(item -> Step.of(item.isFailed() ? Item.failed("m:" + item.failure()) : item))
                    .mapFailures(RunMonitor::mappedTag);
        };
    }

    // Parallel stages

    private static Flow flowOfParallel(Stage.Parallel stage, Flow in, boolean handled) {
        Set<String> failing = new HashSet<>();
        Function<Item, Step> function = item -> {
            if (item.isFailed()) {
                return Step.of(item.withAttempts(1));
            }
            Item result = result(stage, item.value());
            String failure = result.failure();
            if (failure == null || handled) {
                return Step.of(result);
            }
            return new Step(List.of(), failure);
        };
        for (Item item : in.items()) {
            String failure = function.apply(item).failure();
            if (failure != null) {
                failing.add(failure);
            }
        }
        Flow out = in.each(function);
        if (stage.order() == Stage.Parallel.Order.INPUT) {
            return failing.isEmpty()
                    ? out
                    : out.withAmounts(out.beforeEnd(), out.beforeFailure().atMost(PREFIX), Flow.union(in.failures(), failing));
        }
        Flow all = failing.isEmpty() ? in.each(function) : in.subset().each(function);
        Flow ending = failing.isEmpty()
                ? all
                : all.withAmounts(in.beforeEnd() == ALL ? NONE : in.beforeEnd().atMost(SOME), SOME, Flow.union(in.failures(), failing));
        if (stage.order() == Stage.Parallel.Order.COMPLETION || in.items().stream().anyMatch(Item::isFailed)) {
            return ending.shuffled();
        }
        List<List<Item>> byKey = new ArrayList<>();
        for (List<Item> strand : in.strands()) {
            for (int key = 0; key < 3; key++) {
                int wanted = key;
                byKey.add(strand.stream()
                        .filter(item -> stage.fn().bucketOf(item.value(), 3) == wanted)
                        .flatMap(item -> function.apply(item).items().stream())
                        .toList());
            }
        }
        return ending.with(byKey).withAmounts(
                ending.beforeEnd().unordered(), ending.beforeFailure().unordered(), ending.failures());
    }

    private static Item result(Stage.Parallel stage, int value) {
        Fn fn = stage.fn();
        if (stage.timeoutMillis() > 0 && fn.millis(value) > stage.timeoutMillis()) {
            return new Item(0, "timeout", stage.attempts());
        }
        int failsFirst = fn.initialFailureCount(value);
        return fn.fails(value) || failsFirst >= stage.attempts()
                ? new Item(0, fn.tag(value), stage.attempts())
                : new Item(fn.result(value), null, failsFirst + 1);
    }

    // Branches

    private static boolean endsEarly(List<Stage> stages) {
        return stages.stream().anyMatch(stage -> switch (stage) {
            case Stage.CountStage counting -> counting.form() == Stage.CountStage.Form.TAKE;
            case Stage.Each each -> each.form() == Stage.Each.Form.TAKE_WHILE;
            case Stage.Join join -> join.joinKind() == Graph.JoinKind.ZIP;
            default -> false;
        });
    }

    /** Returns whether a branch appends another source, which it skips if its input has failed. */
    private static boolean hasTrailer(List<Stage> stages) {
        return stages.stream().anyMatch(stage -> switch (stage) {
            case Stage.Join join -> join.joinKind() == Graph.JoinKind.CONCAT;
            case Stage.Split split -> hasTrailer(split.first()) || hasTrailer(split.second());
            case Stage.UniformBranches branches -> hasTrailer(branches.branch());
            default -> false;
        });
    }

    /**
     * Returns the flow after the branches have joined. If the input fails, the branches first deliver the elements that they already have,
     * and then the failure is thrown.
     */
    private static Flow flowAfterJoin(Flow in, Flow joined, boolean early) {
        if (!joined.known() || in.failures().isEmpty()) {
            return joined;
        }
        return joined.withAmounts(
                in.beforeEnd() == NONE && !early ? NONE : joined.beforeEnd(),
                joined.beforeEnd().or(joined.beforeFailure()),
                Flow.union(in.failures(), joined.failures()));
    }

    private static Flow flowOfSplit(Stage.Split split, Flow in, boolean handled) {
        Flow routed = split.broadcast() ? in : in.each(values(split.fn(), Graph.handles(List.of(split), 0, handled), List::of));
        if (!routed.failures().isEmpty() && hasTrailer(List.of(split))) {
            return Flow.UNKNOWN;
        }
        Flow clean = routed.withoutFailures();
        Flow one = split.broadcast() ? clean : clean.each(item -> isFirst(split, item) ? Step.of(item) : Step.of());
        Flow other = split.broadcast() ? clean : clean.each(item -> isFirst(split, item) ? Step.of() : Step.of(item));
        Flow joined = ExpectedJoins.join(
                split.joinKind(),
                flowThrough(split.first(), one, handled),
                flowThrough(split.second(), other, handled),
                split.fn(),
                handled);
        boolean early = split.joinKind() == Graph.JoinKind.ZIP || endsEarly(split.first()) || endsEarly(split.second());
        Flow flow = flowAfterJoin(routed, joined, early);
        boolean mayBeStuck = split.joinKind() != Graph.JoinKind.MERGE && in.items().size() > 256;
        if (!mayBeStuck || !flow.known()) {
            return flow;
        }
        boolean must = split.broadcast()
                && split.joinKind() == Graph.JoinKind.CONCAT
                && split.first().isEmpty()
                && in.isDense()
                && !in.mayStopAnywhere();
        Flow stuck = flow.orFailing(Set.of("stuck"));
        return must ? stuck.withAmounts(NONE, stuck.beforeFailure(), Set.of("stuck")) : stuck;
    }

    private static boolean isFirst(Stage.Split split, Item item) {
        return item.isFailed() || split.fn().accepts(item.value());
    }

    private static Flow flowOfBranches(Stage.UniformBranches branches, Flow in, boolean handled) {
        Fn fn = branches.fn();
        if ((!in.failures().isEmpty() || fn.failing() > 0) && hasTrailer(branches.branch())) {
            return Flow.UNKNOWN;
        }
        if (branches.balance()) {
            return flowAfterJoin(in, flowThrough(branches.branch(), in.withoutFailures().shuffled(), handled), false);
        }
        Flow routed = in.each(values(fn, handled, List::of));
        Flow passing = routed.withoutFailures();
        Flow clean = passing.each(item -> item.isFailed() ? Step.of() : Step.of(item)); // failed elements belong to no group
        List<List<Item>> groups = new ArrayList<>(Collections.nCopies(4, List.of()));
        boolean keepsOrder = branches.n() >= 4 && clean.isSingle() && clean.items().stream().noneMatch(Item::isFailed);
        if (keepsOrder) {
            for (int i = 0; i < 4; i++) {
                int key = i;
                groups.set(i, clean.items().stream().filter(item -> fn.bucketOf(item.value(), 4) == key).toList());
            }
        }
        Flow grouped = keepsOrder
                ? clean.with(groups).withAmounts(clean.beforeEnd().unordered(), NONE, Set.of())
                : clean.shuffled();
        Flow failed = passing.each(item -> item.isFailed() ? Step.of(item.withAttempts(1)) : Step.of()).shuffled();
        Flow joined = flowThrough(branches.branch(), grouped, handled);
        Flow withFailed = failed.items().isEmpty()
                ? joined
                : ExpectedJoins.join(Graph.JoinKind.MERGE, joined, failed, fn, handled);
        return flowAfterJoin(routed, withFailed, false);
    }

    /** Stages whose result for an element depends on the preceding elements. */
    private static final class Sequences {

        private static Flow counting(Stage.CountStage stage, Flow in) {
            int n = stage.n();
            return switch (stage.form()) {
                case BATCH, BUFFER -> in;
                case DROP_OLDEST, DROP_NEWEST -> in.subset();
                case TAKE -> take(in, n);
                case DROP -> {
                    int[] left = {n};
                    yield in.isDense() ? in.each(item -> !item.isFailed() && left[0]-- > 0 ? Step.of() : Step.of(item)) : in.subset();
                }
                case DISTINCT -> {
                    Set<Integer> seen = new HashSet<>();
                    yield in.isDense()
                            ? in.each(item -> item.isFailed() || seen.add(Math.floorMod(item.value(), n)) ? Step.of(item) : Step.of())
                            : in.subset();
                }
                case DISTINCT_WITHIN -> {
                    var last = new ArrayDeque<Integer>();
                    yield in.isDense()
                            ? in.each(item -> item.isFailed() || isNew(last, item.value(), n) ? Step.of(item) : Step.of())
                            : in.subset();
                }
                case SLIDING -> {
                    var last = new ArrayDeque<Integer>();
                    yield in.isDense() ? in.each(item -> item.isFailed() ? Step.of(item) : slid(last, item.value(), n)) : Flow.UNKNOWN;
                }
            };
        }

        private static boolean isNew(ArrayDeque<Integer> last, int value, int n) {
            int key = Math.floorMod(value, 3);
            boolean isNew = !last.contains(key);
            last.add(key);
            if (last.size() > n) {
                last.remove();
            }
            return isNew;
        }

        private static Step slid(ArrayDeque<Integer> last, int value, int n) {
            last.add(value);
            if (last.size() > n) {
                last.remove();
            }
            return last.size() == n ? Step.of(new Item(List.copyOf(last).hashCode())) : Step.of();
        }

        static Flow take(Flow in, int n) {
            int values = in.values();
            if (values < n) {
                return in;
            }
            if (in.isDense()) {
                int end = 0;
                for (int taken = 0; taken < n; end++) {
                    taken += in.items().get(end).isFailed() ? 0 : 1;
                }
                return in.cut(end);
            }
            Flow subset = in.subset();
            int minimum = in.beforeEnd().or(in.beforeFailure()) == ALL ? n : Math.min(n, in.minimum());
            return new Flow(subset.strands(), SOME, subset.beforeFailure(), subset.failures(), minimum, true);
        }

        private static Flow takeWhile(Flow in, Fn fn, boolean handled) {
            if (!in.isDense()) {
                Flow tested = in.each(values(fn, handled, List::of)).subset();
                return tested.withAmounts(SOME, SOME, tested.failures());
            }
            List<Item> items = in.items();
            int end = -1;
            for (int i = 0; i < items.size() && end < 0; i++) {
                Item item = items.get(i);
                if (!item.isFailed() && !fn.fails(item.value()) && !fn.acceptsMost(item.value())) {
                    end = i;
                } else if (!item.isFailed() && fn.fails(item.value()) && !handled) {
                    break;
                }
            }
            return in.cut(end).each(values(fn, handled, List::of));
        }

        private static Function<Item, Step> droppingWhile(Fn fn, boolean handled) {
            boolean[] through = new boolean[1];
            return item -> {
                if (item.isFailed()) {
                    return Step.of(item.withAttempts(1));
                }
                if (!through[0] && fn.fails(item.value())) {
                    return Step.failing(fn.tag(item.value()), handled);
                }
                through[0] |= !fn.acceptsMost(item.value());
                return through[0] ? Step.of(item.withAttempts(1)) : Step.of();
            };
        }

        private static Function<Item, Step> scanning(Fn fn, boolean handled) {
            int[] state = new int[1];
            return item -> {
                if (item.isFailed()) {
                    return Step.of(item.withAttempts(1));
                }
                if (fn.fails(item.value())) {
                    return Step.failing(fn.tag(item.value()), handled);
                }
                state[0] = fn.combined(state[0], item.value());
                return Step.of(new Item(state[0]));
            };
        }
    }

    /** Returns the part of a flow that a sink sees if it stops after {@code n} elements. */
    static Flow taking(Flow in, int n) {
        return in.known() ? Sequences.take(in, n) : in;
    }

    /** Returns the part of a flow that the consumer {@code fn} processes before failing, or the whole flow if {@code fn} never fails. */
    static Flow consumed(Flow in, Fn fn) {
        return in.each(values(fn, false, List::of));
    }

    /** Returns the part of a flow that a predicate accepts before it rejects an element or fails. */
    static Flow tested(Flow in, Fn fn) {
        return in.known() ? Sequences.takeWhile(in, fn, false) : in;
    }
}
