package dev.braid.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.braid.FanOut;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.test.TestCluster;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tests exhausted retries and retry listeners on a cluster. */
class ClusterRetryTest {

    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    private static final Retry ALWAYS_REJECTING = Retry.times(1).onResult(_ -> true);

    private final List<String> events = new CopyOnWriteArrayList<>();

    @VirtualTimeTest
    void when_retries_are_exhausted_the_last_result_is_discarded_and_included_in_the_exception() {
        FanOut policy = FanOut.limit(1).withRetry(ALWAYS_REJECTING).handlingDiscarded(String.class, events::add);

        var failure = catchThrowableOfType(
                RetriesExhaustedException.class, () -> policy.on(TestCluster.of("a", "b")).map(List.of(1), _ -> "busy"));

        assertThat(failure.lastResult()).isEqualTo("busy");
        assertThat(events).containsExactly("busy", "busy");
    }

    private static Object retryAtMember(Integer task) throws InterruptedException {
        return FanOut.limit(1).withRetry(ALWAYS_REJECTING).call(Object::new);
    }

    @VirtualTimeTest
    void a_remote_RetriesExhaustedException_arrives_without_its_unserializable_last_result() {
        var failure = catchThrowableOfType(
                RetriesExhaustedException.class,
                () -> FanOut.limit(1).on(TestCluster.of("a")).map(List.of(1), ClusterRetryTest::retryAtMember));

        assertThat(failure).hasMessage("retries exhausted after 2 attempts: returned a java.lang.Object");
        assertThat(failure.lastResult()).isNull();
    }

    @VirtualTimeTest
    void the_retry_listener_runs_on_the_caller_and_sees_the_propagated_scoped_values() throws Exception {
        Retry retry = ALWAYS_REJECTING.returningLastResult().onRetry((attempt, _, _) -> events.add(TENANT.get() + " " + attempt));

        ScopedValue.where(TENANT, "acme")
                .call(() -> FanOut.limit(1).withRetry(retry).on(TestCluster.of("a")).withScopedValue(() -> TENANT).map(List.of(1), n -> n));

        assertThat(events).containsExactly("acme 1");
    }
}
