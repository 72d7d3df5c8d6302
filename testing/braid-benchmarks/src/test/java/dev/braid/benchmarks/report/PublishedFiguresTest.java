package dev.braid.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.braid.benchmarks.measure.Plan;
import dev.braid.benchmarks.row.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the statements in the docs' prose against the result pages. {@link SummaryTest} checks the docs' tables. */
class PublishedFiguresTest {

    @ParameterizedTest
    @EnumSource
    void the_pages_were_measured_on_the_CPU_that_the_readme_names(Page page) throws IOException {
        String cpu = find("../../README.md", "figures come from two (.+) cores");

        assertThat(find("results/" + page.file(), "\n\\d{4}-\\d\\d-\\d\\d\\. (.+), 2 cores")).contains(cpu);
    }

    @ParameterizedTest
    @EnumSource
    void each_page_was_measured_with_its_own_rounds(Page page) throws IOException {
        Plan plan = page.plan();

        assertThat(find("results/" + page.file(), "--page \\S+ (.+)`"))
                .isEqualTo("--processes " + plan.processes() + " --warm-ups " + plan.warmUps() + " --rounds " + plan.rounds());
    }

    @Test
    void the_readme_quotes_the_measured_range_of_the_protected_call() throws IOException {
        String page = "results/" + Page.PROTECTED_CALLS.file();
        String line = "(?s)\\Q| retries and free permits | µs per call |\\E.*?with Resilience4j \\|[^\n]*";

        assertThat(number("../../README.md", "ranged from (\\S+) to"))
                .isCloseTo(number(page, line + " (\\S+) … \\S+ \\|\n"), within(0.006));
        assertThat(number("../../README.md", "ranged from \\S+ to ([0-9.]+)"))
                .isCloseTo(number(page, line + " … (\\S+) \\|\n"), within(0.006));
    }

    @Test
    void the_documented_cost_of_shared_permits_is_the_measured_cost() throws IOException {
        double ratio = number("results/" + Page.FAN_OUT.file(), "\\| Braid, shared permits \\|.* (\\S+) \\|\n");

        assertThat(number("../../docs/recipes.md", "about (\\d+)% longer")).isCloseTo(100 * (ratio - 1), within(5.0));
    }

    @Test
    void the_documented_times_of_the_first_call_are_the_measured_times() throws IOException {
        String manual = "../../docs/benchmarks.md";

        assertThat(number(manual, "takes (\\d+) ms, or")).isCloseTo(median(Page.OVERHEAD, "the first call", "**Braid**"), within(0.5));
        assertThat(number(manual, "or (\\d+) ms with an"))
                .isCloseTo(median(Page.OVERHEAD, "the first call with an AOT cache", "**Braid**"), within(0.5));
    }

    @Test
    void the_cluster_sizing_advice_follows_from_the_measured_CPU_time() throws IOException {
        String manual = "../../docs/cluster.md";
        double microsPerMember = median(Page.MEMBERS, "per busy member and second", "Hazelcast caller, 100 × 3 members");
        double microsPerTask = median(Page.MEMBERS, "per trivial task", "Hazelcast caller, 3 members");

        assertThat(number(manual, "about (\\S+) members busy")).isCloseTo(1e6 / microsPerMember, withinPercentage(10));
        assertThat(number(manual, "about (\\S+) short tasks")).isCloseTo(1e6 / microsPerTask, withinPercentage(10));
    }

    @Test
    void the_documented_JDBC_overhead_is_the_measured_overhead() throws IOException {
        String table = "a statement on H2, inside a task";
        double nanos = median(Page.JDBC, table, "**Braid**") - median(Page.JDBC, table, "HikariCP");

        assertThat(number("../../docs/jdbc.md", "about (\\S+) µs")).isEqualTo(Math.rint(nanos / 1e3));
    }

    private static double median(Page page, String table, String candidate) throws IOException {
        return number("results/" + page.file(), "(?s)\\Q| " + table + " |\\E.*?\\Q| " + candidate + " |\\E (\\S+)");
    }

    private static double number(String file, String regex) throws IOException {
        return Double.parseDouble(find(file, regex).replace(",", ""));
    }

    private static String find(String file, String regex) throws IOException {
        Matcher matcher = Pattern.compile(regex).matcher(Files.readString(Path.of(file)));
        assertThat(matcher.find()).as("%s must contain a match for %s", file, regex).isTrue();
        return matcher.group(1);
    }
}
