package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.after;
import static dev.braid.test.drain.PipelineShape.SIZE;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.pipeline.Unfolded;
import dev.braid.test.VirtualTime;
import dev.braid.test.drain.Ledger.Element;
import dev.braid.test.drain.Ledger.Result;
import dev.braid.test.drain.PipelineShape.Option;
import dev.braid.test.drain.PipelineShape.Place;
import dev.braid.test.drain.PipelineShape.Sink;
import dev.braid.test.drain.PipelineShape.Trigger;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a pipeline of a given shape, runs it until it has drained, and keeps its {@link Ledger}. */
final class DrainedPipeline {

    private final PipelineShape shape;
    private final Attempts attempts;
    private final RandomGenerator random;
    private final Ledger ledger = new Ledger();
    private final CancellableContext context = Context.current().withCancel();
    private final IOException failure = new IOException("quota exceeded");

    /** One result for each element, so that a hedge's attempts return the same object. */
    private final Map<Integer, Result> resultsById = new ConcurrentHashMap<>();

    /** When the drain was requested, in milliseconds; written by the requesting thread. */
    private volatile long drainedAt = Long.MAX_VALUE;

    DrainedPipeline(PipelineShape shape, Attempts attempts, RandomGenerator random) {
        this.shape = shape;
        this.attempts = attempts;
        this.random = random;
    }

    void runAndCheck() throws InterruptedException {
        if (shape.trigger() == Trigger.REQUEST) {
            after(ofMillis(random.nextInt(100)), this::drain);
        }
        Throwable thrown = catchThrowable(() -> context.run(this::run));
        boolean isCancelled = context.isCancelled();
        Context.sleep(ofSeconds(1)); // lets the threads outside the pipeline finish, and a gatherer whose stream has failed
        attempts.checkPermits();
        if (isCancelled) {
            ledger.checkCancelled(thrown);
        } else {
            ledger.check(shape, thrown);
        }
    }

    private void drain() {
        drainedAt = Math.min(drainedAt, VirtualTime.elapsed().toMillis());
        context.drain();
        cancelSometimes();
    }

    private void cancelSometimes() {
        if (random.nextInt(4) == 0) {
            after(ofMillis(random.nextBoolean() ? 0 : random.nextInt(30)), context::cancel);
        }
    }

    private boolean isAfterDrain() {
        return VirtualTime.elapsed().toMillis() > drainedAt;
    }

    // Sinks

    private void run() throws Exception {
        Pipeline<Result> results = shape.sink() == Sink.GATHERER ? Pipeline.empty() : addStages(source(0));
        switch (shape.sink()) {
            case FOR_EACH -> results.forEach(this::receive);
            case PARALLEL -> results.forEach(FanOut.limit(2), this::receive);
            case ON_CALLER -> results.forEachOnCaller(this::receive);
            case COLLECT -> results.collect(Collectors.summingInt(this::receive));
            case REDUCE -> results.map(this::receive).reduce(FanOut.limit(2), (first, _) -> pause(first, 5));
            case WRITE -> results.writeTo(OutputStream.nullOutputStream(), result -> new byte[receive(result)]);
            case PUBLISHER -> subscribe(results.publisher());
            case GATHERER -> elements(0).gather(Pipeline.gatherer(this::addStages)).forEach(this::receive);
            case STREAM -> {
                try (Stream<Result> stream = results.stream()) {
                    stream.forEach(this::receive);
                }
            }
            case CHANNEL -> {
                Channel<Result> channel = Channel.unlimited();
                try {
                    results.into(channel);
                } finally {
                    var _ = catchThrowable(() -> channel.receiveEach(this::receive));
                }
            }
        }
    }

    private void subscribe(Flow.Publisher<Result> results) throws Exception {
        var end = new CompletableFuture<@Nullable Throwable>();
        results.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(Result result) {
                var _ = catchThrowable(() -> receive(result)); // a subscriber must not throw, even if it is cancelled
            }

            @Override
            public void onError(Throwable thrown) {
                end.complete(thrown);
            }

            @Override
            public void onComplete() {
                end.complete(null);
            }
        });
        if (end.get() instanceof Exception thrown) {
            throw thrown;
        }
    }

    private int receive(Result result) {
        ledger.received.add(result.id());
        return pause(result.id(), 8);
    }

    // Sources

    /** Returns a source whose IDs start at {@code from}. */
    private Pipeline<Element> source(int from) {
        int to = from + SIZE;
        return switch (shape.source()) {
            case LIST -> Pipeline.from(IntStream.range(from, to).mapToObj(Element::new).toList());
            case ITERATOR -> Pipeline.from(elements(from).iterator());
            case STREAM -> Pipeline.fromStream(() -> elements(open(from)).onClose(() -> close(from)));
            case USING -> Pipeline.using(() -> open(from), _ -> Pipeline.from(elements(from).iterator()), this::close);
            case UNFOLD -> Pipeline.unfold(from, id -> id == to ? Optional.empty() : Optional.of(new Unfolded<>(read(id), id + 1)));
            case GENERATOR -> Pipeline.generate(out -> {
                for (int id = from; id < to; id++) {
                    Context.sleep(ofMillis(random.nextInt(4)));
                    out.emit(take(id));
                }
            });
            case CHANNEL -> {
                Channel<Integer> channel = Channel.unlimited();
                IntStream.range(from, to).forEach(id -> after(ofMillis(3L * (id - from)), () -> channel.trySend(id)));
                after(ofMillis(3L * SIZE), channel::close);
                yield Pipeline.from(channel).map(this::take);
            }
            case PUBLISHER -> Pipeline.from(Pipeline.range(from, to).publisher()).map(id -> take(id.intValue()));
        };
    }

    private Stream<Element> elements(int from) {
        return IntStream.range(from, from + SIZE).mapToObj(this::read);
    }

    private Element read(int id) {
        if (isAfterDrain()) {
            ledger.takenAfterDrain.add(id);
        }
        if (shape.place() == Place.FLAT_MAP) { // which closes its input when an inner pipeline stops
            Context.runUnchecked(() -> Context.sleep(ofMillis(random.nextInt(3))));
            return take(id);
        }
        return take(pause(id, 3));
    }

    private Element take(int id) {
        ledger.taken.add(id);
        return new Element(id);
    }

    private int open(int resource) {
        ledger.openResources.add(resource);
        return resource;
    }

    private void close(Integer resource) {
        ledger.openResources.remove(/* element */ resource);
    }

    // Stages

    private Pipeline<Result> addStages(Pipeline<Element> elements) {
        Pipeline<Result> results = shape.after().addTo(placeFirstStage(shape.before().addTo(elements, random)), random);
        Pipeline<Result> stored = switch (shape.trigger()) {
            case REQUEST, REQUEST_BY_TASK, FAILURE -> results;
            case LATER_FAILURE -> addFailingStage(results);
            case LATER_FAILURE_IN_FLAT_MAP -> results.flatMap(result -> addFailingStage(Pipeline.of(result)));
            case LATER_FAILURE_IN_GROUP -> results.groupBy(result -> result.id() % 2, 2, (_, group) -> addFailingStage(group));
        };
        return stored.under(FanOut.unlimited().withObserver(ledger.observer));
    }

    private Pipeline<Result> placeFirstStage(Pipeline<Element> input) {
        return switch (shape.place()) {
            case MAIN_PATH -> parallel(input);
            case BALANCE -> input.balance(2, this::parallel);
            case PARTITION -> input.partition(element -> element.id() % 2 == 0, (a, b) -> parallel(a).merge(parallel(b)));
            case CONCATENATED_BRANCHES -> input.partition(element -> element.id() % 2 == 0, (a, b) -> parallel(a).concat(parallel(b)));
            case GROUP_BY -> input.groupBy(element -> element.id() % 2, 2, (_, group) -> parallel(group));
            case FLAT_MAP -> input.batch(6).flatMap(all -> parallel(Pipeline.from(all)));
            case MERGE -> parallel(input).merge(parallel(source(SIZE)));
            case INTERLEAVE -> parallel(input).interleave(parallel(source(SIZE)));
            case MERGE_SORTED -> parallel(input).mergeSorted(Comparator.comparingLong(_ -> 0), parallel(source(SIZE)));
            case CONCAT -> parallel(input).concat(parallel(source(SIZE)));
        };
    }

    private Pipeline<Result> parallel(Pipeline<Element> input) {
        FanOut plain = attempts.addTo(discarding(shape.option() == Option.PER_CORE ? FanOut.perCore() : FanOut.limit(3)));
        FanOut base = shape.trigger() == Trigger.FAILURE ? plain.drainingOnFailure() : plain;
        FanOut policy = switch (shape.option()) {
            case NONE, PER_CORE -> base;
            case THREAD_PER_TASK -> base.threadPerTask();
            case WINDOW -> base.withWindow(3);
            case HANDLER -> base.handlingUnstarted(Element.class, element -> ledger.unstarted.add(element.id()));
        };
        return switch (shape.order()) {
            case INPUT -> input.parallel(policy, this::work);
            case COMPLETION -> input.parallelUnordered(policy, this::work);
            case KEY -> input.parallelPer(element -> element.id() % 4, policy, this::work);
        };
    }

    private Pipeline<Result> addFailingStage(Pipeline<Result> results) {
        FanOut policy = discarding(FanOut.limit(2)).drainingOnFailure().handlingUnstarted(Result.class, this::giveUp);
        return results.parallelUnordered(policy, result -> {
            if (pause(result.id(), 20) == shape.triggering()) {
                giveUp(result);
                throw failure();
            }
            return result;
        });
    }

    private FanOut discarding(FanOut policy) {
        return policy.closingDiscarded(Result.class, this::giveUp);
    }

    private void giveUp(Result result) {
        ledger.givenUp.add(result.id());
    }

    private Result work(Element element) throws IOException, InterruptedException {
        int id = element.id();
        if (ledger.started.addIfAbsent(id) && isAfterDrain()) {
            ledger.startedAfterDrain.add(id);
        }
        if (attempts.hedges()) {
            Context.sleep(ofMillis(random.nextInt(20)));
        } else {
            pause(id, 20);
        }
        if (id == shape.triggering() && shape.trigger() == Trigger.REQUEST_BY_TASK) {
            drain();
        } else if (id == shape.triggering() && shape.trigger() == Trigger.FAILURE) {
            throw failure();
        }
        attempts.failSometimes(id);
        ledger.finished.addIfAbsent(FanOut.limit(1).map(List.of(element), Element::id).getFirst()); // a nested call must go on
        return resultsById.computeIfAbsent(id, Result::new);
    }

    private IOException failure() {
        ledger.failures.add(failure);
        cancelSometimes();
        return failure;
    }

    /** Takes a random time, and returns {@code id}. */
    private int pause(int id, int maxMillis) {
        try {
            Context.runUnchecked(() -> Context.sleep(ofMillis(random.nextInt(maxMillis))));
            return id;
        } catch (RuntimeException e) {
            ledger.interrupted.add(id);
            throw e;
        }
    }
}
