package dev.braid.cli.run;

import static dev.braid.cli.run.Numbers.numbers;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.os.Signal;
import dev.braid.cli.run.Command.Result;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code --line-buffer --keep-order}. */
class OrderedLinesTest {

    @TempDir
    private Path directory = Path.of("");

    /** Job b is silent when its turn comes, and each job goes on only after its first line has been printed. */
    @ParameterizedTest
    @ValueSource(strings = {"", "--joblog=DIR/log", "--results=DIR/results"})
    void the_oldest_job_prints_its_lines_as_they_come_while_the_others_wait(String options) throws UsageException {
        Command command =
                new Command().createWhenPrinted(directory.resolve("a1"), "a1\n").createWhenPrinted(directory.resolve("b1"), "b1\n");

        Result result = run(command, options,
                "echo a1; await a1; await b; await c; echo a2",
                "printf 'b1\\nb'; : >b; await b1; echo 2",
                "echo c1; printf c2; : >c");

        assertThat(result).isEqualTo(new Result(0, "a1\na2\nb1\nb2\nc1\nc2\n", ""));
    }

    @Test
    void a_job_that_arrives_after_all_others_have_finished_prints_at_once() throws UsageException {
        Path first = directory.resolve("first");
        var lines = new SequenceInputStream(Command.lines("a\n"), Command.linesAfter(first, "b\n"));

        Result result = new Command().in(lines).createWhenPrinted(first, "a\n").createWhenPrinted(directory.resolve("b"), "b\n").run(
                "--line-buffer", "--keep-order", "--wd", directory.toString(),
                "echo {}; until [ {} = a ] || [ -e b ]; do sleep 0.01; done");

        assertThat(result).isEqualTo(new Result(0, "a\nb\n", ""));
    }

    @Test
    void held_lines_keep_their_tag_and_their_stream() throws UsageException {
        Command command = new Command().createWhenPrinted(directory.resolve("turn"), "2\tb\n");

        Result result = run(command, "--tagstring={#}",
                "await b; await c; echo a; echo A >&2",
                "echo b; echo B >&2; : >b; await turn",
                "printf c; printf C >&2; : >c");

        assertThat(result).isEqualTo(new Result(0, "1\ta\n2\tb\n3\tc\n", "1\tA\n2\tB\n3\tC\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {":", "await turn"})
    void all_attempts_of_a_held_job_are_printed(String afterLastAttempt) throws UsageException {
        Command command = new Command().createWhenPrinted(directory.resolve("turn"), "second\n");

        Result result = run(command, "--retries=2",
                "await retried; echo a",
                "[ -e failed ] || { printf first; : >failed; exit 1; }; echo second; : >retried; " + afterLastAttempt);

        assertThat(result).isEqualTo(new Result(0, "a\nfirst\nsecond\n", ""));
    }

    @Test
    void a_job_that_is_waiting_for_a_retry_prints_its_lines_when_its_turn_comes() throws UsageException {
        Path turn = directory.resolve("turn");
        Command command = new Command().createWhenPrinted(turn, "first\n").signaled(signal -> {
            Command.awaitLines(0, turn);
            signal.accept(Signal.INT);
        });

        Result result = command.runLine("--line-buffer --keep-order -j 2 --retries 2 --backoff 1h --wd " + directory + " :::"
                + " 'until [ -s pid ] && [ ! -e /proc/$(cat pid) ]; do sleep 0.01; done; echo a' 'printf first; echo $$ >pid; exit 1'");

        assertThat(result.out()).isEqualTo("a\nfirst\n");
    }

    @Test
    void a_failure_prints_the_lines_of_the_cancelled_jobs_in_order() throws UsageException {
        Result result = run(new Command(), "",
                "echo a; : >a; await never",
                "echo b; echo why >&2; await a; await c; exit 3",
                "echo c; : >c; await never");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEqualTo("a\nb\nc\n");
        assertThat(result.err()).containsSubsequence("why\n", "line 2", "exit status 3");
    }

    @Test
    void a_job_that_finishes_before_its_turn_is_logged_and_its_lines_are_saved() throws Exception {
        Result result = run(new Command(), "--joblog=DIR/log",
                "until grep -q ^2 log; do sleep 0.01; done; cp log.waiting/2.out saved",
                "echo b");

        assertThat(result).isEqualTo(new Result(0, "b\n", ""));
        assertThat(Files.readString(directory.resolve("saved"))).isEqualTo("b\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--joblog=DIR/log"})
    void many_outputs_of_all_sizes_are_printed_intact_and_in_order(String options) throws UsageException {
        int[] sizes = IntStream.range(0, 100).map(i -> i * i * i % 30_011).toArray();

        Result result = run(new Command(), options, IntStream.of(sizes).mapToObj(size -> "seq " + size).toArray(String[]::new));

        assertThat(result).isEqualTo(new Result(0, IntStream.of(sizes).mapToObj(size -> numbers(1, size)).collect(joining()), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--line-buffer", "--line-buffer --keep-order --unordered", "-u --keep-order", "-u --tagstring={} --keep-order"})
    void other_forms_of_live_output_do_not_wait(String options) throws UsageException {
        Result result = new Command().createWhenPrinted(directory.resolve("b"), "b\n").runLine(
                options + " -j 2 --wd " + directory + " 'until [ {} = b ] || [ -e b ]; do sleep 0.01; done; echo {}' ::: a b");

        assertThat(result.out()).containsSubsequence("b\n", "a\n");
    }

    /** Runs one job per script. A script can call {@code await FILE}. */
    private Result run(Command command, String option, String... scripts) throws UsageException {
        List<String> args = new ArrayList<>(List.of("--line-buffer", "--keep-order", "-j", "4", "--wd", directory.toString()));
        if (!option.isEmpty()) {
            args.add(option.replace("DIR", directory.toString()));
        }
        args.addAll(List.of("-q", "sh", "-c", "await() { until [ -e $1 ]; do sleep 0.01; done; }; eval \"$0\"", ":::"));
        args.addAll(List.of(scripts));
        return command.run(args.toArray(String[]::new));
    }
}
