package dev.braid.retention;

import static dev.braid.retention.Elements.DISCARDING;
import static dev.braid.retention.Elements.FOUR;
import static dev.braid.retention.Program.flat;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofNanos;
import static java.util.stream.Collectors.counting;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.engine.RemoteFanOut;
import dev.braid.retention.Elements.BadElementException;
import dev.braid.test.TestCluster;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/**
 * Programs that run each fan-out method over an endless iterator, both locally and on a cluster. These programs also run {@code forEach}
 * with each stateful policy option.
 */
final class FormPrograms {

    private static final FanOut TOLERANT = DISCARDING.toleratingAll();

    private FormPrograms() {}

    private interface Form<P> {
        void run(P policy, Iterator<Long> input) throws Exception;
    }

    static List<Program> all() {
        List<Program> all = new ArrayList<>();
        List.of(local(), remote(), options()).forEach(all::addAll);
        return all;
    }

    private static List<Program> local() {
        return List.of(
                local("map", true, (policy, in) -> policy.map(in, Elements::failEveryFourth)),
                local("outcomes", true, (policy, in) -> policy.outcomes(in, Elements::failEveryFourth)),
                local("forEach", false, (policy, in) -> policy.forEach(in, Elements::failEveryFourth)),
                local("collect", false, (policy, in) -> policy.collect(in, Elements::failEveryFourth, counting())),
                local("stream", false, (policy, in) -> policy.stream(in, Elements::failEveryFourth).forEach(_ -> {})),
                local("firstSuccess", false, (_, in) -> expectFailure(() -> DISCARDING.firstSuccess(in, Elements::fail))),
                local("quorum", false, (_, in) -> expectFailure(() -> DISCARDING.quorum(2, in, Elements::fail))));
    }

    private static List<Program> remote() {
        return List.of(
                remote("map", true, (policy, in) -> policy.map(in, Elements::failEveryFourth)),
                remote("outcomes", true, (policy, in) -> policy.outcomes(in, Elements::failEveryFourth)),
                remote("forEach", false, (policy, in) -> policy.withAffinity(number -> number).forEach(in, Elements::failEveryFourth)),
                remote("collect", false, (policy, in) -> policy.collect(in, Elements::failEveryFourth, counting())),
                remote("stream", false, (policy, in) -> policy.stream(in, Elements::failEveryFourth).forEach(_ -> {})),
                remote("firstSuccess", false, (policy, in) -> expectFailure(() -> policy.firstSuccess(in, Elements::fail))),
                remote("quorum", false, (policy, in) -> expectFailure(() -> policy.quorum(2, in, Elements::fail))));
    }

    private static List<Program> options() {
        Retry once = Retry.times(1).backoff(ofNanos(1));
        return List.of(
                option("no limit", FanOut.unlimited()),
                option("perCore", FanOut.perCore()),
                option("forComputing", FOUR.forComputing()),
                option("threadPerTask", FOUR.threadPerTask()),
                option("timeouts", FOUR.withTimeout(ofDays(1)).withTaskTimeout(ofDays(1))),
                option("retries", FOUR.withRetry(once.within(RetryBudget.of(0.5, 10)))),
                option("retried results", DISCARDING.withRetry(once.onResult(_ -> true).returningLastResult())),
                option("exhausted retries", DISCARDING.withRetry(once.onResult(_ -> true))),
                option("hedges that start", DISCARDING.withHedge(ofNanos(1))),
                option("hedges that do not start", FOUR.withHedge(Hedge.afterP95(ofDays(1)))),
                option("ever-new keys", FOUR.<Long>withLimitPer(number -> number / 3, 1)),
                option("names and propagators", FOUR.withTaskNames(number -> "task " + number)
                        .withPropagator(Propagator.of(new ThreadLocal<>()))
                        .handlingUnstarted(Object.class, _ -> {})),
                flat("forEach with nested calls", feed -> TOLERANT.withTimeout(ofDays(1)).forEach(feed.iterator(), number ->
                        DISCARDING.withTimeout(ofDays(1)).map(List.of(number, number + 1), Elements::failEveryFourth))));
    }

    private static Program local(String name, boolean growsByDesign, Form<FanOut> form) {
        return new Program(name, growsByDesign, feed -> form.run(TOLERANT, feed.iterator()));
    }

    private static Program remote(String name, boolean growsByDesign, Form<RemoteFanOut> form) {
        return new Program(name + " on a cluster", growsByDesign, feed -> {
            TestCluster cluster = TestCluster.ofSlots(16, "a", "b");
            form.run(TOLERANT.withLimit(32).on(cluster), feed.iterator());
        });
    }

    private static Program option(String name, FanOut policy) {
        return flat("forEach with " + name, feed -> policy.toleratingAll().forEach(feed.iterator(), Elements::failEveryFourth));
    }

    private static void expectFailure(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(BadElementException.class);
    }
}
