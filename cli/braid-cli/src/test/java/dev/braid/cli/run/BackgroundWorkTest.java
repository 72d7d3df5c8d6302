package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests jobs whose background processes outlive them. */
class BackgroundWorkTest {

    /** Starts a process that records its ID once the job's shell has exited and been reaped, and then never finishes. */
    private static final String LINGERING = "sh -c 'while kill -0 $0; do sleep 0.01; done; echo $$ > {}; exec sleep 1000' $$ 2>/dev/null &";

    @TempDir
    private Path directory = Path.of("");

    @Test
    void a_job_whose_background_work_is_terminated_fails_and_is_rerun_by_resume_failed() throws Exception {
        Result result = run(new Command(), "sleep 1000 & echo $! > {}", "--grace", "0", "--jsonl");

        assertThat(result.status()).isOne();
        assertThat(result.err()).contains("failed: its background processes outlived the --grace period", "wait", "setsid");
        assertThat(result.out()).contains("\"exit\":null", "\"outcome\":\"failed\"");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid()).strip())).filter(ProcessHandle::isAlive)).isEmpty();
        assertThat(run(new Command(), "echo again; : {}", "--resume-failed").out()).isEqualTo("again\n");
    }

    @Test
    void a_job_that_failed_anyway_keeps_its_exit_status() throws Exception {
        assertThat(run(new Command(), "sleep 1000 & exit 3; : {}", "-k", "--grace", "0").err()).contains("exit status 3: its background");
    }

    @Test
    void a_job_whose_background_work_is_stopped_with_the_run_is_cancelled_and_rerun_by_resume() throws Exception {
        Result result = run(new Command().advancingWhen(1, pid(), Duration.ofSeconds(1)), LINGERING, "--grace", "1h", "--timeout", "1s");

        assertThat(result.err()).contains("0 done, 1 cancelled");
        assertThat(run(new Command(), "echo again; : {}", "--resume").out()).isEqualTo("again\n");
    }

    @Test
    void a_job_whose_background_work_exceeds_its_timeout_has_timed_out() throws Exception {
        Command command = new Command().advancingWhen(1, pid(), Duration.ofSeconds(1));

        assertThat(run(command, LINGERING, "--grace", "1h", "--task-timeout", "1s").err()).contains("0 done, 1 timed out");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "echo a | tee >(gzip > {})",
        "(while kill -0 $$; do sleep 0.01; done; touch {}) 2>/dev/null &",
        "sleep 1000 & touch {}; kill -KILL $!",
        "touch {} & wait",
        "setsid sh -c 'touch \"$0\"; while [ -e \"$0\" ]; do sleep 0.01; done' {} & until [ -e {} ]; do sleep 0.01; done"
    })
    void background_work_that_finishes_or_detaches_is_no_failure(String script) throws Exception {
        assertThat(run(new Command(), script, "--grace", "1h").status()).isZero();
        assertThat(pid()).exists();
    }

    private Path pid() {
        return directory.resolve("pid");
    }

    private Result run(Command command, String script, String... options) throws Exception {
        Stream<String> rest = Stream.of("--joblog", directory.resolve("log").toString(), script, ":::", pid().toString());
        return command.run(Stream.concat(Stream.of(options), rest).toArray(String[]::new));
    }
}
