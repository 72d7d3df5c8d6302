package dev.braid.benchmarks.adaptive;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs adaptive permits against a subset of the simulated servers. Times and latencies are relative to the ideal limit. */
class AdaptiveGridTest {

    private static final int SEEDS = 3;

    @ParameterizedTest
    @ValueSource(strings = {
        "3 slots",
        "20 slots, constant latency",
        "150 slots",
        "40 slots, 20 for a while",
        "30 slots, 0.6 to 30 s"})
    void a_hidden_concurrency_limit_is_found(String name) throws Exception {
        assertFinishes(measure(name), 0.05, 1.2);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "40 slots, others use 15",
        "40 slots, 2 clients",
        "40 slots, 5% fail at once",
        "40 slots, 10% fail at once",
        "60 workers, 5% fail at once"})
    void the_limit_is_found_despite_other_clients_and_unrelated_failures(String name) throws Exception {
        assertFinishes(measure(name), 0.08, 1.35);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "100 per second, bucket of 100",
        "100 per second, fixed window",
        "30 per second, fixed window",
        "100 per second, fixed window, short calls"})
    void a_hidden_rate_limit_is_found(String name) throws Exception {
        assertFinishes(measure(name), 0.15, 1.3);
    }

    /** The bounds are the time, and 110% of the latency, that the gradient algorithm achieves without a ceiling for failures. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            5 workers                  | 0    | 0.99 | 1.82
            30 workers                 | 0    | 1.10 | 1.47
            20 workers, 900 ms timeout | 0.02 | 1.09 | 1.55
            """)
    void the_queue_at_a_server_stays_short(String name, double timeouts, double time, double latency) throws Exception {
        Result result = measure(name);

        assertFinishes(result, timeouts, time);
        assertThat(result.latency()).as("latency").isLessThanOrEqualTo(latency);
    }

    /** The bounds are the times that the gradient algorithm achieves without a ceiling for failures. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            40 slots, 20% fail at once   | 1.27
            40 slots, 20% fail late      | 1.27
            60 workers, 20% fail at once | 1.40
            """)
    void many_unrelated_failures_do_not_hold_the_limit_down(String name, double time) throws Exception {
        assertThat(measure(name).time()).isLessThanOrEqualTo(time);
    }

    @Test
    void an_algorithm_that_ignores_failures_draws_many_rejections() throws Exception {
        var gradient = requireNonNull(Limiter.Netflix.settings().get("Gradient2"));

        assertThat(Batch.measure(named("8 slots"), 1, () -> new Limiter.Netflix(gradient.get())).rejections()).isGreaterThan(0.5);
    }

    @Test
    void the_page_shows_the_setting_with_the_fewest_rejections_among_those_that_are_fast_enough() {
        Map<String, Result> netflix = Map.of(
                "timid", new Result(0, 0.01, 3, 1), "balanced", new Result(0, 0.2, 1.2, 1), "greedy", new Result(0, 0.9, 1, 1));

        assertThat(GridPage.row("server", new Result(0, 0.03, 1.1, 1), netflix))
                .isEqualTo("| server | 0.0 | 0.030 | 1.10 | 1.00 | balanced | 0.0 | 0.200 | 1.20 | 1.00 |\n");
    }

    private static void assertFinishes(Result result, double rejections, double time) {
        assertThat(result.failed()).as("failed tasks per run").isLessThanOrEqualTo(0.5);
        assertThat(result.rejections()).as("rejections per task").isLessThanOrEqualTo(rejections);
        assertThat(result.time()).as("time").isLessThanOrEqualTo(time);
    }

    private static Result measure(String name) throws Exception {
        Scenario scenario = named(name);
        return Batch.measure(scenario, SEEDS, Limiter.Adaptive::new).relativeTo(Batch.measureIdeal(scenario, SEEDS));
    }

    private static Scenario named(String name) {
        return Scenarios.all().stream().filter(scenario -> scenario.name().equals(name)).findFirst().orElseThrow();
    }
}
