package dev.braid.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Propagator;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scoped values and thread-locals propagate to tasks in every form and for every input type (P11). */
class PropagationSpecTest {

    private static final ScopedValue<String> USER = ScopedValue.newInstance();
    private static final ThreadLocal<@Nullable String> LOCAL = new ThreadLocal<>();

    static Stream<Combination> all() {
        return Combination.all();
    }

    @ParameterizedTest
    @MethodSource("all")
    void P11_each_task_sees_the_scoped_values_and_thread_locals_that_the_policy_propagates(Combination combination) throws Exception {
        FanOut policy = combination.policy().withScopedValues(USER).withPropagator(Propagator.of(LOCAL));
        Set<String> found = Collections.synchronizedSet(new HashSet<>());

        LOCAL.set("local");
        try {
            ScopedValue.where(USER, "ada").call(() -> combination.run(policy, 100, task -> {
                found.add(USER.orElse("none") + " " + LOCAL.get());
                LOCAL.set("left behind");
                return task;
            }));
        } finally {
            LOCAL.remove();
        }

        assertThat(found).containsExactly("ada local");
    }

    @ParameterizedTest
    @MethodSource("all")
    void P11_a_propagator_set_on_the_context_applies_to_each_task_and_its_nested_calls(Combination combination) throws Exception {
        Set<String> found = Collections.synchronizedSet(new HashSet<>());

        LOCAL.set("local");
        try {
            Context.current().withPropagator(Propagator.of(LOCAL)).call(() -> combination.run(combination.policy(), 10, task -> {
                found.add(LOCAL.get() + " " + FanOut.unlimited().call(() -> String.valueOf(LOCAL.get())));
                return task;
            }));
        } finally {
            LOCAL.remove();
        }

        assertThat(found).containsExactly("local local");
    }

    @Test
    void P11_an_inheritable_thread_local_does_not_leak_into_tasks() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var local = new InheritableThreadLocal<String>();
        local.set("the caller's");
        try {
            Set<String> seen = ConcurrentHashMap.newKeySet();
            FanOut.limit(4).forEach(tasks, task -> {
                seen.add(String.valueOf(local.get()));
            });
            assertThat(seen).containsExactly("null");
        } finally {
            local.remove();
        }
    }
}
