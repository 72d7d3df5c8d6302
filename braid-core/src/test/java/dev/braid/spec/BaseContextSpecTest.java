package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A call made outside any context runs in the context supplied by {@link FanOut#withBaseContext}. */
class BaseContextSpecTest {

    private final CancellableContext application = Context.current().withCancel();
    private final FanOut policy = FanOut.limit(2).withBaseContext(() -> application);
    private final AtomicInteger started = new AtomicInteger();

    @ParameterizedTest
    @EnumSource
    void P3_a_call_in_a_cancelled_base_context_runs_nothing(Form form) {
        application.cancel(new IllegalStateException("shutting down"));

        assertThatThrownBy(() -> form.run(policy, Input.COLLECTION, List.of(1, 2), this::count))
                .isInstanceOf(CancelledException.class)
                .hasRootCauseMessage("shutting down");

        assertThat(started).hasValue(0);
    }

    @Test
    void P3_scopes_and_pipelines_in_a_cancelled_base_context_run_nothing() {
        application.cancel(new IllegalStateException("shutting down"));

        assertThatThrownBy(() -> policy.scope(scope -> scope.fork(started::incrementAndGet))).hasRootCauseMessage("shutting down");
        assertThatThrownBy(() -> Pipeline.of(1, 2).under(policy).map(this::count).toList()).hasRootCauseMessage("shutting down");

        assertThat(started).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void cancelling_the_base_context_cancels_running_calls(Form form) {
        var never = new CountDownLatch(1);

        assertThatThrownBy(() -> form.run(policy, Input.COLLECTION, List.of(1, 2), task -> {
                    if (started.incrementAndGet() == 2) {
                        application.cancel(new IllegalStateException("shutting down"));
                    }
                    never.await();
                    return task;
                }))
                .isInstanceOf(CancelledException.class)
                .hasRootCauseMessage("shutting down");
    }

    @Test
    void a_call_inside_another_context_ignores_the_base_context() throws Exception {
        Context request = Context.current().withCancel();
        application.cancel();

        List<Integer> results = request.call(() -> policy.map(List.of(1, 2), this::count));

        assertThat(results).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void a_supplier_that_returns_null_fails_with_a_clear_message() {
        assertThatThrownBy(() -> FanOut.limit(2).withBaseContext(() -> null).map(List.of(1), this::count))
                .isInstanceOf(NullPointerException.class)
                .hasMessage("FanOut.withBaseContext: the context is null");
    }

    private int count(int task) {
        return started.incrementAndGet();
    }
}
