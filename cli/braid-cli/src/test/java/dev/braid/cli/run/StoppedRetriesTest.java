package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the report of a run that stops while a job waits for a retry. */
@Tag("slow")
class StoppedRetriesTest {

    private static final int SIGTERM = 15;

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"now", "soon"})
    void a_job_that_is_halted_during_its_backoff_is_cancelled_in_the_report_as_in_the_summary(String halt) throws Exception {
        // The second job succeeds once the report shows the failed attempt of the first.
        String script = "[ $1 != fails ] || exit 3; until grep -q '\"retrying\":\\[\\[' \"$2\"; do sleep 0.05; done";

        var result = Command.reading("fails\nstops\n").atTerminal().run(
                "-j", "2", "--retries", "3", "--backoff", "1h", "--halt", halt + ",success=1", "--report", page(),
                "sh", "-c", script, "_", "{}", page());

        assertThat(result.err()).contains("1 done, 1 cancelled");
        assertCancelledAfterOneAttempt();
    }

    @Test
    void a_retry_that_was_still_waiting_for_the_rate_limit_is_not_listed_as_an_attempt() throws Exception {
        Path waiting = directory.resolve("waiting");
        String script = "until grep -qs '\"queues\":{\"waiting' \"$0\"; do sleep 0.05; done; echo > \"$1\"";
        Process watcher = new ProcessBuilder("sh", "-c", script, page(), waiting.toString()).start();
        try {
            var result = Command.reading("fails\n").signaled(signal -> {
                Command.awaitLines(1, waiting);
                signal.accept(SIGTERM);
            }).run("--retries", "3", "--rate", "1/h", "--report", page(), "false");

            assertThat(result.err()).contains("0 done, 1 cancelled");
            assertCancelledAfterOneAttempt();
        } finally {
            watcher.destroy();
        }
    }

    private String page() {
        return directory.resolve("run.html").toString();
    }

    private void assertCancelledAfterOneAttempt() throws IOException {
        String text = Files.readString(Path.of(page()));
        assertThat(text.substring(text.indexOf("{\"braid\"")))
                .containsPattern(",2,\"fails\",\\{.*\"attempts\":\\[\\[\\d+,\\d+,1,0,1]]")
                .contains("\"failed\":0,\"cancelled\":1");
    }
}
