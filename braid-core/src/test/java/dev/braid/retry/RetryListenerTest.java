package dev.braid.retry;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RetryListenerTest {

    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    private static final Retry ONCE = Retry.times(1).onResult(_ -> true).returningLastResult();

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private final List<String> events = new CopyOnWriteArrayList<>();

    @Test
    void before_each_backoff_the_listener_receives_the_attempt_number_outcome_and_delay() {
        var refused = new IOException("refused");
        var attempts = new AtomicInteger();

        Simulation.withSchedule(0, simulation -> {
            Retry retry = Retry.times(2)
                    .backoff(ofSeconds(1), 2)
                    .onResult(_ -> true)
                    .returningLastResult()
                    .onRetry((attempt, outcome, delay) -> simulation.note(List.of(attempt, outcome, delay)));

            FanOut.limit(1).withRetry(retry).call(() -> {
                if (attempts.incrementAndGet() == 1) {
                    throw refused;
                }
                return 503;
            });

            assertThat(simulation.notes()).containsExactly(
                    List.of(1, new Outcome.Failure<>(refused, 1), ofSeconds(1)) + " at 0",
                    List.of(2, new Outcome.Success<>(503, 2), ofSeconds(2)) + " at 1");
        });
    }

    /** Runs one task using a particular form, such as {@code map} or a pipeline. */
    interface Form {
        void run(FanOut policy) throws Exception;
    }

    private static void asTenant(TaskRunnable<Exception> block) throws Exception {
        ScopedValue.where(TENANT, "acme").call(() -> {
            block.run();
            return true;
        });
    }

    static Stream<Named<Form>> forms() {
        return Stream.of(
                Named.of("map", policy -> asTenant(() -> policy.map(List.of(1), task -> task))),
                Named.of("hedged", policy -> asTenant(() -> policy.withHedge(ofHours(1)).call(() -> 1))),
                Named.of("per key", policy -> asTenant(() -> policy.withLimitPer(key -> key, 1).map(List.of(1), task -> task))),
                Named.of("fork", policy -> policy.<Exception>scopeRun(scope -> asTenant(() -> scope.fork(() -> 1)))),
                Named.of("pipeline", policy -> asTenant(() -> Pipeline.of(1).parallel(policy, task -> task).count())),
                Named.of("executor", policy -> {
                    try (ExecutorService executor = policy.executor()) {
                        asTenant(() -> executor.submit(() -> 1).get());
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("forms")
    void the_listener_sees_the_deadline_and_the_propagated_values_of_its_task(Form form) throws Exception {
        Retry retry = ONCE.onRetry((_, _, _) -> events.add(TENANT.get() + ", deadline " + Context.current().remaining().isPresent()));

        form.run(FanOut.limit(1).withTimeout(ofHours(1)).withScopedValues(TENANT).withRetry(retry));

        assertThat(events).containsExactly("acme, deadline true");
    }

    @Test
    void the_listener_runs_after_the_permits_are_released_and_before_the_result_is_discarded() throws Exception {
        Permits permits = Permits.of(1);

        FanOut.limit(1)
                .withPermits(permits)
                .withRetry(ONCE.onRetry((_, _, _) -> events.add(permits.inUse() + " in use")))
                .handlingDiscarded(String.class, result -> events.add("discarded " + result))
                .call(() -> "busy");

        assertThat(events).containsExactly("0 in use", "discarded busy");
    }

    @Test
    void a_listener_failure_is_logged_and_stops_neither_the_retry_nor_later_listeners() throws Exception {
        var attempts = new AtomicInteger();
        Retry retry = ONCE.onRetry((_, _, _) -> {
                    throw new AssertionError("no logger");
                })
                .onRetry((attempt, _, _) -> events.add("attempt " + attempt));

        assertThat(FanOut.limit(1).withName("stock").withRetry(retry).call(attempts::incrementAndGet)).isEqualTo(2);

        assertThat(events).containsExactly("attempt 1");
        assertThat(log.messages()).containsExactly("a retry listener of stock failed");
    }
}
