package dev.braid.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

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
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LATENCY") // README quotes no figure from that page
    void the_pages_were_measured_on_the_CPU_that_the_readme_names(Page page) throws IOException {
        String cpu = find("../../README.md", "figures come from two (.+) cores");

        assertThat(find("results/" + page.file(), "\n\\d{4}-\\d\\d-\\d\\d\\. (.+), 2 cores")).contains(cpu);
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
