package dev.braid.pipeline.random;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Unfolded;
import dev.braid.pipeline.random.Graph.JoinKind;
import dev.braid.pipeline.random.Graph.ResourceUse;
import dev.braid.pipeline.random.Graph.Stage;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the pipeline that a {@link Graph} describes, with functions that report to a {@link RunMonitor}. */
final class PipelineBuilder {

    private final VirtualTimeHost host;
    private final RunMonitor monitor;

    PipelineBuilder(VirtualTimeHost host, RunMonitor monitor) {
        this.host = host;
        this.monitor = monitor;
    }

    Pipeline<Element> pipeline(Graph graph) {
        return with(source(graph.source()), graph.stages());
    }

    // Sources

    private Pipeline<Element> source(Graph.Source source) {
        Fn fn = source.fn();
        return switch (source.resourceUse()) {
            case NO_RESOURCE -> elements(source);
            case CLOSES, FAILS_TO_OPEN, FAILS_TO_CLOSE -> Pipeline.using(
                    () -> monitor.new Resource(fn, source.resourceUse() == ResourceUse.FAILS_TO_OPEN),
                    _ -> elements(source),
                    resource -> resource.close(fn, source.resourceUse() == ResourceUse.FAILS_TO_CLOSE));
        };
    }

    private Pipeline<Element> elements(Graph.Source source) {
        List<Integer> values = source.values();
        return switch (source.kind()) {
            case COLLECTION -> Pipeline.from(values).map(Element::new);
            case ITERATOR -> Pipeline.from(new Elements(source));
            case GENERATE -> Pipeline.generate(emitter -> {
                for (int i = 0; hasElement(source, i); i++) {
                    emitter.emit(new Element(values.get(i)));
                }
            });
            case UNFOLD -> Pipeline.unfold(
                    0,
                    i -> hasElement(source, i)
                            ? Optional.of(new Unfolded<>(new Element(values.get(i)), i + 1))
                            : Optional.<Unfolded<Element, Integer>>empty());
            case TICKS -> {
                int[] next = new int[1];
                yield Pipeline.ticks(Duration.ofMillis(3))
                        .take(values.size())
                        .map(_ -> new Element(values.get(next[0]++)));
            }
            case CHANNEL -> channel(source);
        };
    }

    /**
     * Returns whether the source has an element at index {@code i}. Sleeps for that element's delay, and throws if the source is set to
     * fail at that index.
     */
    private boolean hasElement(Graph.Source source, int i) throws Exception {
        monitor.countRequest();
        monitor.call(source.fn(), i, 1);
        if (i == source.failsAt()) {
            throw InjectedFailure.of(source.tag());
        }
        return i < source.values().size();
    }

    /** The iterator of a source; used by one thread at a time. */
    private final class Elements implements Iterator<Element> {

        private final Graph.Source source;
        private int at;
        private @Nullable Boolean more;

        Elements(Graph.Source source) {
            this.source = source;
        }

        @Override
        public boolean hasNext() {
            if (more == null) {
                try {
                    more = hasElement(source, at);
                } catch (Exception e) {
                    throw Sneaky.<RuntimeException>of(e);
                }
            }
            return more;
        }

        @Override
        public Element next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            more = null;
            return new Element(source.values().get(at++));
        }
    }

    /** Throws checked exceptions from methods that declare none. */
    static final class Sneaky {

        private Sneaky() {}

        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        static <X extends Throwable> RuntimeException of(Throwable thrown) throws X {
            throw (X) thrown;
        }
    }

    private Pipeline<Element> channel(Graph.Source source) {
        Channel<Element> channel = Channel.unlimited();
        host.threads("filler").newThread(() -> {
            for (int i = 0; i < source.values().size() && i != source.failsAt(); i++) {
                if (source.fn().millis(i) > 0) {
                    host.sleepUninterruptibly(Duration.ofMillis(source.fn().millis(i)));
                }
                if (!channel.trySend(new Element(source.values().get(i)))) {
                    monitor.addViolation("an unlimited channel has no room");
                }
            }
            if (source.failsAt() >= 0) {
                channel.close(new InjectedFailure(source.tag()));
            } else {
                channel.close();
            }
        }).start();
        return Pipeline.from(channel);
    }

    // Stages

    private Pipeline<Element> with(Pipeline<Element> elements, List<Stage> stages) {
        Pipeline<Element> pipeline = elements;
        for (int i = 0; i < stages.size(); i++) {
            pipeline = with(pipeline, stages.get(i));
        }
        return pipeline;
    }

    private Pipeline<Element> branch(Pipeline<Element> start, List<Stage> stages) {
        return with(start.map(Element::copy), stages);
    }

    private Pipeline<Element> with(Pipeline<Element> in, Stage stage) {
        return switch (stage) {
            case Stage.Each each -> each(in, each);
            case Stage.CountStage counting -> counting(in, counting);
            case Stage.TimeStage timed -> timed(in, timed);
            case Stage.FailureStage failed -> failed(in, failed.form(), failed.fn());
            case Stage.Parallel parallel -> parallel(in, parallel);
            case Stage.Join join -> join(join.joinKind(), in, pipeline(join.other()), join.fn());
            case Stage.Split split -> {
                Fn fn = split.fn();
                yield split.broadcast()
                        ? in.broadcast(2, both -> join(
                                split.joinKind(), branch(both.get(0), split.first()), branch(both.get(1), split.second()), fn))
                        : in.partition(
                                element -> fn.accepts(callAndGetValue(fn, element)),
                                (one, other) -> join(split.joinKind(), branch(one, split.first()), branch(other, split.second()), fn));
            }
            case Stage.UniformBranches(boolean balance, int n, Fn fn, List<Stage> branch) -> balance
                    ? in.balance(n, start -> mayStopEarly(branch(start, branch), fn))
                    : in.groupByEvicting(element -> fn.bucketOf(callAndGetValue(fn, element), 4), n, (_, start) -> branch(start, branch));
        };
    }

    /** Adds a stage that never stops to half of the branches, because {@code balance} then runs its input in a task. */
    private static Pipeline<Element> mayStopEarly(Pipeline<Element> branch, Fn fn) {
        return fn.id() % 2 == 0 ? branch.take(Long.MAX_VALUE) : branch;
    }

    /** Simulates a call to the function, which may sleep or fail for this element, and returns the element's value. */
    private int callAndGetValue(Fn fn, Element element) throws Exception {
        monitor.call(fn, element);
        return element.value();
    }

    private Pipeline<Element> each(Pipeline<Element> in, Stage.Each each) {
        Fn fn = each.fn();
        return switch (each.form()) {
            case MAP -> in.map(element -> new Element(fn.result(callAndGetValue(fn, element))));
            case FILTER -> in.filter(element -> fn.accepts(callAndGetValue(fn, element)));
            case PEEK -> in.peek(element -> monitor.call(fn, element));
            case TAKE_WHILE -> in.takeWhile(element -> fn.acceptsMost(callAndGetValue(fn, element)));
            case DROP_WHILE -> in.dropWhile(element -> fn.acceptsMost(callAndGetValue(fn, element)));
            case SCAN -> in.scan(new Element(0), (state, element) -> new Element(fn.combined(state.value(), callAndGetValue(fn, element))));
            case WEIGHT_BATCH -> in.batchByWeight(5, element -> (long) fn.bucketOf(callAndGetValue(fn, element), 4))
                    .flatMap(Pipeline::from);
            case FLAT_MAP -> in.flatMap(element -> {
                List<Integer> inner = ReferenceModel.inner(fn, callAndGetValue(fn, element));
                return Pipeline.using(
                        () -> monitor.new Resource(fn, false),
                        _ -> fn.id() % 2 == 0 ? Pipeline.from(inner).map(Element::new) : Pipeline.from(inner).buffer(2).map(Element::new),
                        resource -> resource.close(fn, false));
            });
        };
    }

    private static Pipeline<Element> counting(Pipeline<Element> in, Stage.CountStage counting) {
        int n = counting.n();
        return switch (counting.form()) {
            case TAKE -> in.take(n);
            case DROP -> in.drop(n);
            case DISTINCT -> in.distinct(element -> Math.floorMod(element.value(), n));
            case DISTINCT_WITHIN -> in.distinctWithin(n, element -> Math.floorMod(element.value(), 3));
            case BATCH -> in.batch(n).flatMap(Pipeline::from);
            case SLIDING -> in.sliding(n).map(list -> new Element(list.stream().map(Element::value).toList().hashCode()));
            case BUFFER -> in.buffer(n);
            case DROP_OLDEST, DROP_NEWEST -> in.buffer(n, counting.overflow(), _ -> {});
        };
    }

    private static Pipeline<Element> timed(Pipeline<Element> in, Stage.TimeStage timed) {
        Duration time = Duration.ofMillis(timed.millis());
        return switch (timed.form()) {
            case BATCH -> in.batch(timed.n(), time).flatMap(Pipeline::from);
            case WEIGHT_BATCH -> in.batchByWeight(timed.n(), time, element -> (long) Math.floorMod(element.value(), 3)).flatMap(Pipeline::from);
            case IDLE_TIMEOUT -> in.idleTimeout(Duration.ofDays(1));
            case THROTTLE -> in.throttle(timed.n(), time);
            case DEBOUNCE -> in.debounce(time);
            case SAMPLE -> in.sample(time);
        };
    }

    private Pipeline<Element> failed(Pipeline<Element> in, Stage.FailureStage.Form form, Fn fn) {
        return switch (form) {
            case OUTCOMES -> in.outcomes().map(outcome -> new Element(switch (outcome) {
                case Outcome.Success<Element>(Element element, int attempts) -> ReferenceModel.encode(element.value(), attempts);
                case Outcome.Failure<Element>(Throwable thrown, int attempts) -> ReferenceModel.encode(tag(thrown), attempts);
                case Outcome.Cancelled<Element> cancelled -> cancelled.hashCode();
            }));
            case RECOVER -> in.recover(thrown -> {
                monitor.call(fn, tag(thrown).hashCode(), 1);
                return new Element(fn.recovered(tag(thrown)));
            });
            case DROP_FAILED -> in.dropFailed(thrown -> monitor.call(fn, tag(thrown).hashCode(), 1));
            case MAP_ERROR -> in.mapError(thrown -> new InjectedFailure(RunMonitor.mappedTag(tag(thrown))));
        };
    }

    private static String tag(Throwable thrown) {
        return String.valueOf(RunMonitor.tag(thrown));
    }

    private Pipeline<Element> parallel(Pipeline<Element> in, Stage.Parallel stage) {
        Fn fn = stage.fn();
        FanOut policy = stage.limit() == 0 ? FanOut.unlimited() : FanOut.limit(stage.limit());
        policy = stage.window() == 0 ? policy : policy.withWindow(stage.window());
        policy = stage.attempts() == 1 ? policy : policy.withRetry(Retry.times(stage.attempts() - 1).backoff(Duration.ofMillis(1)));
        policy = stage.timeoutMillis() == 0 ? policy : policy.withTaskTimeout(Duration.ofMillis(stage.timeoutMillis()));
        return switch (stage.order()) {
            case INPUT -> in.parallel(policy, element -> new Element(fn.result(callAndGetValue(fn, element))));
            case COMPLETION -> in.parallelUnordered(policy, element -> new Element(fn.result(callAndGetValue(fn, element))));
            case KEY -> in.parallelPer(
                    element -> fn.bucketOf(element.value(), 3), policy, element -> new Element(fn.result(callAndGetValue(fn, element))));
        };
    }

    private Pipeline<Element> join(JoinKind joinKind, Pipeline<Element> one, Pipeline<Element> other, Fn fn) {
        return switch (joinKind) {
            case MERGE -> one.merge(other);
            case CONCAT -> one.concat(other);
            case INTERLEAVE -> one.interleave(other);
            case SORTED -> one.mergeSorted(Comparator.comparingInt(Element::value), other);
            case ZIP -> one.zip(other, (left, right) -> new Element(fn.combined(callAndGetValue(fn, left), right.value())));
        };
    }
}
