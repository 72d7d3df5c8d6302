package dev.braid.spec;

import static dev.braid.support.Blocking.awaitIgnoringInterrupts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Blocking;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No matter how a call terminates, each result goes either to the caller or to the discard action, exactly once. The test uses small,
 * randomized runs on real threads.
 */
class DiscardedSpecTest {

    private static final int RUNS = 50;

    /** The event that stops a call, unless the call finishes first. */
    enum End {
        NOTHING,
        FAILURE,
        CANCEL,
        INTERRUPT,
        DEADLINE
    }

    /** A result that counts how often it is received and discarded. */
    private static final class Item {

        private final AtomicInteger received = new AtomicInteger();
        private final AtomicInteger discarded = new AtomicInteger();

        @Override
        public String toString() {
            return "received " + received + " times, discarded " + discarded + " times";
        }
    }

    /** Runs a form or a pipeline. Every result that reaches the caller is passed to {@code receiver}. */
    @FunctionalInterface
    private interface Call {

        void run(FanOut policy, List<Integer> tasks, TaskFunction<Integer, Item, Exception> function, Consumer<Item> receiver)
                throws Exception;
    }

    private static final Map<String, Call> CALLS = Map.ofEntries(
            Map.entry("map", (policy, tasks, function, receiver) -> policy.map(tasks, function).forEach(receiver)),
            Map.entry("map of an iterator", (policy, tasks, function, receiver) ->
                    policy.map(tasks.iterator(), function).forEach(receiver)),
            Map.entry("map of a map", (policy, tasks, function, receiver) ->
                    policy.map(byKey(tasks), function).values().forEach(receiver)),
            Map.entry("outcomes", (policy, tasks, function, receiver) -> {
                for (Outcome<Item> outcome : policy.withPartialOnDeadline().outcomes(tasks, function)) {
                    if (outcome instanceof Outcome.Success<Item>(Item item, _)) {
                        receiver.accept(item);
                    }
                }
            }),
            Map.entry("firstSuccess", (policy, tasks, function, receiver) -> receiver.accept(policy.firstSuccess(tasks, function))),
            Map.entry("firstSuccess of a map", (policy, tasks, function, receiver) ->
                    receiver.accept(policy.firstSuccess(byKey(tasks), function).getValue())),
            Map.entry("quorum", (policy, tasks, function, receiver) -> policy.quorum(2, tasks, function).forEach(receiver)),
            Map.entry("collect", (policy, tasks, function, receiver) -> policy.collect(tasks, function, receiving(receiver))),
            Map.entry("stream", (policy, tasks, function, receiver) -> readSome(policy.stream(tasks, function), receiver)),
            Map.entry("stream, closed while it is read", (policy, tasks, function, receiver) ->
                    readWhileClosing(policy.stream(tasks, function), receiver)),
            Map.entry("all", (policy, tasks, function, receiver) -> {
                List<Item> both = policy.all(() -> function.apply(0), () -> function.apply(1), Arrays::asList);
                both.forEach(receiver);
            }),
            Map.entry("race", (policy, tasks, function, receiver) ->
                    receiver.accept(policy.race(() -> function.apply(0), () -> function.apply(1)))),
            Map.entry("scope", (policy, tasks, function, receiver) -> {
                List<Fork<Item>> forks = new ArrayList<>();
                policy.scopeRun((Scope<Exception> scope) -> {
                    tasks.forEach(task -> forks.add(scope.fork(task, function)));
                    scope.join();
                    receiver.accept(forks.getFirst().get());
                    forks.add(scope.fork(0, function));
                });
                forks.stream().skip(1).filter(fork -> fork.state() == Fork.State.SUCCEEDED).map(Fork::get).forEach(receiver);
            }),
            Map.entry("scope that throws while another thread asks", (policy, tasks, function, receiver) -> {
                List<Fork<Item>> forks = new ArrayList<>();
                List<CountDownLatch> asking = new ArrayList<>();
                try {
                    policy.scopeRun((Scope<Exception> scope) -> {
                        tasks.forEach(task -> forks.add(scope.fork(task, function)));
                        scope.join();
                        asking.add(inBackground(() -> forks.forEach(fork -> receiveIfPossible(fork, receiver))));
                        throw new IOException("disk on fire");
                    });
                } finally {
                    asking.forEach(Blocking::awaitIgnoringInterrupts);
                }
            }),
            Map.entry("pipeline, toList", (policy, tasks, function, receiver) ->
                    Pipeline.from(tasks).parallel(policy, function).toList().forEach(receiver)),
            Map.entry("pipeline, first", (policy, tasks, function, receiver) ->
                    Pipeline.from(tasks).parallelUnordered(policy, function).first().ifPresent(receiver)),
            Map.entry("pipeline, buffer and forEach", (policy, tasks, function, receiver) ->
                    Pipeline.from(tasks).parallel(policy, function).filter(_ -> true).buffer(1).forEach(receiver::accept)),
            Map.entry("pipeline, merge, take and map", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallelUnordered(policy, function)
                    .merge(Pipeline.from(tasks).parallel(policy, function))
                    .take(3)
                    .map(item -> {
                        receiver.accept(item);
                        return 1;
                    })
                    .count()),
            Map.entry("pipeline, batches", (policy, tasks, function, receiver) ->
                    Pipeline.from(tasks).parallel(policy, function).batch(2).buffer(1).forEach(batch -> batch.forEach(receiver))),
            Map.entry("pipeline, timed batches", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .batch(2, Duration.ofNanos(1000))
                    .buffer(1)
                    .forEach(batch -> batch.forEach(receiver))),
            Map.entry("pipeline, drop and a buffer that drops", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .drop(1)
                    .buffer(1, Overflow.DROP_OLDEST, receiver::accept)
                    .forEach(receiver::accept)),
            Map.entry("pipeline, debounce", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .debounce(Duration.ofNanos(1000))
                    .forEach(receiver::accept)),
            Map.entry("pipeline, distinct and sample", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .distinct(item -> item.hashCode() % 3)
                    .sample(Duration.ofNanos(1000))
                    .forEach(receiver::accept)),
            Map.entry("pipeline, distinctWithin and batches by weight and time", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .distinctWithin(2, item -> item.hashCode() % 3)
                    .batchByWeight(2, Duration.ofNanos(1000), _ -> 1L)
                    .forEach(batch -> batch.forEach(receiver))),
            Map.entry("pipeline, idleTimeout and mergeSorted", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .idleTimeout(Duration.ofNanos(100_000))
                    .mergeSorted(Comparator.comparingInt(Item::hashCode), Pipeline.from(tasks).parallel(policy, function))
                    .take(3)
                    .forEach(receiver::accept)),
            Map.entry("pipeline, two parallel stages", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .parallel(FanOut.limit(2), item -> {
                        receiver.accept(item);
                        return 1;
                    })
                    .toList()),
            Map.entry("pipeline, balance and outcomes", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .outcomes()
                    .balance(2, branch -> branch.peek(_ -> Thread.yield()))
                    .forEach(outcome -> {
                        if (outcome instanceof Outcome.Success<Item>(Item item, _)) {
                            receiver.accept(item);
                        }
                    })),
            Map.entry("pipeline, zip", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .zip(Pipeline.from(tasks).drop(1).parallel(policy, function), (left, right) -> {
                        receiver.accept(left);
                        receiver.accept(right);
                        return 1;
                    })
                    .toList()),
            Map.entry("pipeline, broadcast", (policy, tasks, function, receiver) -> Pipeline.from(tasks)
                    .parallel(policy, function)
                    .broadcast(2, branches -> branches.get(0).drop(tasks.size()).merge(branches.get(1).drop(1)))
                    .forEach(receiver::accept)),
            Map.entry("pipeline, stream", (policy, tasks, function, receiver) ->
                    readSome(Pipeline.from(tasks).parallel(policy, function).stream(), receiver)),
            Map.entry("pipeline, stream, closed while it is read", (policy, tasks, function, receiver) ->
                    readWhileClosing(Pipeline.from(tasks).parallel(policy, function).stream(), receiver)),
            Map.entry("pipeline, publisher", (policy, tasks, function, receiver) -> {
                var ended = new CountDownLatch(1);
                var observer = new Observer() {
                    @Override
                    public void runEnded(Run run, Summary summary) {
                        ended.countDown();
                    }
                };
                Pipeline<Item> pipeline = Pipeline.from(tasks).parallel(policy, function).under(FanOut.unlimited().withObserver(observer));
                pipeline.publisher().subscribe(receivingSome(receiver));
                awaitIgnoringInterrupts(ended);
            }));

    private static Map<String, Integer> byKey(List<Integer> tasks) {
        return tasks.stream().collect(Collectors.toMap(task -> "key " + task, task -> task));
    }

    private static Collector<Item, ?, Integer> receiving(Consumer<Item> receiver) {
        return Collector.of(() -> receiver, Consumer::accept, (a, _) -> a, _ -> 1);
    }

    /** Reads two results, and closes the stream. */
    private static void readSome(Stream<Item> results, Consumer<Item> receiver) {
        try (results) {
            Iterator<Item> iterator = results.iterator();
            for (int i = 0; i < 2 && iterator.hasNext(); i++) {
                receiver.accept(iterator.next());
            }
        }
    }

    private static void readWhileClosing(Stream<Item> results, Consumer<Item> receiver) {
        CountDownLatch closing = inBackground(results::close);
        try {
            results.forEach(receiver);
        } finally {
            awaitIgnoringInterrupts(closing);
        }
    }

    private static void receiveIfPossible(Fork<Item> fork, Consumer<Item> receiver) {
        try {
            receiver.accept(fork.get());
        } catch (IllegalStateException discardedOrFailed) {
            // The fork failed or its result was discarded, so there is nothing to receive.
        }
    }

    /** Runs {@code block} on a new thread, and returns a latch that opens when the block finishes. */
    private static CountDownLatch inBackground(Runnable block) {
        var ended = new CountDownLatch(1);
        Thread.ofVirtual().start(() -> {
            try {
                block.run();
            } finally {
                ended.countDown();
            }
        });
        return ended;
    }

    /** Returns a subscriber that receives two elements and then cancels its subscription. */
    private static Flow.Subscriber<Item> receivingSome(Consumer<Item> receiver) {
        return new Flow.Subscriber<>() {

            private final AtomicInteger count = new AtomicInteger();
            private Flow.@Nullable Subscription subscription;

            @Override
            public void onSubscribe(Flow.Subscription given) {
                subscription = given;
                given.request(9);
            }

            @Override
            public void onNext(Item item) {
                receiver.accept(item);
                if (count.incrementAndGet() == 2) {
                    Objects.requireNonNull(subscription).cancel();
                }
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onComplete() {}
        };
    }

    static Stream<Arguments> callsAndEnds() {
        return CALLS.keySet().stream().sorted().flatMap(call -> Stream.of(End.values()).map(end -> Arguments.of(call, end)));
    }

    @ParameterizedTest
    @MethodSource("callsAndEnds")
    void each_result_is_received_or_discarded_once(String call, End end) {
        for (int seed = 0; seed < RUNS; seed++) {
            List<Item> items = run(CALLS.get(call), end, new Random(seed));

            assertThat(items).as("seed %d", seed).allMatch(item -> item.received.get() + item.discarded.get() == 1);
        }
    }

    /** Runs a call, and returns every result that its tasks created. */
    private static List<Item> run(Call call, End end, Random random) {
        List<Item> created = Collections.synchronizedList(new ArrayList<>());
        CancellableContext context = Context.current().withCancel();
        Thread caller = Thread.currentThread();
        int tasks = 2 + random.nextInt(5);
        int ending = random.nextInt(tasks);
        int[] yields = random.ints(tasks, 0, 20).toArray();

        TaskFunction<Integer, Item, Exception> function = task -> {
            for (int i = 0; i < yields[task]; i++) {
                Thread.yield();
            }
            if (task == ending) {
                switch (end) {
                    case FAILURE -> throw new IOException("disk on fire");
                    case CANCEL -> context.cancel();
                    case INTERRUPT -> caller.interrupt();
                    case NOTHING, DEADLINE -> {}
                }
            }
            Item item = new Item();
            created.add(item);
            return item;
        };
        try {
            context.run(() -> call.run(
                    policy(end, random), IntStream.range(0, tasks).boxed().toList(), function, item -> item.received.incrementAndGet()));
        } catch (Exception expected) {
            // The injected failure, cancellation, interrupt or deadline may make the call throw.
        } finally {
            boolean _ = Thread.interrupted();
        }
        return created;
    }

    private static FanOut policy(End end, Random random) {
        FanOut policy = FanOut.limit(1 + random.nextInt(4)).closingDiscarded(Item.class, item -> item.discarded.incrementAndGet());
        if (random.nextInt(3) == 0) {
            var calls = new AtomicInteger();
            policy = policy.withRetry(Retry.times(2).onResult(_ -> calls.incrementAndGet() % 2 == 0));
        }
        if (random.nextInt(3) == 0) {
            policy = policy.withHedge(Duration.ofNanos(1 + random.nextInt(20_000)));
        }
        if (random.nextInt(3) == 0) {
            policy = policy.tolerating(1);
        }
        return end == End.DEADLINE ? policy.withTimeout(Duration.ofNanos(1 + random.nextInt(300_000))) : policy;
    }
}
