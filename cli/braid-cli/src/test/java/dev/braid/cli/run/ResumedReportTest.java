package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a report on a resumed run has one final state for each job. */
class ResumedReportTest {

    /** Fails for the inputs that start with {@code bad}. */
    private static final String CHECK = "'case {} in bad*) echo no {} >&2; exit 3;; esac'";

    @TempDir
    private Path directory = Path.of("");

    private String run(String args) throws Exception {
        return run("log", args);
    }

    private String run(String log, String args) throws Exception {
        return new Command().runLine("--jsonl -j1 --joblog " + directory.resolve(log) + " " + args).out();
    }

    private ReportData reportOf(String lines) throws Exception {
        return ReportData.of(lines, directory);
    }

    private ReportData directReport(String args) throws Exception {
        Path page = directory.resolve("direct.html");
        run("--report " + page + " " + args);
        return ReportData.read(page);
    }

    // Reports made from JSON lines

    @Test
    void a_repaired_job_is_counted_once_as_a_success() throws Exception {
        ReportData report = reportOf(run("-k " + CHECK + " ::: a bad c") + run("--resume-failed true ::: a bad c"));

        assertThat(report.ends()).containsExactly("completed 3 0 0");
        assertThat(report.jobs()).containsExactlyInAnyOrder("1 ok", "2 ok", "3 ok");
        assertThat(report.text()).doesNotContain("no bad", "succeededEarlier");
    }

    @Test
    void a_job_that_fails_in_each_run_shows_its_last_failure() throws Exception {
        String lines = run("-k 'exit 1; {}' ::: a") + run("--resume-failed 'exit 2; {}' ::: a") + run("--resume-failed 'exit 3; {}' ::: a");

        assertThat(reportOf(lines).jobs()).containsExactly("1 failed");
        assertThat(reportOf(lines).text()).contains("exit status 3").doesNotContain("exit status 1", "exit status 2");
    }

    @Test
    void a_failure_stays_unless_its_line_has_been_repaired() throws Exception {
        ReportData report = reportOf(run("-k " + CHECK + " ::: bad1 b bad3") + run("--resume -k " + CHECK + " ::: good1 b bad3"));

        assertThat(report.ends()).containsExactly("completed 2 1 0");
        assertThat(report.jobs()).containsExactlyInAnyOrder("2 ok", "3 failed", "4 ok");
        assertThat(report.text()).contains("no bad3", "\"withdrawn\":1}").doesNotContain("no bad1");
    }

    @Test
    void a_failure_stays_if_the_job_log_is_resumed_with_another_list() throws Exception {
        ReportData report = reportOf(run("--resume -k " + CHECK + " ::: a bad") + run("--resume -k " + CHECK + " ::: x y"));

        assertThat(report.ends()).containsExactly("completed 3 1 0");
        assertThat(report.text()).contains("no bad");
    }

    @Test
    void a_stopped_run_is_completed_by_the_run_that_resumes_it() throws Exception {
        ReportData report = reportOf(run(CHECK + " ::: a bad c d") + run("--resume " + CHECK + " ::: a bad c d"));

        assertThat(report.ends()).containsExactly("completed 3 1 0");
        assertThat(report.text()).contains("\"notStarted\":0}");
    }

    @Test
    void a_failure_stays_if_the_resumed_run_stops_before_repeating_it() throws Exception {
        ReportData report = reportOf(run("-k " + CHECK + " ::: bad1 bad2") + run("--resume-failed " + CHECK + " ::: bad1 bad2"));

        assertThat(report.ends()).containsExactly("failed 0 2 0");
        assertThat(report.text()).contains("\"notStarted\":0}");
    }

    @Test
    void a_failure_stays_if_the_resumed_run_is_killed_before_repeating_it() throws Exception {
        String first = run("-k " + CHECK + " ::: bad1 bad2");
        String killed = run("--resume-failed true ::: bad1 bad2").lines().findFirst().orElseThrow();

        assertThat(reportOf(first + killed).ends()).containsExactly("unknown 1 1 0");
    }

    @Test
    void the_lines_of_only_the_resumed_run_account_for_the_other_jobs() throws Exception {
        run("-k " + CHECK + " ::: a bad c");

        ReportData report = reportOf(run("--resume " + CHECK + " ::: a bad c d"));

        assertThat(report.ends()).containsExactly("completed 1 1 0");
        assertThat(report.text()).contains("\"job 2\"", "failure in an earlier run", "\"succeededEarlier\":2}");
    }

    @Test
    void runs_are_merged_by_job_log_even_if_other_runs_lie_between_them() throws Exception {
        String lines = run("x", "-k false ::: a") + run("y", "-k false ::: a b") + run("x", "--resume-failed true ::: a");

        assertThat(reportOf(lines).ends()).containsExactlyInAnyOrder("completed 1 0 0", "completed 0 2 0");
    }

    @Test
    void a_run_that_starts_a_new_log_under_the_same_name_is_a_separate_run() throws Exception {
        String lines = run("-k false ::: a") + run("true ::: a");
        Files.delete(directory.resolve("log"));

        assertThat(reportOf(lines + run("--resume true ::: a")).ends())
                .containsExactly("completed 0 1 0", "completed 1 0 0", "completed 1 0 0");
    }

    @Test
    void lines_that_a_killed_run_left_unprinted_join_those_of_the_resumed_run() throws Exception {
        List<String> unprinted = run("-k " + CHECK + " ::: b bad").lines().toList();
        List<String> resumed = run("--resume true ::: a b bad d").lines().toList();

        ReportData report = reportOf(String.join("\n", resumed.get(0), unprinted.get(0), unprinted.get(1), resumed.get(1)));

        assertThat(report.ends()).containsExactly("completed 3 1 0");
        assertThat(report.text()).contains("no bad").doesNotContain("succeededEarlier");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_job_that_ran_again_because_its_success_was_not_logged_counts_once(boolean succeeds) throws Exception {
        String first = run("true ::: a");
        Files.write(directory.resolve("log"), Files.readAllLines(directory.resolve("log")).subList(0, 1));

        assertThat(reportOf(first + run("--resume -k " + succeeds + " ::: a")).ends())
                .containsExactly(succeeds ? "completed 1 0 0" : "completed 0 1 0");
    }

    @Test
    void failures_with_much_output_are_kept_without_leaving_a_temporary_file() throws Exception {
        ReportData report = reportOf(
                run("-k 'seq 20000; exit {}' ::: 1 2 3") + run("--resume-failed -k 'seq 20000; test {} = 2' ::: 1 2 3"));

        assertThat(report.jobs()).containsExactlyInAnyOrder("1 failed", "2 ok", "3 failed");
        assertThat(report.text()).contains("19999\\n20000");
        assertThat(Command.SCRATCH).isEmptyDirectory();
    }

    // Reports written by the run

    @Test
    void the_report_of_a_resumed_run_lists_the_jobs_that_are_still_failed() throws Exception {
        run("-k " + CHECK + " ::: a bad c");

        ReportData report = directReport("--resume test {} ::: a bad c d");

        assertThat(report.ends()).containsExactly("completed 1 1 0");
        assertThat(report.jobs()).containsExactlyInAnyOrder("2 failed", "4 ok");
        assertThat(report.text()).contains("exit status 3 in an earlier run", "\"command\":\"test bad\"", "\"succeededEarlier\":2}");
    }

    @Test
    void earlier_failures_are_listed_even_if_nothing_is_left_to_run() throws Exception {
        run("-k 'kill -KILL $$; {}' ::: a");

        ReportData report = directReport("--resume true ::: a");

        assertThat(report.ends()).containsExactly("completed 0 1 0");
        assertThat(report.text()).contains("killed by SIGKILL in an earlier run");
    }

    @Test
    void an_earlier_failure_whose_output_is_printed_now_is_counted_once() throws Exception {
        run("-k false ::: a");
        Files.writeString(Files.createDirectory(directory.resolve("log.waiting")).resolve("1.err"), "saved\n");

        ReportData report = directReport("--resume -k true ::: a");

        assertThat(report.ends()).containsExactly("completed 0 1 0");
        assertThat(report.jobs()).containsExactly("1 failed");
    }

    @Test
    void an_earlier_failure_is_not_listed_once_its_job_or_its_line_has_been_repaired() throws Exception {
        run("-k " + CHECK + " ::: bad1 bad2");

        assertThat(directReport("--resume-failed true ::: bad1 good2").jobs()).containsExactlyInAnyOrder("1 ok", "3 ok");
    }
}
