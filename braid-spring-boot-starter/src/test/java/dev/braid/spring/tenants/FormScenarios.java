package dev.braid.spring.tenants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Calls each local form of a plain policy, and each kind of user code that a policy's options run. */
final class FormScenarios {

    static final FanOut PLAIN = FanOut.limit(2);
    static final List<Integer> INPUT = IntStream.rangeClosed(1, 6).boxed().toList();

    private static final FanOut SEQUENTIAL = FanOut.limit(1);

    private FormScenarios() {}

    static Stream<Named<Scenario>> forms() {
        return Stream.of(
                named("map", v -> PLAIN.map(INPUT, v.task("task"))),
                named("map of an iterator", v -> PLAIN.map(v.iterator(INPUT), v.task("task"))),
                named("map of a stream", v -> PLAIN.map(INPUT.stream().map(v.at("input")), v.task("task"))),
                named("map of a map", v -> PLAIN.map(FanOut.keyed(INPUT), v.task("task"))),
                named("forEach", v -> PLAIN.forEach(v.iterator(INPUT), v.<Integer>task("task")::apply)),
                named("collect", v -> PLAIN.collect(v.iterator(INPUT), v.<Integer>task("task"), v.collector())),
                named("stream", v -> {
                    try (Stream<Integer> results = PLAIN.stream(v.iterator(INPUT), v.<Integer>task("task"))) {
                        results.forEach(v.action("reader"));
                    }
                }),
                named("outcomes", v -> PLAIN.outcomes(v.iterator(INPUT), v.task("task"))),
                named("firstSuccess", v -> PLAIN.firstSuccess(v.iterator(INPUT), v.task("task"))),
                named("quorum", v -> PLAIN.quorum(4, v.iterator(INPUT), v.task("task"))),
                named("call", v -> PLAIN.call(() -> v.task("task").apply(1))),
                named("run", v -> PLAIN.run(() -> v.task("task").apply(1))),
                named("all", v -> SEQUENTIAL.all(
                        () -> v.task("first").apply(1), () -> v.task("second").apply(2), (a, _) -> v.at("combiner").apply(a))),
                named("race", v -> PLAIN.race(() -> v.task("first").apply(1), () -> v.task("second").apply(2))),
                named("scope", v -> PLAIN.scope(scope -> {
                    for (int i : INPUT) {
                        var _ = scope.fork(i, v.task("fork"));
                    }
                    scope.join();
                    return v.at("block").apply(0);
                })),
                named("scopeRun", v -> PLAIN.scopeRun(scope -> {
                    var _ = scope.forkRun(() -> {
                        v.check("fork");
                        var _ = scope.fork(1, v.task("fork of a fork"));
                    });
                    scope.join();
                })),
                named("parts", v -> SEQUENTIAL.parts(parts -> {
                    var _ = parts.optional("optional", () -> v.task("optional part").apply(1));
                    var required = parts.required("required", () -> v.task("required part").apply(2));
                    return List.of(required.get(), parts.missing());
                })),
                named("nested call", v -> PLAIN.forEach(INPUT, _ -> {
                    PLAIN.collect(v.iterator(INPUT), v.<Integer>task("inner task"), v.collector());
                    var _ = v.task("outer task").apply(0);
                })),
                named("executor", v -> {
                    Callable<Object> task = () -> v.task("task").apply(1);
                    try (var executor = SEQUENTIAL.executor()) {
                        executor.invokeAll(List.of(task, task, task));
                        executor.invokeAny(List.of(task));
                        CompletableFuture.supplyAsync(() -> PLAIN.stream(INPUT, v.task("nested task")).toList(), executor).get();
                    }
                }));
    }

    static Stream<Named<Scenario>> options() {
        return Stream.of(
                named("forComputing", v -> PLAIN.forComputing().collect(v.iterator(INPUT), v.<Integer>task("task"), v.collector())),
                named("threadPerTask", v -> PLAIN.threadPerTask().collect(v.iterator(INPUT), v.<Integer>task("task"), v.collector())),
                named("withTaskTimeout", v -> PLAIN.withTaskTimeout(Duration.ofDays(1)).map(INPUT, v.task("task"))),
                named("withLimitPer", v -> PLAIN.withLimitPer(v.<Integer>at("key function"), 1).map(INPUT, v.task("task"))),
                named("weighing", v ->
                        PLAIN.withPermits(Permits.of(9).weighing(v.<Integer>at("weight")::apply)).map(INPUT, v.task("task"))),
                named("withRetry", v -> {
                    var attempts = new AtomicInteger();
                    var rule = v.<Boolean>at("retry rule");
                    PLAIN.withRetry(Retry.times(1).on(_ -> rule.apply(true))).run(() -> {
                        v.check("attempt");
                        if (attempts.incrementAndGet() == 1) {
                            throw new IOException("reset");
                        }
                    });
                }),
                named("withHedge", v -> {
                    var attempts = new CountDownLatch(2);
                    PLAIN.withHedge(Duration.ofMillis(1)).run(() -> {
                        var _ = v.task("attempt").apply(1);
                        attempts.countDown();
                        attempts.await();
                    });
                }),
                named("handlingDiscarded", v ->
                        failAtSecondTask(SEQUENTIAL.handlingDiscarded(Integer.class, v.action("discard action")::accept), v)),
                named("handlingUnstarted", v ->
                        failAtSecondTask(SEQUENTIAL.handlingUnstarted(Integer.class, v.action("unstarted handler")::accept), v)),
                named("onCancel", v -> {
                    var registered = new CountDownLatch(1);
                    var cancelled = new CountDownLatch(1);
                    var action = v.action("onCancel action");
                    PLAIN.race(() -> {
                        registered.await();
                        return v.task("winner").apply(1);
                    }, () -> {
                        var _ = Context.current().onCancel(action.andThen(_ -> cancelled.countDown()));
                        registered.countDown();
                        Context.shielded().run(cancelled::await);
                        return 2;
                    });
                }));
    }

    private static void failAtSecondTask(FanOut policy, Visit visit) {
        assertThatThrownBy(() -> policy.map(INPUT, i -> {
            if (visit.<Integer>task("task").apply(i) == 2) {
                throw new IOException("disk on fire");
            }
            return i;
        })).hasMessage("disk on fire");
    }
}
