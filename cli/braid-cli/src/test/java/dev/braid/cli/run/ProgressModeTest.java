package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when progress, colors and the summary are shown. */
@Tag("slow")
class ProgressModeTest {

    private static final String ESCAPE = "\033[";

    @TempDir
    private Path directory = Path.of("");

    /** Shell code that waits until the test has seen the expected output. */
    private String wait = "";

    @BeforeEach
    void setUp() {
        wait = "while [ ! -e " + directory.resolve("seen") + " ]; do sleep 0.01; done";
    }

    private Command untilSeen(String printed, String lines) {
        return Command.reading(lines).createWhenPrinted(directory.resolve("seen"), printed);
    }

    @Test
    void a_successful_run_is_silent_without_a_terminal() throws UsageException {
        assertThat(Command.reading(numbers(1, 3)).run("true").err()).isEmpty();
    }

    @Test
    void a_terminal_shows_a_progress_bar_and_a_summary() throws UsageException {
        String err = untilSeen("0/2 done, 1 running", "1\n2\n").atTerminal().with("LANG", "C.UTF-8").run("-j", "1", "sh", "-c", wait).err();

        assertThat(err).contains("░", "\r" + ESCAPE + "K").containsPattern("braid run: 2 done in .* m?s");
    }

    @Test
    void CI_gets_plain_lines_and_a_summary_with_or_without_a_terminal() throws Exception {
        String withoutTerminal = untilSeen("running", "1\n").with("CI", "true").run("sh", "-c", wait).err();
        Files.delete(directory.resolve("seen"));
        String atTerminal = untilSeen("running", "1\n").atTerminal().with("CI", "true").run("sh", "-c", wait).err();

        assertThat(List.of(withoutTerminal, atTerminal))
                .allSatisfy(err -> assertThat(err).startsWith("braid run: 0/1 done, 1 running").contains("1 done in").doesNotContain("\r"));
    }

    @Test
    void progress_shows_which_job_is_blocking_ordered_output_and_reports_later_failures() throws UsageException {
        String script = "case $1 in slow) " + wait + ";; bad) echo no disk >&2; exit 3;; esac";

        String err = untilSeen("outputs held back", "slow\nbad\ngood\n").run("-k", "-j", "3", "--progress", "plain", "sh", "-c", script, "_").err();

        assertThat(err).containsSubsequence(
                "braid run: bad failed (exit status 3): no disk (output will follow in input order)\n", "\nno disk\nbraid run: line 2")
                .contains("2 outputs held back by slow (");
    }

    @Test
    void a_dumb_terminal_shows_no_progress_bar_or_colors() throws UsageException {
        String err = Command.reading("0.4\n0.4\n").atTerminal().with("TERM", "dumb").run("-j", "1", "sleep").err();

        assertThat(err).doesNotContain("running", ESCAPE).contains("braid run: 2 done in");
    }

    @Test
    void NO_COLOR_disables_colors_but_keeps_the_progress_bar() throws UsageException {
        String err = untilSeen("0/2 done, 1 running", "1\n2\n").atTerminal().with("NO_COLOR", "1").run("-j", "1", "sh", "-c", wait).err();

        assertThat(err).doesNotContain(ESCAPE + "3").contains("....").doesNotContain("░");
    }

    @Test
    void plain_mode_prints_progress_lines_without_escape_sequences() throws UsageException {
        String err = untilSeen("running", "1\n").run("--progress", "plain", "sh", "-c", wait).err();

        assertThat(err).startsWith("braid run: 0/1 done, 1 running, time left unknown\n").contains("braid run: 1 done in").doesNotContain(ESCAPE);
    }

    @Test
    void a_resumed_run_of_batches_counts_only_the_remaining_inputs() throws UsageException {
        String log = directory.resolve("log").toString();
        Command.reading(numbers(1, 4)).run("--joblog", log, "-X", "-j2", "true");

        String err = untilSeen("3/6 inputs done, 1 job running", numbers(1, 10))
                .run("--joblog", log, "--resume", "--progress", "plain", "-X", "-j2", "[ {#} = 3 ] || " + wait + "; : {}")
                .err();

        assertThat(err).contains("3/6 inputs done, 1 job running").containsPattern("2 done, .* \\(6 inputs\\)");
    }

    @Test
    void the_progress_option_defaults_to_a_bar_on_a_terminal() throws UsageException {
        assertThat(untilSeen("running", "1\n").atTerminal().run("--progress", "sh", "-c", wait).err()).contains("\r" + ESCAPE + "K");
    }

    @Test
    void the_progress_option_defaults_to_plain_text_without_a_terminal() throws UsageException {
        assertThat(Command.reading("1\n").run("--progress", "true").err()).contains("braid run: 1 done in").doesNotContain(ESCAPE);
    }

    @Test
    void only_failures_are_reported_if_progress_is_disabled() throws UsageException {
        assertThat(Command.reading("0.4\n").atTerminal().run("--progress", "none", "sleep").err()).isEmpty();
        assertThat(Command.reading("1\n").atTerminal().run("--progress", "none", "false").err()).contains("exit status 1", "1 failed");
    }

    @Test
    void empty_input_is_reported_on_a_terminal() throws UsageException {
        assertThat(Command.reading("").atTerminal().run("true").err()).contains("braid run: no jobs to run");
    }
}
