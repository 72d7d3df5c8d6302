package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.support.Tenants;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** P11: what one stage copies from the caller reaches the whole pipeline, whereas a handwritten propagator stays with its stage. */
class PipelinePropagationTest {

    private static final FanOut PLAIN = FanOut.limit(3);

    private final Tenants tenants = new Tenants();

    /** The stages that run their input on other threads. */
    static Stream<Named<UnaryOperator<Pipeline<Long>>>> boundaries() {
        return Stream.of(
                named("parallel", input -> input.parallel(PLAIN, n -> n)),
                named("parallel, a thread per task", input -> input.parallel(PLAIN.threadPerTask(), n -> n)),
                named("parallel, CPU-bound", input -> input.parallel(FanOut.perCore(), n -> n)),
                named("parallelUnordered", input -> input.parallelUnordered(PLAIN, n -> n)),
                named("parallelPer", input -> input.parallelPer(n -> n % 2, PLAIN, n -> n)),
                named("buffer", input -> input.buffer(2)),
                named("merge", input -> input.merge(Pipeline.empty())),
                named("timed batch", input -> input.batch(2, Duration.ofDays(1)).flatMapAll(batch -> batch)),
                named("balance", input -> input.balance(2, branch -> branch)),
                named("broadcast", input -> input.broadcast(branch -> branch, branch -> branch)),
                named("groupBy", input -> input.groupBy(n -> n % 2, 2, (_, group) -> group)),
                named("named", input -> input.buffer(2).named("queue")));
    }

    private Pipeline<Long> source(String place) {
        return Pipeline.range(0, 20).map(n -> tenants.see(place, n));
    }

    private void assertAllSaw(int places, String expected) {
        assertThat(tenants.seen()).hasSize(places).allSatisfy((place, seen) -> assertThat(seen).as(place).containsExactly(expected));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void P11_one_stage_s_copies_reach_the_stages_before_and_after_it(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        Pipeline<Long> before = boundary.apply(source("source")).map(n -> tenants.see("before", n));
        Pipeline<Long> after = boundary.apply(before.parallel(tenants.copying, n -> n).named("copying").map(n -> tenants.see("after", n)));

        tenants.asAcme(() -> {
            after.parallel(PLAIN, n -> tenants.see("plain stage", n))
                    .flatMap(n -> boundary.apply(Pipeline.of(n).map(m -> tenants.see("inner pipeline", m))))
                    .forEach(n -> tenants.see("sink", n));
            return 0;
        });

        assertAllSaw(6, "acme/ada");
    }

    @Test
    void P11_copies_reach_generators_listeners_branches_and_streams() throws Exception {
        Pipeline<Long> generated = Pipeline.<Long>generate(out -> out.emit(tenants.see("generator", 1L)))
                .map(n -> n / (n - 1))
                .dropFailed(failure -> tenants.see("listener", failure));
        Pipeline<Long> branches = source("source").broadcast(left -> left.parallel(tenants.copying, n -> n), right -> right);

        try (Stream<Long> results = tenants.asAcme(() -> generated.concat(branches).stream())) {
            assertThat(results).hasSize(40);
        }

        assertAllSaw(3, "acme/ada");
    }

    @Test
    void P11_the_copies_of_a_parallel_sink_or_of_a_part_s_policy_reach_the_whole_pipeline() throws Exception {
        tenants.asAcme(() -> {
            source("before the sink").forEach(tenants.copying, _ -> {});
            return source("other part").concat(source("part").under(tenants.copying)).count();
        });

        assertAllSaw(3, "acme/ada");
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_flatMap_that_selects_a_tenant_passes_it_to_its_inner_pipeline(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        tenants.asAcme(() -> Pipeline.of("globex", "initech")
                .flatMap(name -> {
                    tenants.tenant.set(name);
                    return boundary.apply(source(name)).parallel(PLAIN, n -> tenants.see(name, n));
                })
                .under(tenants.copying)
                .count());

        assertThat(tenants.seen()).isEqualTo(Map.of("globex", Set.of("globex/ada"), "initech", Set.of("initech/ada")));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_flatMap_keeps_its_tenant_for_all_elements_whichever_threads_read_it(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        Pipeline<Long> rows = Pipeline.of("globex", "initech").flatMap(name -> {
            tenants.tenant.set(name);
            return source(name);
        });

        tenants.asAcme(() -> boundary.apply(rows).under(tenants.copying).count());

        assertThat(tenants.seen()).isEqualTo(Map.of("globex", Set.of("globex/ada"), "initech", Set.of("initech/ada")));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_flatMapAll_keeps_its_tenant_for_all_elements(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        Pipeline<Long> rows = Pipeline.of("globex", "initech")
                .flatMapAll(name -> {
                    tenants.tenant.set(name);
                    return Collections.nCopies(20, name);
                })
                .map(name -> tenants.see(name, 1L));

        tenants.asAcme(() -> boundary.apply(rows).under(tenants.copying).count());

        assertThat(tenants.seen()).isEqualTo(Map.of("globex", Set.of("globex/ada"), "initech", Set.of("initech/ada")));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_resource_keeps_its_tenant_until_it_is_closed(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        Pipeline<Long> rows = Pipeline.using(() -> select("globex"), _ -> source("resource"));
        Pipeline<Long> all = boundary.apply(rows.concat(source("later"))).under(tenants.copying);

        tenants.asAcme(all::count);

        assertThat(tenants.seen()).isEqualTo(Map.of("resource", Set.of("globex/ada"), "later", Set.of("acme/ada")));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_resource_that_the_caller_opens_passes_its_tenant_to_other_threads(UnaryOperator<Pipeline<Long>> boundary) throws Exception {
        Pipeline<Long> rows = boundary.apply(Pipeline.using(() -> select("globex"), _ -> source("resource"))).under(tenants.copying);

        tenants.asAcme(() -> {
            rows.forEachOnCaller(_ -> {});
            return 0;
        });

        assertAllSaw(1, "globex/ada");
    }

    @Test
    void branches_that_take_turns_reading_do_not_exchange_tenants_with_their_input() throws Exception {
        var bothHaveRead = new CyclicBarrier(2);
        Pipeline<Long> rows = Pipeline.of("globex").flatMap(name -> {
            tenants.tenant.set(name);
            return source("input");
        });

        tenants.asAcme(() -> rows.balance(2, branch -> branch.map(n -> {
            bothHaveRead.await();
            return tenants.see("branch", n);
        })).under(tenants.copying).count());

        assertThat(tenants.seen()).isEqualTo(Map.of("input", Set.of("globex/ada"), "branch", Set.of("acme/ada")));
    }

    private AutoCloseable select(String name) {
        String before = tenants.tenant.get();
        tenants.tenant.set(name);
        return () -> tenants.tenant.set(before);
    }

    @Test
    void a_groupBy_that_selects_a_tenant_passes_it_to_the_group_s_pipeline() throws Exception {
        tenants.asAcme(() -> Pipeline.of("globex", "initech", "globex", "initech")
                .groupBy(name -> name, 2, (name, group) -> {
                    tenants.tenant.set(name);
                    return group.map(row -> tenants.see(name, row));
                })
                .under(tenants.copying)
                .count());

        assertThat(tenants.seen()).isEqualTo(Map.of("globex", Set.of("globex/ada"), "initech", Set.of("initech/ada")));
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_pipeline_keeps_what_a_handwritten_propagator_could_read_only_on_the_caller(UnaryOperator<Pipeline<Long>> boundary)
            throws Exception {
        var request = new ThreadLocal<String>();
        Propagator fromRequest = () -> tenants.selecting(String.valueOf(request.get())).capture();
        Pipeline<Long> rows = Pipeline.range(0, 3).flatMap(_ -> boundary.apply(source("inner source")));
        request.set("globex");

        boundary.apply(rows.map(n -> tenants.see("stage", n))).under(PLAIN.withPropagator(fromRequest)).count();

        assertAllSaw(2, "globex/nobody");
    }

    @Test
    void an_inner_stage_s_copy_reaches_the_rest_of_its_inner_pipeline() throws Exception {
        Pipeline.of("globex").flatMap(name -> {
            tenants.tenant.set(name);
            return source("inner source").buffer(2).parallel(tenants.copying, n -> n).parallel(PLAIN, n -> tenants.see("plain stage", n));
        }).count();

        assertAllSaw(2, "globex/nobody");
    }

    @ParameterizedTest
    @MethodSource("boundaries")
    void a_handwritten_propagator_stays_with_its_stage_and_that_stage_s_nested_calls(UnaryOperator<Pipeline<Long>> boundary)
            throws Exception {
        FanOut admin = tenants.copying.withPropagator(tenants.selecting("admin"));

        tenants.asAcme(() -> boundary.apply(source("other"))
                .map(n -> PLAIN.call(() -> tenants.see("other", n)))
                .parallel(admin, n -> tenants.see("stage", PLAIN.call(() -> tenants.see("stage", n))))
                .map(n -> PLAIN.call(() -> tenants.see("other", n)))
                .parallel(PLAIN, n -> tenants.see("other", n))
                .peek(n -> tenants.see("other", n))
                .count());

        assertThat(tenants.seen()).isEqualTo(Map.of("stage", Set.of("admin/ada"), "other", Set.of("acme/ada")));
    }

    @Test
    void a_handwritten_propagator_of_the_pipeline_reaches_all_stages() throws Exception {
        tenants.asAcme(() -> source("source")
                .parallel(tenants.copying, n -> tenants.see("stage", n))
                .flatMap(n -> Pipeline.of(n).parallel(PLAIN, m -> tenants.see("inner stage", m)))
                .under(policy -> policy.withPropagator(tenants.selecting("admin")))
                .peek(n -> tenants.see("sink", n))
                .count());

        assertAllSaw(4, "admin/ada");
    }

    @Test
    void a_stage_s_key_function_and_discard_action_get_its_values() throws Exception {
        FanOut policy = tenants.copying
                .withRetry(Retry.times(1).onResult(_ -> tenants.see("retry predicate", true)).returningLastResult())
                .handlingDiscarded(String.class, id -> tenants.see("undo action", id));

        tenants.asAcme(() -> Pipeline.range(0, 4).parallelPer(n -> tenants.see("key function", n), policy, n -> "id " + n).toList());

        assertAllSaw(3, "acme/ada");
    }

    @Test
    void a_discard_action_does_not_clear_the_values_of_the_sink() throws Exception {
        FanOut handwritten = PLAIN.withPropagator(tenants.clearing()).withScopedValues(tenants.user);
        List<AutoCloseable> kept = new ArrayList<>();

        tenants.asAcme(() -> {
            Pipeline.range(0, 4)
                    .<AutoCloseable>parallel(handwritten.closingDiscarded(), n -> () -> tenants.see("close", n))
                    .drop(2)
                    .under(handwritten)
                    .forEach(resource -> kept.add(tenants.see("sink", resource)));
            return tenants.see("caller", 0);
        });

        assertThat(kept).hasSize(2);
        assertAllSaw(3, "acme/ada");
    }
}
