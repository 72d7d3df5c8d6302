package dev.braid.examples.graph;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.examples.Tenant;
import dev.braid.examples.graph.Build.Step;
import dev.braid.test.VirtualTime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BuildTest {

    private final Map<String, Long> startMinutes = new HashMap<>();

    @Test
    void a_step_starts_as_soon_as_its_own_dependencies_have_finished() throws Exception {
        var steps = List.of(step("a", 1), step("b", 4), step("c", 4, "a"), step("d", 4, "b", "c"));

        VirtualTime.explore(20, () -> {
            assertThat(Build.run(steps)).last().isEqualTo("d[b[], c[a[]]]");
            assertThat(startMinutes).isEqualTo(Map.of("a", 0L, "b", 0L, "c", 1L, "d", 5L));
        });
    }

    @Test
    void four_steps_run_at_once_and_waiting_steps_hold_no_permit() throws Exception {
        List<Step> steps = new ArrayList<>(List.of(step("root", 2)));
        IntStream.range(0, 5).forEach(i -> steps.add(step("leaf " + i, 1, "root")));
        steps.add(step("independent", 1));

        VirtualTime.run(() -> Build.run(steps));

        assertThat(startMinutes.values()).containsExactlyInAnyOrder(0L, 0L, 2L, 2L, 2L, 2L, 3L);
    }

    @Test
    void the_dependents_of_a_failed_step_never_run() {
        var broken = new Step("a", List.of(), _ -> {
            throw new IOException("syntax error");
        });

        assertThatThrownBy(() -> VirtualTime.run(() -> Build.run(List.of(broken, step("b", 1, "a")))))
                .hasMessage("syntax error");
        assertThat(startMinutes).isEmpty();
    }

    @Test
    void cycles_and_duplicate_names_are_rejected() {
        assertThatThrownBy(() -> Build.run(List.of(step("a", 1, "b"), step("b", 1, "a"))))
                .hasMessage("a depends on b, which must be listed before it");
        assertThatThrownBy(() -> Build.run(List.of(step("a", 1), step("a", 1))))
                .hasMessage("two steps are named a; rename one");
    }

    @Test
    void a_step_runs_as_the_callers_tenant() throws Exception {
        var step = new Build.Step("a", List.of(), _ -> Tenant.current());

        assertThat(Tenant.callAs("acme", () -> Build.run(List.of(step)))).containsExactly("acme");
    }

    private Step step(String name, int minutes, String... dependencies) {
        return new Step(name, List.of(dependencies), inputs -> {
            startMinutes.put(name, VirtualTime.elapsed().toMinutes());
            Context.sleep(ofMinutes(minutes));
            return name + inputs;
        });
    }
}
