package dev.braid.benchmarks.overload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A quick subset of the grid. Each bound is about 3 points below the better baseline or, where both collapse, close to the capacity. */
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
            25% hang                                                    | 97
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
        Workload workload = Workloads.all().stream().filter(candidate -> candidate.name().equals(name)).findFirst().orElseThrow();

        assertThat(workload.run(1)).isGreaterThanOrEqualTo(percent);
    }

    @Test
    void the_page_shows_a_loss_against_either_baseline_and_highlights_a_large_one() {
        assertThat(GridPage.row("wins", 10, 20, 30)).isEqualTo("| wins | 10.0 | 20.0 | 30.0 |  |\n");
        assertThat(GridPage.row("close", 31, 20, 30)).endsWith("| 1.0 |\n");
        assertThat(GridPage.row("loses", 10, 35, 30)).endsWith("| **5.0** |\n");
    }
}
