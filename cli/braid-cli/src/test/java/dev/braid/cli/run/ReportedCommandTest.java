package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that reports and JSON lines contain the command lines of the run and its jobs. */
class ReportedCommandTest {

    private static final String WITHOUT_COMMANDS =
            """
            {"seq":1,"input":"a b","queued":"2026-12-21T23:52:56Z","argv":["gzip","a b"],"slot":1,"start":"2026-12-21T23:52:57Z",\
            "end":"2026-12-21T23:52:58Z","exit":0,"signal":null,"outcome":"ok","stdout":"","stderr":""}
            """;

    private static final String WITH_COMMANDS =
            """
            {"seq":1,"input":"a","queued":"2026-12-21T23:52:56Z","argv":["bash"],"command":"wc < a","slot":1,\
            "start":"2026-12-21T23:52:57Z","end":"2026-12-21T23:52:58Z","exit":1,"signal":null,"outcome":"failed","stdout":"","stderr":"",\
            "run_command":"braid run --jsonl 'wc < {}'"}
            """;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void pasting_the_reported_command_into_a_shell_yields_the_original_arguments() throws Exception {
        String[] arguments = {"--jsonl", "--report", page().toString(), "echo '{}'\necho \"$HOME\"", ":::", "</script> *", "é\033", ""};
        String lines = Command.reading("").run(arguments).out();

        String command = values("command", data()).getFirst();

        assertThat(paste(command)).isEqualTo("run|" + String.join("|", arguments) + "|");
        assertThat(values("command", reportOf(lines))).containsExactly(command);
    }

    @Test
    void a_truncated_command_runs_nothing_when_it_is_pasted() throws Exception {
        Command.reading("a\n").run("--report", page().toString(), "true", "x".repeat(50_000));

        String command = values("command", data()).getFirst();

        assertThat(command).startsWith("# the first 3 of 4 arguments: braid run --report ");
        assertThat(paste(command)).isEmpty();
    }

    @Test
    void the_run_command_appears_only_in_the_first_JSON_line_regardless_of_completion_order() throws Exception {
        String script = "[ {} != a ] || head -1 " + directory + "/fifo; [ {} != c ] || echo > " + directory + "/fifo";
        assertThat(new ProcessBuilder("mkfifo", directory + "/fifo").start().waitFor()).isZero();

        String lines = Command.reading("a\nb\nc\n").run("--jsonl", "-j2", "--joblog", directory + "/log", script).out();

        assertThat(lines.lines().map(line -> line.contains("\"run_command\":null"))).containsExactly(false, true, true);
        String reordered = String.join("\n", lines.lines().toList().reversed());
        assertThat(values("command", reportOf(reordered))).isEqualTo(values("run_command", lines));
    }

    @Test
    void a_failed_script_is_reported_with_a_readable_command_and_no_escape_sequences() throws Exception {
        Path output = Files.writeString(directory.resolve("output"), "\033]0;title\007\033[?25l10%\r\033[2Kdisk full\033(B\n\033[?25h");
        String lines = Command.reading(output + "\n").run("--jsonl", "--report", page().toString(), "cat {} && false").out();

        for (String data : List.of(data(), reportOf(lines))) {
            assertThat(values("command", data)).contains("cat " + output + " && false");
            assertThat(values("text", data)).containsExactly("disk full");
        }
    }

    @Test
    void a_run_without_a_recorded_command_shows_the_command_of_its_first_job() throws Exception {
        String data = reportOf(WITH_COMMANDS + WITHOUT_COMMANDS);

        assertThat(values("command", data)).containsExactly("braid run --jsonl 'wc < {}'", "wc < a");
        assertThat(data).containsOnlyOnce("firstJob").contains("{\"run\":2,\"firstJob\":\"gzip 'a b'\"}");
    }

    @Test
    void a_report_omits_the_output_of_a_successful_job() throws Exception {
        String lines = Command.reading("0\n1\n").run("--jsonl", "-k", "--report", page().toString(), "echo output {}; exit {}").out();

        for (String data : List.of(data(), reportOf(lines))) {
            assertThat(values("detail", data)).containsExactly("output 1");
        }
    }

    private Path page() {
        return directory.resolve("run.html");
    }

    private String data() throws IOException {
        return Files.readString(page()).lines().filter(line -> line.startsWith("{\"run\":")).collect(Collectors.joining("\n"));
    }

    private String reportOf(String lines) throws Exception {
        Files.deleteIfExists(page());
        Command.reading("").report(List.of(Bytes.of(Files.writeString(directory.resolve("run.jsonl"), lines).toString())));
        return data();
    }

    private String paste(String command) throws IOException {
        Path script = Files.writeString(directory.resolve("pasted"), "braid() { printf '%s|' \"$@\"; }\n" + command);
        Process shell = new ProcessBuilder("bash", script.toString()).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<String> values(String field, String lines) throws IOException {
        List<String> values = new ArrayList<>();
        try (JsonParser json = new JsonFactory().createParser(lines)) {
            while (json.nextToken() != null) {
                if (json.currentToken() == JsonToken.VALUE_STRING && field.equals(json.currentName())) {
                    values.add(json.getText());
                }
            }
        }
        return values;
    }
}
