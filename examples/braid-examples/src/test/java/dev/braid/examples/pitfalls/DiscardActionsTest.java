package dev.braid.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.pipeline.Pipeline;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the manual's remedies close and undo only the results that the caller does not receive. */
class DiscardActionsTest {

    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "nobody");

    private final List<Long> deletedInvoices = new CopyOnWriteArrayList<>();
    private final Set<String> tenants = ConcurrentHashMap.newKeySet();

    @AfterEach
    void clearTenant() {
        TENANT.remove();
    }

    @Test
    void passing_a_stages_policy_to_under_is_rejected_because_of_its_undo_action() {
        FanOut invoicing = invoicing(FanOut.limit(2));

        assertThatThrownBy(() -> createInvoices(invoicing).under(invoicing)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_nested_stages_undo_action_leaves_the_results_of_other_stages_alone(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        Pipeline<Long> invoices = scenario.endingAt(1_003L, createInvoices(invoicing(scenario.policy())));
        List<Long> received = new ArrayList<>();
        TENANT.set("acme");

        scenario.assertEnding(() -> invoices.under(p -> p.withPropagator(Propagator.of(TENANT))).forEach(received::add));

        assertThat(tenants).containsExactly("acme");
        assertThat(deletedInvoices).allMatch(id -> id > 1_000 && !received.contains(id));
    }

    @ParameterizedTest
    @EnumSource
    void a_shielded_write_that_is_cancelled_in_flight_is_returned_or_undone(Ending ending) throws Exception {
        var scenario = new Scenario(ending);

        List<UUID> returned = scenario.call(scenario.policy(), () -> {
            var response = new CompletableFuture<UUID>();
            Context task = Context.current();
            return Context.shielded().call(() -> {
                UUID id = scenario.insertRow();
                if (!scenario.willCancel()) {
                    response.complete(id);
                }
                try (var _ = task.onCancel(_ -> response.complete(id))) { // the server responds only after the cancellation
                    scenario.trigger();
                    UUID result = Context.await(response);
                    Context.current().throwIfCancelled();
                    return result;
                }
            });
        });

        assertThat(scenario.rows()).containsExactlyElementsOf(returned).hasSize(ending.isComplete() ? 1 : 0);
    }

    @Test
    void count_closes_a_shared_writer_that_the_tasks_return() throws Exception {
        try (var out = new PrintWriter(new StringWriter())) {
            Pipeline.of("row").parallel(FanOut.limit(2).closingDiscarded(), row -> out.printf("%s%n", row)).count();
            out.print("footer");

            assertThat(out.checkError()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void forEach_with_a_policy_leaves_a_shared_writer_open(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        var text = new StringWriter();
        try (var out = new PrintWriter(text)) {
            Pipeline<Long> rows = scenario.endingAt(50L, Pipeline.range(0, 100));
            scenario.assertEnding(() -> rows.forEach(scenario.policy().closingDiscarded(), row -> out.printf("%s%n", row)));
            out.print("footer");
        }

        assertThat(text.toString()).endsWith("footer");
        assertThat(text.toString().lines()).doesNotHaveDuplicates().hasSizeBetween(ending.isComplete() ? 101 : 1, 101);
    }

    private FanOut invoicing(FanOut policy) {
        return policy.withPropagator(Propagator.of(TENANT)).handlingDiscarded(Long.class, deletedInvoices::add);
    }

    /** Looks up customers 1 to 4, skips the first, and creates invoices 1,002 to 1,004. */
    private Pipeline<Long> createInvoices(FanOut invoicing) {
        return Pipeline.of("1", "2", "3", "4")
                .parallel(FanOut.limit(2), Long::valueOf)
                .drop(1)
                .flatMap(customer -> Pipeline.of(customer).parallel(invoicing, id -> {
                    tenants.add(TENANT.get());
                    return 1_000 + id;
                }));
    }
}
