package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.support.Tenants;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** P11: a stage inside {@code flatMap}, {@code groupBy} or {@code using} gets the values that its policy names, or the run fails. */
class InnerStagePropagationTest {

    private static final FanOut PLAIN = FanOut.limit(2);

    private final Tenants tenants = new Tenants();

    /** Builds a pipeline that reads {@code inner} once. */
    interface Nesting extends Function<Supplier<Pipeline<Integer>>, Pipeline<Integer>> {}

    interface Naming extends Function<Tenants, FanOut> {}

    static Stream<Named<Nesting>> nestings() {
        return Stream.of(
                named("flatMap", inner -> Pipeline.of(1).flatMap(_ -> inner.get())),
                named("flatMap before a parallel stage", inner -> Pipeline.of(1).flatMap(_ -> inner.get()).parallel(PLAIN, n -> n)),
                named("flatMap in flatMap", inner -> Pipeline.of(1).flatMap(n -> Pipeline.of(n).flatMap(_ -> inner.get()).buffer(1))),
                named("groupBy", inner -> Pipeline.of(1).groupBy(n -> n, 2, (_, group) -> group.zip(inner.get(), (_, n) -> n))),
                named("using", inner -> Pipeline.using(() -> (AutoCloseable) () -> {}, _ -> inner.get())));
    }

    static Stream<Arguments> cases() {
        List<Named<Naming>> namings = List.of(
                named("copy", tenants -> tenants.copying),
                named("handwritten", tenants -> PLAIN.withPropagator(tenants.clearing())));
        return nestings().flatMap(nesting -> namings.stream().map(naming -> Arguments.of(nesting, naming)));
    }

    @AfterEach
    void clearTenant() {
        tenants.tenant.remove();
    }

    private Pipeline<Integer> stage(FanOut policy) {
        return Pipeline.of(1).parallel(policy, n -> tenants.see("stage", n));
    }

    private void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOf(IllegalStateException.class).hasMessageContaining("under(policy -> policy.with");
        assertThat(tenants.seen()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void P11_the_run_fails_if_the_callers_value_has_not_arrived(Nesting nesting, Naming naming) {
        tenants.tenant.set("acme");

        assertRefused(nesting.apply(() -> stage(naming.apply(tenants)))::toList);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void the_remedy_gives_the_stage_the_callers_value(Nesting nesting, Naming naming) throws Exception {
        FanOut policy = naming.apply(tenants);
        tenants.tenant.set("acme");

        try (Stream<Integer> results = nesting.apply(() -> stage(policy)).under(policy).stream()) {
            assertThat(results).containsExactly(1);
        }

        assertThat(tenants.seenAt("stage")).containsExactly("acme/nobody");
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_caller_without_a_value_has_nothing_to_lose(Nesting nesting, Naming naming) throws Exception {
        assertThat(nesting.apply(() -> stage(naming.apply(tenants))).toList()).containsExactly(1);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_function_may_select_the_value_itself(Nesting nesting, Naming naming) throws Exception {
        tenants.tenant.set("acme");

        nesting.apply(() -> {
            tenants.tenant.set("globex");
            return stage(naming.apply(tenants));
        }).count();

        assertThat(tenants.seenAt("stage")).containsExactly("globex/nobody");
    }

    @ParameterizedTest
    @MethodSource("nestings")
    void a_scoped_value_is_checked_too(Nesting nesting) {
        Pipeline<Integer> pipeline = nesting.apply(() -> stage(PLAIN.withScopedValues(tenants.user)));

        assertRefused(() -> tenants.asAcme(pipeline::toList));
    }

    @ParameterizedTest
    @MethodSource("nestings")
    void a_propagator_that_selects_a_fixed_value_needs_nothing_from_the_caller(Nesting nesting) throws Exception {
        Pipeline<Integer> pipeline = nesting.apply(() -> stage(PLAIN.withPropagator(tenants.selecting("admin"))));
        tenants.tenant.set("acme");

        try (Stream<Integer> results = pipeline.stream()) {
            assertThat(results).isEqualTo(pipeline.toList());
        }

        assertThat(tenants.seenAt("stage")).containsExactly("admin/nobody");
    }

    @Test
    void an_initial_value_does_not_hide_the_loss() throws Exception {
        ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "default");
        Pipeline<String> pipeline =
                Pipeline.of(1).flatMap(n -> Pipeline.of(n).parallel(PLAIN.withPropagator(Propagator.of(tenant)), _ -> tenant.get()));
        assertThat(pipeline.toList()).containsExactly("default");

        tenant.set("acme");

        assertRefused(pipeline::toList);
    }

    @Test
    void an_initial_value_that_is_a_new_object_each_time_does_not_hide_the_loss() {
        ThreadLocal<StringBuilder> tenant = ThreadLocal.withInitial(StringBuilder::new);
        tenant.get().append("acme");

        assertRefused(Pipeline.of(1).flatMap(_ -> stage(PLAIN.withPropagator(Propagator.of(tenant))))::toList);
    }

    @Test
    void a_callers_value_that_is_also_a_field_of_the_propagator_is_missed() {
        record WithDefault(ThreadLocal<String> tenant, String fallback) implements Propagator {
            @Override
            public Snapshot capture() {
                String captured = tenant.get();
                return () -> {
                    tenant.set(captured);
                    return tenant::remove;
                };
            }
        }
        tenants.tenant.set("acme");

        assertRefused(Pipeline.of(1).flatMap(_ -> stage(PLAIN.withPropagator(new WithDefault(tenants.tenant, "acme"))))::toList);
    }

    @Test
    void selecting_one_value_does_not_hide_the_loss_of_another() {
        Pipeline<Integer> pipeline = Pipeline.of("globex").flatMap(name -> {
            tenants.tenant.set(name);
            return stage(tenants.copying);
        });

        assertRefused(() -> tenants.asAcme(pipeline::toList));
    }

    @Test
    void each_element_is_checked() {
        tenants.tenant.set("acme");

        assertThatThrownBy(Pipeline.of(1, 2).flatMap(n -> {
            tenants.tenant.set(n == 1 ? "globex" : null);
            return stage(tenants.copying);
        })::count).hasMessageContaining("under(");
        assertThat(tenants.seen()).isEqualTo(Map.of("stage", Set.of("globex/nobody")));
    }

    @Test
    void a_discard_action_runs_with_the_callers_value_or_not_at_all() throws Exception {
        FanOut policy = tenants.copying
                .withRetry(Retry.times(1).onResult(_ -> true).returningLastResult())
                .handlingDiscarded(String.class, id -> tenants.see("undo action", id));
        Pipeline<String> pipeline = Pipeline.of(1).flatMap(n -> Pipeline.of(n).parallel(policy, id -> "id " + id));

        assertRefused(() -> tenants.asAcme(pipeline::toList));
        tenants.asAcme(pipeline.under(tenants.copying)::toList);

        assertThat(tenants.seenAt("undo action")).containsExactly("acme/ada");
    }

    @Test
    void the_failure_cannot_be_skipped_as_a_failed_element() {
        tenants.tenant.set("acme");

        assertRefused(Pipeline.of(1).flatMap(_ -> stage(tenants.copying)).dropFailed(_ -> {})::toList);
    }

    @Test
    void forEachOnCaller_has_the_value_on_its_own_thread_but_not_on_others() throws Exception {
        Pipeline<Integer> pipeline = Pipeline.of(1).flatMap(_ -> stage(tenants.copying));
        tenants.tenant.set("acme");

        assertRefused(() -> pipeline.buffer(1).forEachOnCaller(_ -> {}));
        pipeline.forEachOnCaller(_ -> {});

        assertThat(tenants.seenAt("stage")).containsExactly("acme/nobody");
    }

    @Test
    void a_stage_does_not_wait_for_a_caller_that_is_in_its_sink() {
        var inSink = new CountDownLatch(1);
        var failed = new CountDownLatch(1);
        Pipeline<Integer> pipeline = Pipeline.of(1, 2)
                .flatMap(n -> {
                    if (n == 1) {
                        return Pipeline.of(n);
                    }
                    inSink.await();
                    return stage(tenants.copying);
                })
                .mapError(failure -> {
                    failed.countDown();
                    return failure;
                });

        assertRefused(() -> pipeline.buffer(1).forEachOnCaller(_ -> {
            inSink.countDown();
            failed.await();
        }));
    }

    @Test
    void a_stage_does_not_wait_for_a_caller_that_is_reading_the_source() {
        var messages = new LinkedBlockingQueue<>(List.of(1));
        Stream<Integer> queue = Stream.generate(() -> Context.callUnchecked(messages::take));

        assertRefused(() -> Pipeline.from(queue)
                .groupBy(n -> n, 2, (_, group) -> group.parallel(tenants.copying, n -> tenants.see("stage", n)))
                .forEachOnCaller(_ -> {}));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void a_stream_fails_because_its_caller_cannot_be_asked(Nesting nesting, Naming naming) throws Exception {
        try (Stream<Integer> results = tenants.asAcme(nesting.apply(() -> stage(naming.apply(tenants)))::stream)) {
            assertRefused(results::toList);
        }
    }

    @Test
    void a_publisher_fails_without_waiting_for_its_subscribers_thread() {
        var failure = new CompletableFuture<Throwable>();
        tenants.tenant.set("acme");

        Pipeline.of(1).flatMap(_ -> stage(tenants.copying)).publisher().subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(1);
            }

            @Override
            public void onNext(Integer element) {}

            @Override
            public void onError(Throwable thrown) {
                failure.complete(thrown);
            }

            @Override
            public void onComplete() {
                failure.cancel(false);
            }
        });

        assertThat(failure.join()).hasMessageContainingAll("the caller is not waiting", "under(");
    }

    @Test
    void a_streams_function_may_select_the_value_itself() {
        try (Stream<Integer> results = Pipeline.of("globex", "initech").flatMap(name -> {
            tenants.tenant.set(name);
            return stage(PLAIN.withPropagator(Propagator.of(tenants.tenant)));
        }).stream()) {
            assertThat(results).hasSize(2);
        }

        assertThat(tenants.seenAt("stage")).containsExactlyInAnyOrder("globex/nobody", "initech/nobody");
    }

    @Test
    void many_threads_can_ask_the_caller_at_once() throws Exception {
        List<Pipeline<Integer>> parts = Stream.generate(() -> Pipeline.of(1).flatMap(_ -> stage(PLAIN.withPropagator(tenants.clearing()))))
                .limit(50)
                .toList();

        assertThat(parts.stream().reduce((left, right) -> left.merge(right)).orElseThrow().count()).isEqualTo(50);
    }
}
