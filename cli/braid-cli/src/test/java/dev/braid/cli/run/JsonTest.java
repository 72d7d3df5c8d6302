package dev.braid.cli.run;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code --jsonl}, which prints one JSON object per job. */
class JsonTest {

    private static final String[] FIELDS = {
        "seq", "input", "queued", "argv", "command", "slot", "start", "end", "exit", "signal", "outcome", "stdout", "stderr", "run_command",
        "run_start", "run_jobs", "run_outcome", "run_stop_reason", "run_stop_time"
    };

    @TempDir
    private Path directory = Path.of("");

    @Test
    void the_object_for_a_job_contains_all_fields() throws Exception {
        Instant before = Instant.now();

        var job = objects(Command.reading("a \"b\"\n").run("--jsonl", "sh", "-c", "printf 'o\\n%s' \"$1\"; echo e >&2", "_", "{}").out())
                .getFirst();

        assertThat(job.keySet()).containsExactly(FIELDS);
        assertThat(job)
                .containsEntry("seq", "1").containsEntry("input", "a \"b\"").containsEntry("slot", "1")
                .containsEntry("argv", List.of("sh", "-c", "printf 'o\\n%s' \"$1\"; echo e >&2", "_", "a \"b\""))
                .containsEntry("exit", "0").containsEntry("signal", "null").containsEntry("outcome", "ok")
                .containsEntry("stdout", "o\na \"b\"").containsEntry("stderr", "e\n");
        assertThat(List.of(before, time(job, "queued"), time(job, "start"), time(job, "end"), Instant.now())).isSorted();
    }

    @Test
    void an_object_is_printed_for_every_job_regardless_of_its_outcome() throws Exception {
        String printed = directory.resolve("printed").toString();
        String script = "echo $1; case $1 in wait) touch $0; sleep 1000;;"
                + " fail) while [ ! -e $0 ]; do sleep 0.01; done; echo why >&2; exit 3;; esac";

        var result = Command.reading("ok\nwait\nfail\nnot\nthese\n").run("--jsonl", "-j", "2", "sh", "-c", script, printed, "{}");

        var jobs = objects(result.out());
        assertThat(jobs).extracting(job -> job.get("input")).containsExactly("ok", "wait", "fail", "not", "these");
        assertThat(jobs).extracting(job -> job.get("outcome")).containsExactly("ok", "cancelled", "failed", "skipped", "skipped");
        assertThat(jobs).extracting(job -> job.get("signal")).containsExactly("null", "SIGTERM", "null", "null", "null");
        assertThat(jobs).extracting(job -> job.get("exit")).containsExactly("0", "null", "3", "null", "null");
        assertThat(jobs).as("the fields of each object").allSatisfy(job -> assertThat(job.keySet()).containsExactly(FIELDS));
        assertThat(jobs.get(1)).as("the cancelled job must keep its output").containsEntry("stdout", "wait\n");
        assertThat(result.err())
                .containsPattern("line 3 \\(\"fail\"\\): exit status 3 after .*\n  \\| why\n")
                .contains("1 done, 1 failed, 1 cancelled, 2 not started");
    }

    @RepeatedTest(20)
    void each_job_is_printed_exactly_once_after_a_failure() throws Exception {
        var result = Command.reading(Numbers.numbers(1, 200)).run("--jsonl", "-j", "8", "sh", "-c", "[ $1 != 20 ]", "_", "{}");

        assertThat(objects(result.out())).extracting(job -> job.get("seq"))
                .containsExactlyInAnyOrderElementsOf(Numbers.numbers(1, 200).lines().toList());
    }

    @Test
    void timeouts_and_start_failures_have_distinct_outcomes() throws Exception {
        Path started = directory.resolve("started");
        var jobs = objects(Command.reading("sh\nno-such-command\n").advancingWhen(1, started, ofMillis(200))
                .run("--jsonl", "-k", "-j1", "--task-timeout", "200ms", "{}", "-c", "echo > " + started + "; exec sleep 1000").out());

        assertThat(jobs).extracting(job -> job.get("outcome")).containsExactly("timeout", "failed");
        assertThat(jobs.get(1)).containsEntry("exit", "127").containsEntry("problem", "no-such-command: command not found");
    }

    @Test
    void a_job_with_several_columns_and_attempts_has_fields_for_both() throws Exception {
        var job = objects(Command.reading("a,b\n").run("--jsonl", "--colsep", ",", "--retries", "2", "false").out()).getFirst();

        assertThat(job).containsEntry("input", "a,b").containsEntry("columns", List.of("a", "b")).containsEntry("attempts", "2");
    }

    @Test
    void a_job_whose_output_cannot_be_stored_is_reported_as_failed() throws Exception {
        var jobs = objects(Command.reading("1\n2\n").with("TMPDIR", directory.resolve("none").toString())
                .run("--jsonl", "-k", "-j", "1", "sh", "-c", "[ $1 = 2 ] || exec yes", "_", "{}").out());

        assertThat(jobs).extracting(job -> job.get("outcome")).containsExactly("failed", "ok");
        assertThat(jobs.getFirst()).containsEntry("exit", "null").containsEntry("signal", "null");
        assertThat(jobs.getFirst().get("problem")).asString()
                .startsWith("its output could not be stored: cannot create a temporary directory in ");
        assertThat(jobs.getFirst().get("stdout")).asString().startsWith("y\ny\n");
    }

    @Test
    void invalid_UTF_8_appears_as_text_and_as_base64() throws Exception {
        byte[] input = {'a', (byte) 0xff, 'b'};

        var job = objects(Command.reading(input).run("--jsonl", "printf", "%s").out()).getFirst();

        String exact = Base64.getEncoder().encodeToString(input);
        assertThat(job)
                .containsEntry("input", "a\ufffdb").containsEntry("input_base64", exact)
                .containsEntry("stdout", "a\ufffdb").containsEntry("stdout_base64", exact)
                .containsEntry("argv", List.of("printf", "%s", "a\ufffdb"))
                .containsEntry("argv_base64", List.of("cHJpbnRm", "JXM=", exact))
                .doesNotContainKey("stderr_base64");
    }

    @Test
    void multibyte_characters_stay_intact_across_buffer_boundaries() throws Exception {
        String text = "x" + "äöü€𝄞".repeat(50_000);

        String script = "printf x; i=0; while [ $i -lt 500 ]; do printf '" + "äöü€𝄞".repeat(100) + "'; i=$((i+1)); done";

        var job = objects(Command.reading("1\n").run("--jsonl", "sh", "-c", script).out()).getFirst();

        assertThat(job).containsEntry("stdout", text).doesNotContainKey("stdout_base64");
    }

    private static Instant time(Map<String, Object> job, String field) {
        return Instant.parse(String.valueOf(job.get(field)));
    }

    private static List<Map<String, Object>> objects(String lines) throws IOException {
        List<Map<String, Object>> objects = new ArrayList<>();
        for (String line : lines.split("\n")) {
            try (JsonParser parser = new JsonFactory().createParser(line)) {
                assertThat(parser.nextToken()).isEqualTo(JsonToken.START_OBJECT);
                objects.add(object(parser));
            }
        }
        return objects;
    }

    private static Map<String, Object> object(JsonParser parser) throws IOException {
        Map<String, Object> object = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (parser.nextToken() == JsonToken.START_ARRAY) {
                List<String> values = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    values.add(parser.getText());
                }
                object.put(name, values);
            } else {
                object.put(name, parser.getText());
            }
        }
        return object;
    }
}
