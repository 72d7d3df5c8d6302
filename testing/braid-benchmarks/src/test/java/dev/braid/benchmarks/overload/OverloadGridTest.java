package dev.braid.benchmarks.overload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs a quick subset of the overload workloads. Each minimum goodput is a few percentage points below what a simpler rule, such as arrival
 * order, achieves. Where simpler rules collapse, the minimum is close to the capacity.
 */
class OverloadGridTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a policy per request, used twice, 1.5×                      | 60
            an ID in the policy name, 1.5×                              | 60
            100 constant policies, 1.5×                                 | 60
            three successive queries with their own timeouts, 1.5×      | 60
            five parallel queries with only task timeouts, 2×           | 45
            rate, hedges, 2×                                            | 47
            permits, the executor has a timeout, 1.5×                   | 62
            120 calls of 10 ms and 60 of 400 ms per second, one policy  | 77
            200 calls of 10 ms and 100 of 400 ms per second, one policy | 64
            50% hang                                                    | 97
            partial results, one task of ten hangs                      | 97
            a batch of 40 workers with a deadline                       | 69
            50 workers, exponential                                     | 85
            24 workers, 30 prompts per minute, 60 s timeout             | 90
            32 workers, 30 prompts per minute, 60 s timeout             | 58
            up to 40 permits, 50% hang                                  | 97
            the service loses capacity, 2×                              | 45
            the service loses capacity, task timeouts, 2×               | 45
            """)
    void enough_requests_are_answered(String name, double percent) throws Exception {
        assertThat(run(name).percentAnswered()).isGreaterThanOrEqualTo(percent);
    }

    /** The section "Overload" of docs/policies.md cites these figures. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            constant, 2×                       | 890
            constant, 2×, `withMaxWaiting(10)` | 290
            """)
    void half_of_the_requests_are_answered_and_their_median_latency_is_as_documented(String name, double millis) throws Exception {
        Result result = run(name);

        assertThat(result.percentAnswered()).isCloseTo(50, within(1.0));
        assertThat(result.medianMillis()).isCloseTo(millis, within(10.0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"constant, 2×", "rate, exponential, 2×"})
    void goodput_collapses_in_arrival_order(String name) throws Exception {
        assertThat(new ArrivalOrderLoader().run(Workloads.named(name), 1).percentAnswered()).isBetween(1.0, 15.0);
    }

    @Test
    void workload_names_are_unique() {
        assertThat(Workloads.all()).extracting(Workload::name).doesNotHaveDuplicates();
    }

    @Test
    void the_page_shows_the_goodput_and_then_the_latency_of_each_rule() {
        assertThat(GridPage.row("wins", new Result(10, 1200), new Result(30, 873.6)))
                .isEqualTo("| wins | 10.0 | 30.0 |  | 1,200 | 874 |\n");
    }

    @Test
    void the_page_shows_the_goodput_lost_relative_to_arrival_order_and_highlights_large_losses() {
        assertThat(GridPage.row("close", answering(31), answering(30))).contains("| 30.0 | 1.0 |");
        assertThat(GridPage.row("loses", answering(35), answering(30))).contains("| 30.0 | **5.0** |");
    }

    @Test
    void the_page_shows_a_dash_for_the_latency_if_no_request_was_answered() {
        assertThat(GridPage.row("none", new Result(0, Double.NaN), answering(30))).isEqualTo("| none | 0.0 | 30.0 |  | – | 100 |\n");
    }

    private static Result run(String name) throws Exception {
        return Workloads.named(name).run(1);
    }

    private static Result answering(double percent) {
        return new Result(percent, 100);
    }
}
