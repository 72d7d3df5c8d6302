package dev.braid.context;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.support.Tenants;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** P11: a call's values also reach the user code that runs between and after its tasks. */
class PropagationOutsideTasksTest {

    private static final List<Integer> IDS = List.of(1, 2, 3, 4, 5, 6);

    private final Tenants tenants = new Tenants();

    static Stream<Named<Function<Tenants, FanOut>>> policies() {
        return Stream.of(
                named("Propagator.of", tenants -> tenants.copying),
                named("handwritten", tenants -> FanOut.limit(4).withPropagator(tenants.clearing()).withScopedValues(tenants.user)));
    }

    /** A task that leaves another tenant behind. */
    private int intrude(int id) {
        tenants.tenant.set("intruder");
        return id;
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P11_the_values_reach_every_function_of_the_policy(Function<Tenants, FanOut> policyOf) throws Exception {
        FanOut policy = policyOf.apply(tenants);
        Retry retry = Retry.times(1)
                .onResult(_ -> tenants.see("retry predicate", true))
                .delayFrom(Integer.class, _ -> tenants.see("retry delay", Optional.of(Duration.ZERO)))
                .onRetry((_, _, _) -> tenants.see("retry listener", 0))
                .returningLastResult();

        tenants.asAcme(() -> {
            policy.map(IDS.stream().map(id -> tenants.see("iterator", id)), this::intrude);
            policy.map(IDS.stream().map(id -> tenants.see("call in the iterator", nested())), this::intrude);
            policy.collect(IDS, this::intrude, Collectors.summingInt(id -> tenants.see("collector", id)));
            policy.withLimitPer((Integer id) -> tenants.see("key function", id), 1).map(IDS, this::intrude);
            policy.withPermits(Permits.of(4).weighing(_ -> tenants.see("permit cost", 1))).map(IDS, this::intrude);
            policy.withRate(Rate.of(1, Duration.ofSeconds(1)).weighing(_ -> tenants.see("token cost", 0))).map(IDS, this::intrude);
            policy.withRetry(retry).handlingDiscarded(Integer.class, id -> tenants.see("undo action", id)).map(IDS, this::intrude);
            return tenants.see("caller", 0);
        });

        assertThat(tenants.seen()).hasSize(11).allSatisfy((place, seen) -> assertThat(seen).as(place).containsExactly("acme/ada"));
    }

    private int nested() {
        return Context.callUnchecked(() -> FanOut.limit(1).call(() -> tenants.see("call in the iterator", 0)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void cleanup_on_the_caller_s_thread_leaves_the_caller_s_values_intact(Function<Tenants, FanOut> policyOf) throws Exception {
        FanOut policy = policyOf.apply(tenants)
                .withLimit(1)
                .handlingDiscarded(Integer.class, id -> tenants.see("undo action", id))
                .handlingUnstarted(Integer.class, id -> tenants.see("unstarted action", id));

        tenants.asAcme(() -> {
            assertThatThrownBy(() -> policy.map(IDS, id -> id < 3 ? id : fail())).hasMessage("refused");
            return tenants.see("caller", 0);
        });

        assertThat(tenants.seen()).hasSize(3).allSatisfy((place, seen) -> assertThat(seen).as(place).containsExactly("acme/ada"));
    }

    private static int fail() throws IOException {
        throw new IOException("refused");
    }

    @Test
    void a_handwritten_propagator_does_not_clear_the_values_of_the_thread_that_closes_a_stream() throws Exception {
        var thirdStarted = new CountDownLatch(1);
        FanOut policy = FanOut.limit(1).withWindow(8).withPropagator(tenants.clearing())
                .handlingDiscarded(Integer.class, id -> tenants.see("undo action", id));
        var opened = new FutureTask<>(() -> tenants.asAcme(() -> policy.stream(IDS, id -> {
            if (id == 3) {
                thirdStarted.countDown();
                untilCancelled();
            }
            return id;
        })));
        Thread.startVirtualThread(opened);

        tenants.tenant.set("globex");
        try (Stream<Integer> results = opened.get()) {
            results.iterator().next();
            thirdStarted.await();
        }

        assertThat(tenants.seenAt("undo action")).isNotEmpty();
        assertThat(tenants.current()).isEqualTo("globex/nobody");
    }

    @Test
    void a_stream_that_another_tenant_closes_undoes_its_results_as_its_caller() throws Exception {
        var thirdStarted = new CountDownLatch(1);
        FanOut policy = tenants.copying.withLimit(1).withWindow(8).handlingDiscarded(Integer.class, id -> tenants.see("undo action", id));
        Stream<Integer> results = tenants.asAcme(() -> policy.stream(IDS, id -> {
            if (id == 3) {
                thirdStarted.countDown();
                untilCancelled();
            }
            return id;
        }));

        tenants.tenant.set("globex");
        results.iterator().next();
        thirdStarted.await();
        results.close();

        assertThat(tenants.seenAt("undo action")).containsExactly("acme/ada");
        assertThat(tenants.current()).isEqualTo("globex/nobody");
    }

    @Test
    void each_fork_s_key_and_undo_action_get_the_values_of_that_fork() {
        FanOut policy = tenants.copying
                .withLimitPer((String name) -> tenants.see("key of " + name, name), 1)
                .handlingDiscarded(String.class, name -> tenants.see("undo " + name, name));

        assertThatThrownBy(() -> policy.<Integer, IOException>scope(scope -> {
            for (String name : List.of("acme", "globex")) {
                tenants.tenant.set(name);
                scope.fork(name, _ -> name);
            }
            scope.join();
            return fail();
        })).hasMessage("refused");

        assertThat(tenants.seen()).isEqualTo(Map.of(
                "key of acme", Set.of("acme/nobody"), "undo acme", Set.of("acme/nobody"),
                "key of globex", Set.of("globex/nobody"), "undo globex", Set.of("globex/nobody")));
    }

    @Test
    void an_executor_s_key_function_and_undo_action_get_the_values_of_the_submitter() throws Exception {
        var started = new CountDownLatch(1);
        var cancelled = new CountDownLatch(1);
        FanOut policy = tenants.copying
                .withLimitPer(task -> tenants.see("key function", task), 1)
                .handlingDiscarded(Integer.class, id -> tenants.see("undo action", id));

        try (ExecutorService executor = policy.executor()) {
            Future<Integer> future = tenants.asAcme(() -> executor.submit(() -> {
                started.countDown();
                cancelled.await();
                return 1;
            }));
            started.await();
            future.cancel(false);
            cancelled.countDown();
        }

        assertThat(tenants.seen()).isEqualTo(Map.of("key function", Set.of("acme/ada"), "undo action", Set.of("acme/ada")));
    }

    @Test
    void an_onCancel_action_gets_the_copied_values_of_its_task_rather_than_the_canceller_s() throws Exception {
        CancellableContext job = Context.detached().withCancel();
        tenants.asAcme(() -> tenants.copying.call(() -> job.onCancel(_ -> {
            tenants.see("action", 0);
            tenants.see("action", Context.callUnchecked(() -> FanOut.limit(1).call(() -> tenants.see("nested call", 0))));
        })));

        var canceller = new FutureTask<>(() -> FanOut.limit(1).withPropagator(tenants.selecting("admin")).call(() -> {
            job.cancel();
            return tenants.current();
        }));
        Thread.startVirtualThread(canceller);

        assertThat(canceller.get()).isEqualTo("admin/nobody");
        assertThat(tenants.seen()).isEqualTo(Map.of("action", Set.of("acme/ada"), "nested call", Set.of("acme/ada")));
    }
}
