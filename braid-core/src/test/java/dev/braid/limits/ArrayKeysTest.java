package dev.braid.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests {@code byte[]} keys. The warning is logged once per lambda, so each form has its own lambda. */
class ArrayKeysTest {

    private static final FanOut POLICY = FanOut.limit(4);
    private static final List<Integer> VERSIONS = List.of(1, 2, 3);

    static final List<Named<TaskRunnable<Exception>>> FORMS = List.of(
            named("map", () -> POLICY.withLimitPer(_ -> newKey(), 1).map(VERSIONS, version -> version)),
            named("stream input", () -> POLICY.withLimitPer(_ -> newKey(), 1).forEach(VERSIONS.stream(), _ -> {})),
            named("executor", () -> submitTo(POLICY.withLimitPer(_ -> newKey(), 1))),
            named("load shedding", () -> submitTo(POLICY.withLimitPer(_ -> newKey(), 1).withPermits(Permits.of(4).withMaxWaiting(10)))),
            named("stage policy", () -> Pipeline.from(VERSIONS).parallel(POLICY.withLimitPer(_ -> newKey(), 1), v -> v).count()),
            named("parallelPer", () -> Pipeline.from(VERSIONS).parallelPer(_ -> newKey(), POLICY, version -> version).count()),
            named("groupBy", () -> Pipeline.from(VERSIONS).groupBy(_ -> newKey(), 4, (_, group) -> group).count()),
            named("distinct", () -> Pipeline.from(VERSIONS).distinct(_ -> newKey()).count()),
            named("distinctWithin", () -> Pipeline.from(VERSIONS).distinctWithin(2, _ -> newKey()).count()));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    @ParameterizedTest
    @FieldSource("FORMS")
    void a_function_that_returns_byte_arrays_causes_one_warning_with_the_remedy(TaskRunnable<Exception> form) throws Exception {
        form.run();
        form.run();

        assertThat(log.messages()).singleElement().asString().contains("ByteBuffer.wrap(key)", ArrayKeysTest.class.getName());
    }

    @Test
    void byte_arrays_are_compared_by_identity() {
        byte[] shared = newKey();

        assertCompletionOrder(_ -> shared, 1, 2, 3);
        assertCompletionOrder(_ -> newKey(), 3, 2, 1);
    }

    @Test
    void a_ByteBuffer_is_compared_by_content_without_a_warning() {
        assertCompletionOrder(_ -> ByteBuffer.wrap(newKey()), 1, 2, 3);

        assertThat(log.messages()).isEmpty();
    }

    @Test
    void an_array_in_a_list_is_compared_by_identity_without_a_warning() {
        byte[] shared = newKey();

        assertCompletionOrder(_ -> List.of(shared), 1, 2, 3);
        assertCompletionOrder(_ -> List.of(newKey()), 3, 2, 1);

        assertThat(log.messages()).isEmpty();
    }

    /** Checks {@code withLimitPer} and {@code parallelPer}. Earlier versions take longer, so only a shared key keeps them in order. */
    private static void assertCompletionOrder(Function<Integer, Object> key, Integer... expected) {
        Simulation.inManySchedules(_ -> {
            List<Integer> stored = new CopyOnWriteArrayList<>();
            POLICY.withLimitPer(key, 1).forEach(VERSIONS, version -> stored.add(store(version)));

            assertThat(stored).containsExactly(expected);
            assertThat(Pipeline.from(VERSIONS).parallelPer(key::apply, POLICY, ArrayKeysTest::store).toList()).containsExactly(expected);
        });
    }

    private static int store(int version) throws InterruptedException {
        Context.sleep(Duration.ofSeconds(10 - version));
        return version;
    }

    private static void submitTo(FanOut policy) throws Exception {
        try (ExecutorService executor = policy.executor()) {
            executor.submit(() -> {}).get();
            executor.submit(() -> {}).get();
        }
    }

    private static byte[] newKey() {
        return "account-7".getBytes(UTF_8);
    }
}
