package dev.braid.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** P11 on a cluster: propagated state reaches the caller's own code, remote calls that are nested, and the calls nested in those. */
class ClusterPropagationTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final ScopedValue<String> USER = ScopedValue.newInstance();
    private static final FanOut SENDING = FanOut.limit(2).withPropagator(() -> new Tenant(TENANT.get()));

    private final TestCluster cluster = TestCluster.of("a");

    private record Tenant(String name) implements Propagator.Snapshot, Serializable {

        @Override
        public Propagator.Restore set() {
            TENANT.set(name);
            return TENANT::remove;
        }
    }

    @BeforeEach
    void selectTenant() {
        TENANT.set("acme");
    }

    @AfterEach
    void clearTenant() {
        TENANT.remove();
    }

    @Test
    void P11_a_nested_remote_call_sends_what_it_inherits() throws Exception {
        assertThat(SENDING.call(() -> FanOut.limit(2).on(cluster).map(List.of(1), _ -> TENANT.get()))).containsExactly("acme");
    }

    @Test
    void P11_a_remote_task_s_nested_call_gets_what_was_sent() throws Exception {
        List<String> seen = ScopedValue.where(USER, "ada").call(() -> SENDING.on(cluster)
                .withScopedValue(() -> USER)
                .map(List.of(1), _ -> FanOut.limit(2).call(() -> TENANT.get() + "/" + USER.get())));

        assertThat(seen).containsExactly("acme/ada");
    }

    @Test
    void P11_the_iterator_and_the_collector_of_a_remote_call_get_the_values() throws Exception {
        String seen = SENDING.on(cluster)
                .collect(Stream.of(1).map(_ -> TENANT.get()), read -> read, Collectors.mapping(
                        read -> read + " " + TENANT.get(), Collectors.joining()));

        assertThat(seen).isEqualTo("acme acme");
    }

    @Test
    void inherited_state_that_cannot_be_sent_stays_on_the_caller() throws Exception {
        FanOut local = FanOut.limit(2).withPropagator(Propagator.of(TENANT)).withScopedValues(USER);

        List<String> seen = ScopedValue.where(USER, "ada").call(() -> Pipeline.of(1)
                .parallel(local, _ -> TENANT.get())
                .parallel(FanOut.limit(2).on(cluster), loaded -> loaded + " " + TENANT.get())
                .map(computed -> computed + " " + TENANT.get())
                .toList());

        assertThat(seen).containsExactly("acme null acme");
    }
}
