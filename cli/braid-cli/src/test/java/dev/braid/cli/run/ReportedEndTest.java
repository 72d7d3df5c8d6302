package dev.braid.cli.run;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.os.Signal;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a report made from JSON lines says only what they prove about the end of the run. */
class ReportedEndTest {

    @TempDir
    private Path directory = Path.of("");

    private ReportData reportOf(String lines) throws Exception {
        return ReportData.of(lines, directory);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "-j1 true ::: a",
        "-j1 true ::: a b c",
        "-j8 true ::: a b c",
        "-j1 true ::: a b ::: c d",
        "-j1 --link true ::: a b c ::: d e",
        "-j1 -n2 true ::: a b c",
        "-j1 -X true ::: a b c",
        "-j1 --split-words true ::: 'a b' 'c '",
        "-j1 -C '\t' true ::: 'a\tb' '\t' '\t'",
        "-j1 --pipe-part --block 2 -a INPUT cat",
        "-j4 --retries 2 -k --joblog LOG false ::: a b c d e f g h"
    })
    void the_lines_of_a_completed_run_prove_that_it_completed(String args) throws Exception {
        Path input = Files.writeString(directory.resolve("input"), "a\nb\nc\n");

        String lines = new Command().runLine("--jsonl " + args.replace("INPUT", input.toString()).replace("LOG", input + ".log")).out();

        assertThat(reportOf(lines).ends()).singleElement().asString().startsWith("completed ");
        assertThat(lines.lines()).allMatch(line -> line.startsWith("{\"seq\":"));
    }

    @Test
    void the_end_is_unknown_if_any_line_is_missing() throws Exception {
        List<String> lines = new Command().runLine("--jsonl -j2 true ::: a b c d").out().lines().toList();

        for (int missing = 0; missing < lines.size(); missing++) {
            List<String> others = new ArrayList<>(lines);
            others.remove(missing);
            assertThat(reportOf(String.join("\n", others)).ends()).containsExactly("unknown 3 0 0");
        }
    }

    @Test
    void the_lines_of_the_next_run_do_not_complete_a_killed_run() throws Exception {
        String killed = new Command().runLine("--jsonl -j1 true ::: a b").out().lines().toList().getLast() + "\n";
        String next = new Command().runLine("--jsonl -j1 true ::: c d").out();

        assertThat(reportOf(killed + next).ends()).containsExactlyInAnyOrder("unknown 1 0 0", "completed 2 0 0");
    }

    @Test
    void runs_that_append_to_the_same_file_concurrently_are_kept_apart() throws Exception {
        List<String> good = new Command().runLine("--jsonl true ::: a b").out().lines().toList();
        List<String> bad = new Command().runLine("--jsonl -k false ::: a b").out().lines().toList();

        assertThat(reportOf(String.join("\n", good.get(0), bad.get(0), bad.get(1), good.get(1))).ends())
                .containsExactlyInAnyOrder("completed 2 0 0", "completed 0 2 0");
    }

    @Test
    void a_run_that_is_stopped_while_it_waits_for_input_does_not_count_as_completed() throws Exception {
        Path printed = directory.resolve("printed");
        Path released = directory.resolve("released");
        var slowPipe = new SequenceInputStream(Command.lines("a\nb\n"), Command.linesAfter(released, ""));

        String lines = new Command().in(slowPipe).createWhenPrinted(printed, "\"stdout\":\"b").signaled(signal -> {
            Command.awaitLines(0, printed);
            signal.accept(Signal.TERM);
        }).run("--jsonl", "echo").out();
        Command.create(released);

        assertThat(reportOf(lines).ends()).containsExactly("unknown 2 0 0");
    }

    @Test
    void a_signal_is_the_reason_even_if_a_job_has_failed() throws Exception {
        Path started = directory.resolve("started");

        String lines = new Command().signaled(signal -> {
            Command.awaitLines(1, started);
            signal.accept(Signal.TERM);
        }).runLine("--jsonl -k -j1 'test {} != 1 && echo > " + started + " && exec sleep 1000' ::: 1 2 3").out();

        assertThat(reportOf(lines).ends()).containsExactly("cancelled 0 1 1");
        assertThat(reportOf(lines).reason()).isEqualTo("terminated");
    }

    @Test
    void a_timeout_is_the_reason_even_if_a_job_has_failed() throws Exception {
        Path started = directory.resolve("started");

        String lines = new Command().advancingWhen(1, started, ofSeconds(5))
                .runLine("--jsonl -k -j1 --timeout 5s 'test {} != 1 && echo > " + started + " && exec sleep 1000' ::: 1 2 3").out();

        assertThat(reportOf(lines).ends()).containsExactly("deadline 0 1 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            now,fail=1     → failed 1 1 0    → stopped at the first failure
            soon,fail=1    → failed 1 1 0    → no more jobs started after the first failure
            now,success=2  → satisfied 2 1 0 → stopped at 2 successes
            soon,success=2 → satisfied 2 1 0 → no more jobs started after 2 successes
            now,done=3     → satisfied 2 1 0 → stopped at 3 finished jobs
            """)
    void both_kinds_of_report_say_what_halted_the_run(String halt, String end, String reason) throws Exception {
        Path page = directory.resolve("direct.html");

        String lines = new Command().runLine("--jsonl -j1 --halt " + halt + " --report " + page + " test 2 != ::: 1 2 3 4").out();

        assertThat(List.of(reportOf(lines), ReportData.read(page))).allSatisfy(report -> {
            assertThat(report.ends()).containsExactly(end);
            assertThat(report.reason()).isEqualTo(reason);
        });
    }

    @Test
    void a_stopped_run_lasts_until_its_stop_rather_than_until_its_last_job() throws Exception {
        String lines = new Command().runLine("--jsonl -j1 false ::: 1 2").out()
                .replaceAll("\"(queued|start|end)\":\"[^\"]+\"", "\"$1\":\"2027-01-01T00:00:00Z\"")
                .replaceAll("\"run_stop_time\":\"[^\"]+\"", "\"run_stop_time\":\"2027-01-01T00:00:03Z\"");

        assertThat(reportOf(lines).text()).contains("\"end\":3000000,");
    }

    @Test
    void the_reason_is_not_guessed_if_no_line_gives_it() throws Exception {
        String lines = new Command().runLine("--jsonl -j1 false ::: 1 2").out().replaceAll(",\"run_start\".*}", "}");

        assertThat(reportOf(lines).ends()).containsExactly("stopped 0 1 0");
        assertThat(reportOf(lines).text()).as("a lower bound for the jobs").contains("\"total\":2").doesNotContain("notStarted");
    }

    @Test
    void looking_for_the_end_of_the_input_does_not_let_an_invalid_line_preempt_the_job_before_it() throws Exception {
        Command.Result result = new Command().runLine("--jsonl -j1 --split-words echo ::: a \"b'\"");

        assertThat(result.err()).contains("has an unmatched quote");
        assertThat(reportOf(result.out()).jobs()).containsExactly("1 ok");
        assertThat(reportOf(result.out()).ends()).singleElement().asString().doesNotStartWith("completed");
    }

    @Test
    void a_job_with_a_very_long_output_line_is_reported_with_its_output_shortened() throws Exception {
        ReportData report = reportOf(new Command().runLine("--jsonl 'head -c 21000000 /dev/zero | tr \"\\0\" {}; exit 3' ::: x").out());

        assertThat(report.jobs()).containsExactly("1 failed");
        assertThat(report.text()).contains("x\\n[… 20,934,464 bytes omitted …]\\nx").hasSizeLessThan(100_000);
    }
}
