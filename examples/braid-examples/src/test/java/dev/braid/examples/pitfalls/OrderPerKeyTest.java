package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests what the manual says about a key's later tasks after a failure. */
class OrderPerKeyTest {

    private static final List<Integer> EVENTS = List.of(0, 1, 2, 3);
    private static final FanOut POLICY = FanOut.limit(4);
    private static final FanOut PER_KEY = POLICY.withLimitPer(_ -> "account", 1);
    private static final FanOut IN_ORDER = POLICY.withOrderPer(_ -> "account");

    interface Form {
        Object run(TaskFunction<Integer, Integer, RuntimeException> apply) throws InterruptedException;
    }

    static List<Named<Form>> stopping() {
        return List.of(
                named("a plain loop", apply -> EVENTS.stream().map(event -> Context.callUnchecked(() -> apply.apply(event))).toList()),
                named("outcomes in order", apply -> IN_ORDER.outcomes(EVENTS, apply)),
                named("dropFailed in order", apply -> Pipeline.from(EVENTS).parallelUnordered(IN_ORDER, apply).dropFailed(_ -> {}).count()),
                named("map over a list", apply -> PER_KEY.map(EVENTS, apply)),
                named("map over an iterator", apply -> PER_KEY.map(EVENTS.iterator(), apply)),
                named("map over a stream", apply -> PER_KEY.map(EVENTS.stream(), apply)),
                named("map over a channel", apply -> PER_KEY.map(channel().iterator(), apply)),
                named("collect over a list", apply -> PER_KEY.collect(EVENTS, apply, toList())),
                named("handlingUnstarted", apply -> PER_KEY.handlingUnstarted(Integer.class, _ -> {}).map(EVENTS.stream(), apply)),
                named("parallelPer over a list", apply -> perKey(Pipeline.from(EVENTS), apply).count()),
                named("parallelPer over a stream", apply -> perKey(Pipeline.from(EVENTS.stream()), apply).count()),
                named("parallelPer over a channel", apply -> perKey(Pipeline.from(channel()), apply).count()),
                named("parallel over an iterator", apply -> Pipeline.from(EVENTS.iterator()).parallel(PER_KEY, apply).count()));
    }

    static List<Named<Form>> continuing() {
        return List.of(
                named("outcomes", apply -> PER_KEY.outcomes(EVENTS, apply)),
                named("an executor", OrderPerKeyTest::submitAll),
                named("a tolerant map", apply -> PER_KEY.tolerating(1).map(EVENTS, apply)),
                named("a tolerant stage", apply -> Pipeline.from(EVENTS).parallel(PER_KEY.tolerating(1), apply).count()),
                named("parallelPer with outcomes", apply -> perKey(Pipeline.from(EVENTS), apply).outcomes().count()),
                named("parallelPer with recover", apply -> perKey(Pipeline.from(EVENTS), apply).recover(_ -> -1).count()),
                named("parallelPer with dropFailed", apply -> perKey(Pipeline.from(EVENTS), apply).dropFailed(_ -> {}).count()));
    }

    @ParameterizedTest
    @MethodSource("stopping")
    void a_failure_stops_its_key(Form form) throws Exception {
        VirtualTime.explore(20, () -> assertThat(appliedBy(form)).containsExactly(0));
    }

    @ParameterizedTest
    @MethodSource("continuing")
    void a_key_continues_after_a_failure(Form form) throws Exception {
        VirtualTime.explore(20, () -> assertThat(appliedBy(form)).containsExactly(0, 2, 3));
    }

    private static List<Integer> appliedBy(Form form) throws InterruptedException {
        List<Integer> applied = new ArrayList<>();
        try {
            form.run(event -> {
                if (event == 1) {
                    Context.sleep(ofSeconds(1)); // the later events are read meanwhile
                    throw new IllegalStateException("overdrawn");
                }
                applied.add(event);
                return event;
            });
        } catch (IllegalStateException e) {
            assertThat(e).hasMessage("overdrawn");
        }
        return applied;
    }

    private static Pipeline<Integer> perKey(Pipeline<Integer> events, TaskFunction<Integer, Integer, RuntimeException> apply) {
        return events.parallelPer(_ -> "account", POLICY, apply);
    }

    private static Object submitAll(TaskFunction<Integer, Integer, RuntimeException> apply) throws InterruptedException {
        try (var executor = PER_KEY.executor()) {
            return executor.invokeAll(EVENTS.stream().<Callable<Integer>>map(event -> () -> apply.apply(event)).toList());
        }
    }

    private static Channel<Integer> channel() throws InterruptedException {
        Channel<Integer> channel = Channel.unlimited();
        for (int event : EVENTS) {
            channel.send(event);
        }
        channel.close();
        return channel;
    }
}
