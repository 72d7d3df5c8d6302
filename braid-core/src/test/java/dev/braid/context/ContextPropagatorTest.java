package dev.braid.context;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@link Context#withPropagator}. {@code PropagationSpecTest} covers the forms that take a list of tasks. */
class ContextPropagatorTest {

    private static final ThreadLocal<String> STATE = ThreadLocal.withInitial(() -> "nothing");
    private static final FanOut CALLS = FanOut.unlimited();

    private static final Propagator MARKING_DETACHED = new Propagator() {
        @Override
        public Snapshot capture() {
            return setting(STATE.get());
        }

        @Override
        public Snapshot captureDetached() {
            return setting(STATE.get().startsWith("detached") ? STATE.get() : "detached " + STATE.get());
        }
    };

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private static Propagator.Snapshot setting(String value) {
        return () -> {
            String before = STATE.get();
            STATE.set(value);
            return () -> STATE.set(before);
        };
    }

    private static <R> R inRequest(TaskCallable<R, Exception> block) throws Exception {
        STATE.set("request");
        try {
            return Context.current().withPropagator(MARKING_DETACHED).call(block);
        } finally {
            STATE.remove();
        }
    }

    /** Returns the state on the calling thread, after checking that a nested task sees the same state. */
    private static String state() throws InterruptedException {
        String nested = CALLS.call(STATE::get);
        assertThat(nested).isEqualTo(STATE.get());
        return nested;
    }

    static Stream<FanOut> policies() {
        return Stream.of(
                CALLS,
                FanOut.perCore(),
                CALLS.withTimeout(ofHours(1)),
                CALLS.withTaskTimeout(ofHours(1)).withRetry(Retry.times(1)),
                CALLS.withHedge(ofHours(1)).withPermits(Permits.of(1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P11_tasks_forked_in_parts_see_the_propagated_state(FanOut policy) throws Exception {
        String seen = inRequest(() -> policy.parts(parts -> parts.required("part", ContextPropagatorTest::state).get()));

        assertThat(seen).isEqualTo("request");
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P11_all_stages_of_a_pipeline_see_the_state(FanOut policy) throws Exception {
        Pipeline<String> pipeline = Pipeline.of(1)
                .map(_ -> state())
                .parallel(policy, seen -> seen + " " + state())
                .buffer(1)
                .map(seen -> seen + " " + state());

        assertThat(inRequest(pipeline::toList)).containsExactly("request request request");
        try (Stream<String> readLater = inRequest(pipeline::stream)) {
            assertThat(readLater.toList()).containsExactly("request request request");
        }
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P11_an_executor_task_gets_the_detached_state_of_its_own_submitter(FanOut policy) throws Exception {
        try (ExecutorService executor = inRequest(policy::executor)) {
            assertThat(inRequest(() -> executor.submit(ContextPropagatorTest::state).get())).isEqualTo("detached request");
            assertThat(executor.submit(ContextPropagatorTest::state).get()).isEqualTo("nothing");
        }
    }

    @Test
    void P11_entering_a_shield_or_detached_context_applies_the_detached_state_inside_or_outside_a_request() throws Exception {
        for (Context context : inRequest(() -> List.of(Context.shielded(), Context.shielded(ofHours(1)), Context.detached()))) {
            assertThat(context.call(() -> state()) + ", then " + state()).isEqualTo("detached request, then nothing");
            assertThat(inRequest(() -> context.call(() -> state()) + ", then " + state())).isEqualTo("detached request, then request");
        }
    }

    @Test
    void a_stored_context_does_not_give_its_state_to_another_request() throws Exception {
        Context stored = inRequest(() -> Context.detached().withCancel());

        String seen = inRequest(() -> {
            STATE.set("another request");
            return stored.call(ContextPropagatorTest::state);
        });

        assertThat(seen).isEqualTo("detached another request");
    }

    @Test
    void entering_a_child_of_a_shield_keeps_the_state_changes_made_inside_the_shield() throws Exception {
        String seen = inRequest(() -> Context.shielded().call(() -> {
            STATE.set("changed");
            return Context.current().withCancel().call(ContextPropagatorTest::state);
        }));

        assertThat(seen).isEqualTo("changed");
    }

    @Test
    void an_onCancel_action_gets_the_detached_state_of_the_thread_that_registered_it() throws Exception {
        List<String> seen = new ArrayList<>();
        CancellableContext context = inRequest(() -> Context.current().withCancel());
        inRequest(() -> context.onCancel(_ -> seen.add(STATE.get())));

        inRequest(() -> {
            STATE.set("another request");
            return context.cancel();
        });

        assertThat(seen).containsExactly("detached request");
    }

    @Test
    void the_propagator_of_a_policy_overrides_the_propagator_of_the_context() throws Exception {
        String seen = inRequest(() -> CALLS.withPropagator(() -> setting("policy")).call(STATE::get));

        assertThat(seen).isEqualTo("policy");
    }

    static Stream<Propagator> brokenPropagators() {
        return Stream.of(
                () -> {
                    throw new IllegalStateException("capture");
                },
                () -> () -> {
                    throw new IllegalStateException("set");
                },
                () -> () -> () -> {
                    throw new IllegalStateException("restore");
                });
    }

    @ParameterizedTest
    @MethodSource("brokenPropagators")
    void a_broken_propagator_fails_a_run_but_does_not_prevent_cleanup(Propagator broken) throws Exception {
        Context context = Context.current().withPropagator(broken);

        assertThatThrownBy(() -> context.call(ContextPropagatorTest::state)).isInstanceOf(FanOutException.class);
        String cleanup = context.call(() -> Context.shielded().call(() -> "done"));

        assertThat(cleanup).isEqualTo("done");
        assertThat(log.messages()).containsOnlyOnce("a propagator failed for a shield or a detached context");
    }
}
