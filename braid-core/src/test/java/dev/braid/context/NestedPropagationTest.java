package dev.braid.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Hedge;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Tenants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** P11: a nested call propagates what the enclosing calls do, whatever its own policy. */
class NestedPropagationTest {

    private final Tenants tenants = new Tenants();

    /** Runs code under a policy. */
    interface Form {
        String call(FanOut policy, TaskCallable<String, Exception> code) throws Exception;
    }

    static Stream<Named<Form>> forms() {
        return Stream.of(
                named("call", FanOut::call),
                named("map", (policy, code) -> policy.map(List.of(1), _ -> code.call()).getFirst()),
                named("retry", (policy, code) -> policy.withRetry(Retry.times(1)).call(code)),
                named("hedge", (policy, code) -> policy.withHedge(Hedge.after(Duration.ofDays(1))).call(code)),
                named("CPU-bound", (policy, code) -> policy.forComputing().call(code)),
                named("shield", (policy, code) -> policy.call(() -> Context.shielded().call(code))),
                named("scope's block", (policy, code) -> policy.<String, Exception>scope(_ -> code.call())),
                named("combiner", (policy, code) -> policy.all(() -> 1, () -> 2, (_, _) -> code.call())),
                named("collector's finisher", (policy, code) -> policy.collect(
                        List.of(1), n -> n, Collectors.collectingAndThen(Collectors.counting(), _ -> unchecked(code)))),
                named("part", (policy, code) -> policy.parts(parts -> parts.required("part", code).get())),
                named("stream", NestedPropagationTest::inStream),
                named("executor", NestedPropagationTest::inExecutor),
                named("executor with a retry", (policy, code) -> inExecutor(policy.withRetry(Retry.times(1)), code)),
                named("parallel stage", (policy, code) -> Pipeline.of(1).parallel(policy, _ -> code.call()).toList().getFirst()),
                named("sequential stage", (policy, code) -> Pipeline.of(1).map(_ -> code.call()).under(policy).toList().getFirst()),
                named("sink on the caller", NestedPropagationTest::onCaller));
    }

    private static String unchecked(TaskCallable<String, Exception> code) {
        try {
            return code.call();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private static String inStream(FanOut policy, TaskCallable<String, Exception> code) {
        try (Stream<String> results = policy.stream(List.of(1), _ -> code.call())) {
            return results.toList().getFirst();
        }
    }

    private static String inExecutor(FanOut policy, TaskCallable<String, Exception> code) throws Exception {
        try (ExecutorService executor = policy.executor()) {
            return executor.submit(code::call).get();
        }
    }

    private static String onCaller(FanOut policy, TaskCallable<String, Exception> code) throws InterruptedException {
        List<String> results = new ArrayList<>();
        Pipeline.of(1).under(policy).forEachOnCaller(_ -> results.add(code.call()));
        return results.getFirst();
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P11_every_form_passes_its_values_on_to_every_plain_form(Form outer) throws Exception {
        for (Named<Form> inner : forms().toList()) {
            String seen = tenants.asAcme(() -> outer.call(tenants.copying, () -> inner.getPayload().call(
                    FanOut.limit(2), () -> FanOut.limit(2).call(tenants::current))));

            assertThat(seen).as(inner.getName()).isEqualTo("acme/ada");
        }
    }

    @ParameterizedTest
    @MethodSource("forms")
    void P11_a_task_that_changes_the_values_passes_on_the_new_ones(Form inner) throws Exception {
        String seen = tenants.asAcme(() -> tenants.copying.call(() -> {
            tenants.tenant.set("globex");
            return ScopedValue.where(tenants.user, "bob").call(() -> inner.call(FanOut.limit(2), tenants::current));
        }));

        assertThat(seen).isEqualTo("globex/bob");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void a_handwritten_propagator_reaches_nested_calls(Form outer) throws Exception {
        FanOut admin = tenants.copying.withPropagator(tenants.selecting("admin"));

        assertThat(tenants.asAcme(() -> outer.call(admin, () -> FanOut.limit(2).call(tenants::current)))).isEqualTo("admin/ada");
    }

    @Test
    void an_inherited_role_does_not_override_the_one_that_the_task_has_chosen() throws Exception {
        FanOut admin = tenants.copying.withPropagator(tenants.selecting("admin"));

        String seen = tenants.asAcme(() -> admin.call(() -> {
            tenants.tenant.set("guest");
            return FanOut.limit(2).call(tenants::current) + " " + admin.call(tenants::current);
        }));

        assertThat(seen).isEqualTo("guest/ada admin/ada");
    }

    @Test
    void the_role_that_was_named_last_wins_even_if_it_was_named_before() throws Exception {
        Propagator reader = tenants.selecting("reader");
        FanOut asReader = FanOut.limit(1).withPropagator(reader);
        FanOut asAdmin = FanOut.limit(1).withPropagator(tenants.selecting("admin"));
        TaskCallable<String, Exception> nested = () -> tenants.tenant.get() + " " + FanOut.limit(1).call(tenants.tenant::get);

        assertThat(asReader.call(() -> asAdmin.call(() -> asReader.call(nested)))).isEqualTo("reader reader");
        assertThat(asReader.withPropagator(tenants.selecting("admin")).withPropagator(reader).call(nested)).isEqualTo("reader reader");
    }

    @Test
    void a_nested_call_can_drop_an_inherited_role_by_copying_the_cleared_value() throws Exception {
        String seen = FanOut.limit(1).withPropagator(tenants.selecting("admin")).call(() -> {
            tenants.tenant.remove();
            return tenants.copying.call(tenants::current);
        });

        assertThat(seen).isEqualTo("null/nobody");
    }

    @Test
    void a_task_s_own_executor_inherits_its_role() throws Exception {
        FanOut admin = FanOut.limit(1).withPropagator(tenants.selecting("admin"));

        assertThat(admin.call(() -> inExecutor(FanOut.limit(1), tenants::current))).isEqualTo("admin/nobody");
    }

    @Test
    void a_shared_executor_does_not_run_a_continuation_in_the_role_of_the_task_that_completed_the_future() throws Exception {
        try (ExecutorService shared = FanOut.limit(1).executor()) {
            var loaded = new CompletableFuture<Integer>();
            CompletableFuture<String> continuation = loaded.thenApplyAsync(_ -> tenants.current(), shared);

            FanOut.limit(1).withPropagator(tenants.selecting("admin")).call(() -> loaded.complete(1));

            assertThat(continuation.get()).isEqualTo("null/nobody");
        }
    }

    @Test
    void an_inherited_propagator_still_sees_the_copies_that_precede_it() throws Exception {
        var database = new ThreadLocal<String>();
        FanOut routed = tenants.copying.withPropagator(() -> () -> {
            database.set("database of " + tenants.tenant.get());
            return database::remove;
        });

        assertThat(tenants.asAcme(() -> routed.call(() -> FanOut.limit(2).call(database::get)))).isEqualTo("database of acme");
    }

    @Test
    void a_propagator_that_is_inherited_and_named_is_applied_once() throws Exception {
        var depth = ThreadLocal.withInitial(() -> 0);
        var captures = new AtomicInteger();
        Propagator counting = () -> {
            captures.incrementAndGet();
            return () -> {
                depth.set(depth.get() + 1);
                return () -> depth.set(depth.get() - 1);
            };
        };
        FanOut policy = FanOut.limit(2).withPropagator(counting).withPropagator(counting);

        int applied = Context.current().withPropagator(counting).call(() -> policy.call(() -> policy.call(depth::get)));

        assertThat(applied).isOne();
        assertThat(captures).hasValue(2);
    }

    @Test
    void a_stored_context_does_not_give_its_task_s_role_to_other_callers() throws Exception {
        Context stored = FanOut.limit(1).withPropagator(tenants.selecting("admin")).call(Context::detached);

        assertThat(stored.call(() -> FanOut.limit(1).call(tenants::current))).isEqualTo("null/nobody");
        assertThat(FanOut.limit(1).withBaseContext(() -> stored).call(() -> FanOut.limit(1).call(tenants::current)))
                .isEqualTo("null/nobody");
    }

    @Test
    void an_executor_does_not_give_its_creator_s_role_to_other_submitters() throws Exception {
        try (ExecutorService shared = FanOut.limit(1).withPropagator(tenants.selecting("admin")).call(FanOut.limit(1)::executor)) {
            assertThat(shared.submit(() -> FanOut.limit(1).call(tenants::current)).get()).isEqualTo("null/nobody");
        }
    }
}
