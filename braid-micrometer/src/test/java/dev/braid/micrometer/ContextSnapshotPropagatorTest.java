package dev.braid.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.test.TestCluster;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ContextSnapshotFactory;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** P11: thread-locals with an accessor are propagated. */
class ContextSnapshotPropagatorTest {

    private static final String KEY = "dev.braid.micrometer.test";
    private static final ThreadLocal<String> SPAN = new ThreadLocal<>();
    private static final ThreadLocal<Object> CONNECTION = new ThreadLocal<>();
    private static final ThreadLocal<@Nullable String> UNKNOWN = new ThreadLocal<>();

    @BeforeEach
    void register() {
        ContextRegistry.getInstance().registerThreadLocalAccessor(KEY, SPAN);
    }

    @AfterEach
    void clear() {
        ContextRegistry.getInstance().removeThreadLocalAccessor(KEY);
        SPAN.remove();
        UNKNOWN.remove();
    }

    /** Returns the value that each of three tasks finds. They run on one thread, and each leaves a value behind. */
    private static List<Optional<String>> valuesInTasks(ContextSnapshotPropagator propagator) throws InterruptedException {
        return FanOut.limit(1).withPropagator(propagator).map(List.of(1, 2, 3), task -> {
            assertThat(UNKNOWN.get()).isNull();
            Optional<String> found = Optional.ofNullable(SPAN.get());
            SPAN.set("left behind");
            return found;
        });
    }

    @Test
    void P11_tasks_find_the_callers_value() throws InterruptedException {
        SPAN.set("crawl");
        UNKNOWN.set("nobody registered this");

        assertThat(valuesInTasks(new ContextSnapshotPropagator())).containsOnly(Optional.of("crawl"));
        assertThat(SPAN.get()).as("the caller's value after the run").isEqualTo("crawl");
    }

    @Test
    void P11_values_that_the_caller_lacks_are_absent_in_tasks() throws InterruptedException {
        assertThat(valuesInTasks(new ContextSnapshotPropagator())).containsOnly(Optional.empty());
    }

    @Test
    void P11_a_custom_factory_selects_the_propagated_values() throws InterruptedException {
        SPAN.set("crawl");
        ContextSnapshotFactory nothing =
                ContextSnapshotFactory.builder().captureKeyPredicate(key -> false).build();

        assertThat(valuesInTasks(new ContextSnapshotPropagator(nothing)).getFirst()).isEmpty();
    }

    @Test
    void P11_nested_runs_have_the_values_of_their_task() throws InterruptedException {
        SPAN.set("crawl");
        FanOut policy = FanOut.limit(2).withPropagator(new ContextSnapshotPropagator());

        List<String> spans = policy.map(List.of(1, 2), task -> {
            SPAN.set("task " + task);
            return policy.map(List.of(1), inner -> String.valueOf(SPAN.get())).getFirst() + ", " + SPAN.get();
        });

        assertThat(spans).containsExactly("task 1, task 1", "task 2, task 2");
    }

    @Test
    void P11_tasks_on_other_machines_find_the_callers_value() throws InterruptedException {
        FanOut policy = FanOut.limit(1).withPropagator(new ContextSnapshotPropagator());
        SPAN.set("crawl");

        assertThat(policy.on(TestCluster.of("a")).map(List.of(1, 2), _ -> {
            String found = SPAN.get();
            SPAN.set("left behind");
            return found;
        })).containsExactly("crawl", "crawl");
    }

    @Test
    void a_value_that_cannot_be_sent_to_other_machines_is_named() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("connection", CONNECTION);
        CONNECTION.set(new Object());
        FanOut policy = FanOut.limit(1).withPropagator(new ContextSnapshotPropagator());
        try {
            assertThatThrownBy(() -> policy.on(TestCluster.of("a")).map(List.of(1), i -> i))
                    .isInstanceOf(EngineException.class)
                    .hasMessageContaining("java.lang.Object in thread-local \"connection\"");
        } finally {
            ContextRegistry.getInstance().removeThreadLocalAccessor("connection");
            CONNECTION.remove();
        }
    }

    /** An accessor that opens a scope in {@code setValue} and closes it in {@code restore}. */
    private static final class ScopedAccessor implements ThreadLocalAccessor<String> {

        final AtomicInteger opened = new AtomicInteger();
        final AtomicInteger closed = new AtomicInteger();

        @Override
        public Object key() {
            return KEY;
        }

        @Override
        public String getValue() {
            return SPAN.get();
        }

        @Override
        public void setValue(String value) {
            opened.incrementAndGet();
            SPAN.set(value);
        }

        @Override
        public void setValue() {
            opened.incrementAndGet();
            SPAN.remove();
        }

        @Override
        public void restore(String before) {
            closed.incrementAndGet();
            SPAN.set(before);
        }

        @Override
        public void restore() {
            closed.incrementAndGet();
            SPAN.remove();
        }
    }

    @Test
    void a_remote_task_ends_with_the_accessor_s_restore() throws InterruptedException {
        var accessor = new ScopedAccessor();
        ContextRegistry.getInstance().registerThreadLocalAccessor(accessor);
        SPAN.set("crawl");

        FanOut.limit(1).withPropagator(new ContextSnapshotPropagator()).on(TestCluster.of("a")).map(List.of(1, 2, 3), n -> n);

        assertThat(accessor.closed).hasValue(accessor.opened.get()).hasValueGreaterThanOrEqualTo(3);
    }

    @Test
    void two_instances_set_each_value_once_and_unset_values_not_at_all() throws InterruptedException {
        var accessor = new ScopedAccessor();
        ContextRegistry.getInstance().registerThreadLocalAccessor(accessor);
        FanOut policy = FanOut.limit(1).withPropagator(new ContextSnapshotPropagator()).withPropagator(new ContextSnapshotPropagator());

        assertThat(policy.call(accessor.opened::get)).isZero();
        SPAN.set("crawl");
        assertThat(policy.call(accessor.opened::get)).isOne();
    }
}
