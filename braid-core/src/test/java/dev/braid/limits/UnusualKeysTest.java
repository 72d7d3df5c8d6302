package dev.braid.limits;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests keys that a per-key limit or a stage cannot simply pass to {@code equals}: arrays and null. */
class UnusualKeysTest {

    private static final FanOut POLICY = FanOut.limit(4);
    private static final List<Integer> VERSIONS = List.of(1, 2, 3);

    /** A call with a per-key limit, whose function passes each version to {@code task}. */
    interface KeyedCall {
        void run(Function<Object, @Nullable Object> key, TaskFunction<Integer, Integer, Exception> task) throws Exception;
    }

    static final List<Named<KeyedCall>> LIMITED = List.of(
            named("map", (key, task) -> POLICY.withLimitPer(key, 1).map(VERSIONS, task)),
            named("stream input", (key, task) -> POLICY.withLimitPer(key, 1).forEach(VERSIONS.stream(), task::apply)),
            named("tolerant map", (key, task) -> POLICY.toleratingAll().withLimitPer(key, 1).map(VERSIONS, task)),
            named("outcomes", (key, task) -> POLICY.withLimitPer(key, 1).outcomes(VERSIONS, task)),
            named("tolerant scope", (key, task) -> POLICY.toleratingAll().withLimitPer(key, 1)
                    .scopeRun((Scope<Exception> scope) -> VERSIONS.forEach(version -> scope.fork(version, task)))),
            named("executor", (key, task) -> submitTo(POLICY.withLimitPer(key, 1), task)),
            named("load shedding", (key, task) -> submitTo(POLICY.withLimitPer(key, 1).withPermits(Permits.of(4).withMaxWaiting(9)), task)),
            named("stage policy", (key, task) -> Pipeline.from(VERSIONS).parallel(POLICY.withLimitPer(key, 1), task).count()),
            named("parallelPer", (key, task) -> Pipeline.from(VERSIONS).parallelPer(key::apply, POLICY, task).count()),
            named("dropFailed", (key, task) -> Pipeline.from(VERSIONS).parallelPer(key::apply, POLICY, task).dropFailed(_ -> {}).count()));

    static final List<Named<UnaryOperator<Pipeline<byte[]>>>> KEYED_STAGES = List.of(
            named("groupBy", keys -> keys.groupBy(key -> key, 4, (_, group) -> group)),
            named("groupByEvicting", keys -> keys.groupByEvicting(key -> key, 4, (_, group) -> group)),
            named("distinct", Pipeline::distinct),
            named("distinct by key", keys -> keys.distinct(key -> key)),
            named("distinctWithin", keys -> keys.distinctWithin(2)),
            named("distinctWithin by key", keys -> keys.distinctWithin(2, key -> key)),
            named("distinct in flatMap", keys -> keys.flatMap(key -> Pipeline.from(List.of(key)).distinct())));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    @ParameterizedTest
    @FieldSource("KEYED_STAGES")
    void a_stage_refuses_an_array_key_even_if_failed_elements_are_dropped(UnaryOperator<Pipeline<byte[]>> stage) {
        Pipeline<byte[]> keyed = stage.apply(Pipeline.from(List.of(newKey(), newKey())));

        for (Pipeline<byte[]> pipeline : List.of(keyed, keyed.dropFailed(_ -> {}))) {
            assertThatThrownBy(pipeline::count).isInstanceOf(IllegalArgumentException.class).hasMessageContaining("ByteBuffer.wrap(key)");
        }
    }

    @Test
    void distinct_compares_wrapped_arrays_by_content_or_by_identity() throws InterruptedException {
        byte[] shared = newKey();
        Pipeline<byte[]> keys = Pipeline.from(List.of(shared, shared, newKey()));

        assertThat(keys.distinct(ByteBuffer::wrap).count()).isEqualTo(1);
        assertThat(keys.distinct(key -> List.of((Object) key)).count()).isEqualTo(2);
    }

    @ParameterizedTest
    @FieldSource("LIMITED")
    void an_array_key_is_refused_before_any_task_runs(KeyedCall call) {
        for (Object key : List.of(newKey(), new int[1], new String[1])) {
            Simulation.inFewSchedules(_ -> {
                List<Integer> stored = new CopyOnWriteArrayList<>();

                assertThatThrownBy(() -> call.run(_ -> key, version -> stored.add(version) ? version : 0))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("ByteBuffer.wrap(key)");

                assertThat(stored).isEmpty();
            });
        }
    }

    @Test
    void the_elements_whose_keys_are_refused_are_not_lost() {
        Simulation.inManySchedules(_ -> {
            Iterator<Integer> versions = VERSIONS.iterator();

            Throwable thrown = catchThrowable(() -> POLICY.withLimitPer(_ -> newKey(), 1).forEach(versions, _ -> {}));

            List<Object> found = new ArrayList<>(FanOut.unstarted(thrown));
            versions.forEachRemaining(found::add);
            assertThat(found).isEqualTo(VERSIONS);
        });
    }

    @ParameterizedTest
    @FieldSource("LIMITED")
    void P8_null_is_a_key_like_any_other(KeyedCall call) {
        Simulation.inFewSchedules(_ -> {
            List<Integer> stored = new CopyOnWriteArrayList<>();

            call.run(_ -> null, version -> stored.add(store(version)) ? version : 0);

            assertThat(stored).isEqualTo(VERSIONS);
        });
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
            assertThat(Pipeline.from(VERSIONS).parallelPer(key::apply, POLICY, UnusualKeysTest::store).toList()).containsExactly(expected);
        });
    }

    private static int store(int version) throws InterruptedException {
        Context.sleep(Duration.ofSeconds(10 - version));
        return version;
    }

    private static void submitTo(FanOut policy, TaskFunction<Integer, Integer, Exception> task) throws Exception {
        try (ExecutorService executor = policy.executor()) {
            for (Future<Integer> future : VERSIONS.stream().map(version -> executor.submit(() -> task.apply(version))).toList()) {
                future.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static byte[] newKey() {
        return "account-7".getBytes(UTF_8);
    }
}
