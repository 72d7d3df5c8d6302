package dev.braid.examples.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.examples.Scenario;
import dev.braid.examples.Scenario.Ending;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
class SubprocessTest {

    /** Prints the IDs of a shell and its child, which both ignore SIGTERM and keep the pipe open for longer than a test may take. */
    private static final String HANGS = "trap '' TERM; sleep 900 & echo $$; echo $!; echo ready; wait";

    private final List<ProcessHandle> started = new CopyOnWriteArrayList<>();

    @AfterEach
    void killSurvivors() {
        started.forEach(ProcessHandle::destroyForcibly);
    }

    @ParameterizedTest
    @EnumSource
    void a_cancelled_script_is_killed_with_its_children_and_does_not_succeed(Ending ending) throws Exception {
        assertScriptStops(ending, policy -> policy);
    }

    @ParameterizedTest
    @EnumSource
    void a_cancelled_script_is_also_killed_without_interrupts(Ending ending) throws Exception {
        assertScriptStops(ending, FanOut::withoutInterrupts);
    }

    @ParameterizedTest
    @EnumSource
    void a_quiet_script_does_not_delay_or_outlive_the_pipeline_that_reads_it(Ending ending) throws Exception {
        var scenario = new Scenario(ending);
        ProcessBuilder command = shell(ending.isComplete() ? "echo ready" : HANGS);
        Pipeline<String> lines = Pipeline.generate(out -> Subprocess.run(command, out::emit));
        List<String> received = new ArrayList<>();

        scenario.assertEnding(() -> scenario.endingAt("ready", lines.filter(line -> !recordProcess(line))).forEach(received::add));

        assertThat(received).hasSize(ending.isComplete() ? 1 : 0);
        awaitKilled(ending.isComplete() ? 0 : 2);
    }

    @Test
    void a_script_is_killed_if_handling_its_output_fails() throws Exception {
        assertThatThrownBy(() -> Subprocess.run(shell(HANGS), line -> {
            if (!recordProcess(line)) {
                throw new IOException("disk full");
            }
        })).hasMessage("disk full");

        awaitKilled(2);
    }

    @Test
    void a_killed_script_is_reported_as_cancelled_and_its_incomplete_line_is_dropped() {
        CancellableContext request = Context.current().withCancel();
        List<String> lines = new ArrayList<>();

        assertThatThrownBy(() -> request.run(() -> Subprocess.run(shell("printf 'whole\\nhal'; exec sleep 900"), line -> {
            lines.add(line);
            request.cancel();
        }))).isInstanceOf(CancelledException.class);

        assertThat(lines).containsExactly("whole");
    }

    @Test
    void a_nonzero_exit_status_is_a_failure_that_can_be_retried() {
        List<String> lines = new ArrayList<>();
        FanOut policy = FanOut.limit(1).withRetry(Retry.times(1));

        assertThatThrownBy(() -> policy.run(() -> Subprocess.run(shell("cat; echo tried; exit 3"), lines::add)))
                .hasMessage("exit status 3");

        assertThat(lines).containsExactly("tried", "tried");
    }

    @Test
    void standard_error_goes_where_the_caller_redirected_it(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("errors.log");

        Subprocess.run(shell("echo warning >&2").redirectError(log.toFile()), _ -> {});

        assertThat(log).hasContent("warning");
    }

    @Test
    void the_output_of_a_retried_script_has_no_lines_from_the_failed_attempt(@TempDir Path directory) throws Exception {
        ProcessBuilder failsOnce = shell("echo a; if mkdir tried 2>/dev/null; then exit 1; fi; echo b").directory(directory.toFile());

        List<String> lines = FanOut.limit(1).withRetry(Retry.times(1)).call(() -> Subprocess.output(failsOnce));

        assertThat(lines).containsExactly("a", "b");
    }

    private void assertScriptStops(Ending ending, UnaryOperator<FanOut> options) throws Exception {
        var scenario = new Scenario(ending);
        List<String> succeeded = new ArrayList<>();

        scenario.call(options.apply(scenario.policy()), () -> {
            String script = scenario.willCancel() ? HANGS : "echo ready";
            Subprocess.run(shell(script), line -> {
                if (!recordProcess(line)) {
                    scenario.trigger();
                }
            });
            return succeeded.add(script);
        });

        assertThat(succeeded).doesNotContain(HANGS).hasSize(ending.isComplete() ? 1 : 0);
        awaitKilled(ending == Ending.SUCCESS ? 0 : 2);
    }

    /** Records the process whose ID is on this line. Returns false for the line that follows the IDs. */
    private boolean recordProcess(String line) {
        return !line.equals("ready") && started.add(ProcessHandle.of(Long.parseLong(line)).orElseThrow());
    }

    private void awaitKilled(int count) throws InterruptedException {
        assertThat(started).hasSize(count);
        // A killed orphan counts as alive until it is reaped, but it no longer has a command.
        while (started.stream().anyMatch(process -> process.info().command().isPresent())) {
            Thread.sleep(1);
        }
    }

    private static ProcessBuilder shell(String script) {
        return new ProcessBuilder("sh", "-c", script);
    }
}
