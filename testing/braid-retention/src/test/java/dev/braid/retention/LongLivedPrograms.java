package dev.braid.retention;

import static dev.braid.retention.Elements.DISCARDING;
import static dev.braid.retention.Elements.FOUR;
import static dev.braid.retention.Elements.failEveryFourth;
import static dev.braid.retention.Program.flat;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;

import dev.braid.CancellableContext;
import dev.braid.CompletionQueue;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Scope;
import dev.braid.TaskConsumer;
import dev.braid.channel.Case;
import dev.braid.channel.Channel;
import dev.braid.channel.Select;
import dev.braid.test.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Programs that reuse a single executor, scope, channel, context, limit or engine for all elements. Executors and scopes never become idle.
 */
final class LongLivedPrograms {

    private static final FanOut TOLERANT = DISCARDING.toleratingAll();

    private LongLivedPrograms() {}

    private interface Use<T> {
        void apply(T object, Long element) throws Exception;
    }

    static List<Program> all() {
        List<Program> all = new ArrayList<>();
        List.of(executors(), scopes(), channels(), contexts(), limits()).forEach(all::addAll);
        all.add(flat("cluster with a call per batch", feed -> {
            TestCluster cluster = TestCluster.of("a", "b");
            feed.pipeline().batch(8).forEach(batch -> TOLERANT.on(cluster).map(batch, Elements::failEveryFourth));
        }));
        return all;
    }

    private static List<Program> executors() {
        FanOut bounded = DISCARDING.withWindow(16);
        return List.of(
                executor("execute", bounded, (executor, _) -> executor.execute(() -> {})),
                executor("submit", bounded.withTaskTimeout(ofDays(1)), (executor, number) -> {
                    Future<?> _ = executor.submit(() -> failEveryFourth(number));
                }),
                executor("ever-new keys", bounded.withLimitPer(task -> task, 1), (executor, number) ->
                        executor.execute(new FutureTask<>(() -> number))),
                executor("invokeAll", FOUR, (executor, number) -> executor.invokeAll(List.of(() -> failEveryFourth(number)))),
                executor("invokeAny", DISCARDING, (executor, number) -> executor.invokeAny(List.of(() -> number, () -> number))),
                executor("futures cancelled in the queue", FanOut.limit(1), (executor, _) -> executor.submit(() -> {}).cancel(true)),
                executor("a queue without a window", FanOut.limit(1), (executor, _) -> executor.execute(() -> {})).growing());
    }

    private static Program executor(String name, FanOut policy, Use<ExecutorService> use) {
        return flat("executor: " + name, feed -> {
            var finished = new CountDownLatch(1);
            try (ExecutorService executor = policy.executor()) {
                Future<?> _ = executor.submit(() -> await(finished));
                untilDone(feed, finished, number -> use.apply(executor, number));
            }
        });
    }

    private static List<Program> scopes() {
        return List.of(
                flat("scope: fork and join", feed -> TOLERANT.scopeRun((Scope<Exception> scope) -> feed.forEach(number -> {
                    scope.forkRun(number, Elements::failEveryFourth);
                    if (number % 8 == 0) {
                        scope.join();
                    }
                }))),
                flat("scope: forks that fork", feed -> TOLERANT.scopeRun((Scope<Exception> scope) -> forkNext(scope, feed))),
                scope("one completion queue", (scope, feed) -> {
                    CompletionQueue<Long, Exception> queue = scope.completionQueue();
                    feed.forEach(number -> forkAndRead(queue, number));
                }),
                scope("a completion queue per element", (scope, feed) ->
                        feed.forEach(number -> forkAndRead(scope.completionQueue(), number))),
                flat("scope: queued forks", feed -> FanOut.limit(1).scopeRun((Scope<Exception> scope) -> {
                    var finished = new CountDownLatch(1);
                    scope.forkRun(finished::await);
                    untilDone(feed, finished, _ -> scope.forkRun(() -> {}));
                })).growing());
    }

    private interface ScopeUse {
        void apply(Scope<Exception> scope, Feed feed) throws Exception;
    }

    private static Program scope(String name, ScopeUse use) {
        return flat("scope: " + name, feed -> TOLERANT.<Long>withLimitPer(number -> number, 1).scopeRun((Scope<Exception> scope) -> {
            var finished = new CountDownLatch(1);
            scope.forkRun(-1L, _ -> finished.await());
            try {
                use.apply(scope, feed);
            } finally {
                finished.countDown();
            }
        }));
    }

    private static void forkNext(Scope<Exception> scope, Feed feed) {
        Long number = feed.poll();
        if (number != null) {
            scope.forkRun(() -> {
                forkNext(scope, feed);
                failEveryFourth(number);
            });
        }
    }

    private static void forkAndRead(CompletionQueue<Long, Exception> queue, Long number) throws Exception {
        queue.fork(number, Elements::failEveryFourth);
        while (queue.hasNext()) {
            queue.next();
        }
    }

    private static List<Program> channels() {
        Channel<Long> silent = Channel.rendezvous();
        return List.of(
                channel("rendezvous", Channel.rendezvous(), Channel::send),
                channel("buffered, with timeouts", Channel.buffered(4), (channel, number) -> channel.trySend(number, ofDays(1))),
                channel("a sender per element", Channel.buffered(4), (channel, number) -> {
                    var sender = channel.sender();
                    sender.closeAfter(() -> sender.send(number));
                }),
                channel("select with a case that is never chosen", Channel.rendezvous(), (channel, number) -> Select.select(
                        Case.sendRun(channel, number, () -> {}), Case.receiveRun(silent, _ -> {}), Case.afterRun(ofDays(1), () -> {}))),
                flat("channel: producers whose failures are tolerated", feed -> FOUR.toleratingAll().forEach(feed.iterator(), _ ->
                        Channel.rendezvous().closeAfter(() -> {
                            throw new IllegalStateException("no rows");
                        }))),
                flat("channel: waits that time out", feed ->
                        FOUR.withLimit(16).forEach(feed.iterator(), _ -> silent.tryReceive(ofNanos(1_000)))),
                flat("channel: unlimited", feed -> {
                    Channel<Long> channel = Channel.unlimited();
                    feed.forEach(number -> {
                        channel.send(number);
                        channel.receive();
                    });
                }),
                flat("channel: unlimited, without a receiver", feed -> feed.forEach(Channel.<Long>unlimited()::send)).growing());
    }

    private static Program channel(String name, Channel<Long> channel, Use<Channel<Long>> send) {
        return flat("channel: " + name, feed -> FanOut.unlimited().scopeRun((Scope<Exception> scope) -> {
            scope.forkRun(() -> channel.receiveEach(_ -> {}));
            channel.sender().closeAfter(() -> feed.forEach(number -> send.apply(channel, number)));
        }));
    }

    private static List<Program> contexts() {
        return List.of(
                context("calls", (_, number) -> TOLERANT.map(List.of(number), Elements::failEveryFourth)),
                context("races", (_, number) -> DISCARDING.race(() -> number, () -> failEveryFourth(number))),
                context("parts", (_, number) ->
                        FOUR.parts(parts -> parts.optional("part " + number, () -> failEveryFourth(number)).or(0L))),
                context("children with timeouts", (context, _) -> context.withTimeout(ofDays(1)).run(() -> FOUR.run(() -> {}))),
                context("children that are cancelled", (context, _) -> context.withCancel().cancel()),
                context("children that are abandoned", (context, _) -> context.withTimeout(ofDays(1)).withCancel().isCancelled()),
                context("shields", (_, _) -> Context.shielded(ofDays(1)).run(() -> {})),
                context("actions that are removed", (context, _) -> context.onCancel(_ -> {}).close()),
                context("awaited futures", (_, number) -> Context.await(CompletableFuture.supplyAsync(() -> number))),
                context("actions that stay registered", (context, _) -> context.onCancel(_ -> {})).growing());
    }

    private static Program context(String name, Use<Context> use) {
        return flat("context: " + name, feed -> {
            CancellableContext context = Context.current().withCancel();
            try {
                context.run(() -> feed.forEach(number -> use.apply(context, number)));
            } finally {
                context.cancel();
            }
        });
    }

    private static List<Program> limits() {
        Permits permits = Permits.of(2);
        Rate rate = Rate.of(1_000, ofMillis(1)).burst(100);
        return List.of(
                limit("permits", FOUR.withPermits(permits)),
                limit("adaptive and weighted permits",
                        FOUR.withPermits(Permits.adaptive(1, 3), Permits.of(4).<Long>weighing(n -> 1 + n % 3))),
                limit("permits that shed load", FOUR.withLimit(16).withPermits(Permits.of(1).withMaxWaiting(2))),
                limit("a rate and permits", FOUR.withRate(rate).withPermits(permits)),
                limit("a sliding window", FOUR.withRate(Rate.slidingWindow(200, ofMillis(1)))),
                perElement("blocks under permits and a rate", number -> rate.call(() -> permits.call(() -> failEveryFourth(number)))),
                perElement("a call per element with shared limits", number ->
                        FOUR.withPermits(permits).withRate(rate).map(List.of(number), Elements::failEveryFourth)),
                perElement("shared permits with an ever-new rate", number ->
                        FOUR.withPermits(permits).withRate(Rate.of(10, ofDays(1))).map(List.of(number), Elements::failEveryFourth)),
                perElement("a shared rate with ever-new permits", number ->
                        FOUR.withPermits(Permits.of(1)).withRate(rate).map(List.of(number), Elements::failEveryFourth)));
    }

    private static Program limit(String name, FanOut policy) {
        return flat("limits: " + name, feed -> policy.toleratingAll().forEach(feed.iterator(), Elements::failEveryFourth));
    }

    private static Program perElement(String name, TaskConsumer<Long, Exception> task) {
        return flat("limits: " + name, feed -> TOLERANT.forEach(feed.iterator(), task));
    }

    private static boolean await(CountDownLatch latch) throws InterruptedException {
        latch.await();
        return true;
    }

    private static void untilDone(Feed feed, CountDownLatch finished, TaskConsumer<Long, Exception> action) throws Exception {
        try {
            feed.forEach(action);
        } finally {
            finished.countDown();
        }
    }
}
