package dev.braid.slf4j;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Propagator;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** P11: tasks log with the MDC of their caller. */
class MdcPropagatorTest {

    /** Runs all tasks on one thread, where a task would find values that an earlier one left behind. */
    private static final FanOut ONE = FanOut.limit(1).withPropagator(new MdcPropagator());

    @AfterEach
    void clear() {
        MDC.clear();
    }

    private static Map<String, String> mdc() {
        Map<String, String> now = MDC.getCopyOfContextMap();
        return now == null ? Map.of() : now;
    }

    @Test
    void P11_what_tasks_log_has_the_callers_values() throws InterruptedException {
        MDC.put("request", "r-17");

        try (LogCapture log = new LogCapture("crawl")) {
            FanOut.limit(4).withPropagator(new MdcPropagator()).forEach(List.of(1, 2, 3), task -> {
                MDC.put("task", String.valueOf(task));
                log.logger.info("fetched");
            });

            assertThat(log.mdc("fetched"))
                    .containsExactlyInAnyOrder(
                            Map.of("request", "r-17", "task", "1"),
                            Map.of("request", "r-17", "task", "2"),
                            Map.of("request", "r-17", "task", "3"));
        }
        assertThat(mdc()).as("the caller's MDC after the run").isEqualTo(Map.of("request", "r-17"));
    }

    @Test
    void P11_values_that_a_task_puts_there_are_removed_before_the_next() throws InterruptedException {
        MDC.put("request", "r-17");

        List<Map<String, String>> found = ONE.map(List.of(1, 2, 3), task -> {
            Map<String, String> before = mdc();
            MDC.put("task", String.valueOf(task));
            MDC.remove("request");
            return before;
        });

        assertThat(found).containsOnly(Map.of("request", "r-17"));
    }

    @Test
    void P11_an_empty_mdc_is_empty_in_tasks() throws InterruptedException {
        List<Map<String, String>> found = ONE.map(List.of(1, 2, 3), task -> {
            Map<String, String> before = mdc();
            MDC.put("task", String.valueOf(task));
            return before;
        });

        assertThat(found).containsOnly(Map.of());
    }

    @Test
    void P11_nested_runs_have_the_values_of_their_task() throws InterruptedException {
        MDC.put("request", "r-17");

        List<Map<String, String>> found = ONE.map(List.of(1, 2), task -> {
            MDC.put("task", String.valueOf(task));
            Map<String, String> inner = ONE.map(List.of(1), nested -> {
                Map<String, String> seen = mdc();
                MDC.clear();
                return seen;
            }).getFirst();
            assertThat(mdc()).isEqualTo(inner);
            return inner;
        });

        assertThat(found)
                .containsExactly(Map.of("request", "r-17", "task", "1"), Map.of("request", "r-17", "task", "2"));
    }

    @Test
    void P11_forEachOnCaller_has_the_callers_values_without_a_propagator() throws InterruptedException {
        MDC.put("request", "r-17");
        List<Map<String, String>> found = new ArrayList<>();

        Pipeline.of(1, 2).buffer(1).forEachOnCaller(_ -> found.add(mdc()));

        assertThat(found).containsOnly(Map.of("request", "r-17"));
    }

    @Test
    void P11_values_that_forEachOnCaller_puts_there_do_not_reach_a_stage_that_starts_later() throws InterruptedException {
        MDC.put("request", "r-17");
        Pipeline<Map<String, String>> stage = Pipeline.of(1).parallel(ONE, _ -> mdc());
        List<Map<String, String>> found = new ArrayList<>();

        stage.concat(stage).forEachOnCaller(inStage -> {
            found.add(inStage);
            MDC.put("row", "1");
        });

        assertThat(found).hasSize(2).containsOnly(Map.of("request", "r-17"));
    }

    @Test
    void P11_tasks_on_other_machines_have_the_callers_values() throws InterruptedException {
        MDC.put("request", "r-17");
        TestCluster cluster = TestCluster.of("a", "b");

        assertThat(ONE.on(cluster).map(List.of(1, 2), _ -> MDC.get("request"))).containsExactly("r-17", "r-17");
    }

    @Test
    void P11_a_plain_policy_and_a_plain_pipeline_propagate_the_mdc() throws InterruptedException {
        MDC.put("request", "r-17");

        assertThat(FanOut.limit(2).call(() -> MDC.get("request"))).isEqualTo("r-17");
        assertThat(Pipeline.of(1).map(_ -> MDC.get("request")).buffer(1).toList()).containsExactly("r-17");
    }

    @Test
    void P11_a_value_that_a_task_pushes_is_not_visible_to_later_tasks() throws InterruptedException {
        List<String> found = FanOut.limit(1).map(List.of("alice", "bob", "carol"), user -> {
            String before = String.valueOf(MDC.popByKey("user"));
            MDC.pushByKey("user", user);
            return before;
        });

        assertThat(found).containsOnly("null");
    }

    @Test
    void a_thread_gets_its_own_stacks_back() {
        MDC.pushByKey("user", "alice");

        Propagator.Restore restore = new MdcPropagator().capture().set();
        MDC.pushByKey("user", "bob");
        restore.restore();

        assertThat(MDC.getMDCAdapter().getCopyOfDequeByKey("user")).containsExactly("alice");
        MDC.getMDCAdapter().clearDequeByKey("user");
    }

    @Test
    void P11_a_remote_task_passes_its_own_values_on_to_nested_calls() throws InterruptedException {
        MDC.put("request", "r-17");

        List<String> found = FanOut.limit(1).on(TestCluster.of("a")).map(List.of(1), _ -> {
            MDC.put("step", "load");
            return FanOut.limit(1).call(() -> MDC.get("request") + " " + MDC.get("step"));
        });

        assertThat(found).containsExactly("r-17 load");
    }
}
