package dev.braid.cli.launcher;

import static dev.braid.cli.run.Numbers.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.os.Errno;
import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the command end to end, by running the launcher from a shell. */
@Tag("slow")
class CommandIT {

    /** Shell code that waits until a job has created the file {@code ready}. */
    private static final String UNTIL_READY = until("[ -e ready ]");

    /** Shell code that pauses between two signals, because the command treats signals in quick succession as duplicates. */
    private static final String SIGNAL_GAP = " sleep 0.4;";

    @TempDir
    private Path directory = Path.of("");

    private Shell shell = new Shell(directory);

    /** A unique {@code sleep} duration that identifies leaked processes. */
    private final String forever = "86400." + ThreadLocalRandom.current().nextInt(100_000, 1_000_000);

    @BeforeEach
    void setUp() {
        shell = new Shell(directory);
    }

    @Test
    void a_run_of_2000_jobs_succeeds() throws Exception {
        assertThat(shell.run("seq 2000 | braid run -j 8 true")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void P7_outputs_are_printed_in_input_order() throws Exception {
        assertThat(shell.run("seq 1 100 | braid run -j 8 -- bash -c 'sleep 0.0$(($1 * 7 % 9)); echo \"$1\"' _ {}"))
                .isEqualTo(new Result(0, numbers(1, 100), ""));
    }

    @Test
    void P2_a_failure_cancels_the_other_jobs_and_is_reported() throws Exception {
        Result result = shell.run("seq 1 1000 | braid run -j 8 -- sh -c 'echo $1; [ $1 != 57 ] || { echo no such host >&2; exit 3; }' _ {}");

        assertThat(result.status()).isEqualTo(1);
        Matcher counts = Pattern.compile("line 57 \\(\"57\"\\): (\\d+) done, 1 failed, ").matcher(result.err());
        assertThat(counts.find()).as(result.err()).isTrue();
        List<Integer> printed = result.out().lines().map(Integer::valueOf).toList();
        assertThat(printed).isSorted().contains(57).hasSize(Integer.parseInt(counts.group(1)) + 1);
        List<Integer> before = new ArrayList<>(IntStream.range(1, 57).boxed().toList());
        before.removeAll(printed);
        assertThat(before).as("jobs that were running or about to start in the other slots").hasSizeLessThan(8);
        assertThat(result.err())
                .containsPattern("no such host\nbraid run: line 57 \\(\"57\"\\): exit status 3 after .*: sh -c ")
                .containsPattern("stopped at the first failure, line 57 \\(\"57\"\\): \\d+ done, 1 failed(, \\d cancelled)?, \\d+ not started \\(.*\\)\n$");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--timeout 0.5", "--task-timeout 0.5"})
    void P1_no_process_survives_a_timeout(String option) throws Exception {
        Result result = shell.run("braid run " + option + " -j 4 -- sh -c 'sleep " + forever + " & sleep " + forever + "; :' ::: a b c d e f");

        assertThat(result.status()).isEqualTo(option.startsWith("--timeout") ? 124 : 1);
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void a_broken_pipe_stops_the_run_silently_even_while_jobs_are_running() throws Exception {
        Result result = shell.run("seq 100000 | braid run -j 4 -- sh -c 'echo $1; [ $1 = 1 ] || sleep " + forever + "' _ {} | head -1; echo ${PIPESTATUS[1]}");

        assertThat(result).isEqualTo(new Result(0, "1\n141\n", ""));
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void empty_input_runs_no_jobs() throws Exception {
        assertThat(shell.run("braid run false < /dev/null")).isEqualTo(new Result(0, "", ""));
    }

    @Test
    void closed_streams_are_tolerated_unless_output_is_lost() throws Exception {
        assertThat(shell.run("braid run false <&-")).isEqualTo(new Result(0, "", ""));
        assertThat(shell.run("braid run sh -c 'echo y >&2' ::: a >&-")).isEqualTo(new Result(0, "", "y\n"));
        Result lost = shell.run("braid run sh -c 'echo x' ::: a >&-");
        assertThat(lost.status()).isEqualTo(1);
        assertThat(lost.err()).startsWith("braid run: the output could not be written: the stream is closed: 1 done");
        assertThat(shell.run("braid run sh -c 'echo x; echo y >&2' ::: a 2>&-")).isEqualTo(new Result(0, "x\n", ""));
    }

    @Test
    void a_full_disk_is_reported_once() throws Exception {
        Result result = shell.run("seq 20 | braid run -j 2 echo > /dev/full");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).startsWith("braid run: the output could not be written: " + Errno.ENOSPC.message() + ": ")
                .containsOnlyOnce(Errno.ENOSPC.message()).hasLineCount(1);
    }

    @Test
    void a_deleted_working_directory_is_reported() throws Exception {
        Result result = shell.run("mkdir gone; cd gone; rmdir ../gone; braid run echo ::: a");

        assertThat(result.status()).isEqualTo(125);
        assertThat(result.err().lines().filter(line -> !line.startsWith("shell-init: "))).as("errors other than bash's own")
                .singleElement().asString().matches("braid: the working directory has been deleted: .*/gone; "
                        + "change to an existing directory");
    }

    @Test
    void an_exported_bash_function_is_called_even_if_a_program_has_the_same_name() throws Exception {
        String functions = "hello() { echo \"hello $2 $1\"; }; true() { echo function; }; export -f hello true; ";

        assertThat(shell.run(functions + "braid run hello '{#}' {} ::: 'a  b' '$c'")).isEqualTo(new Result(0, "hello a  b 1\nhello $c 2\n", ""));
        assertThat(shell.run(functions + "braid run -n hello ::: 'a b'").out()).isEqualTo("bash -c 'hello \"$@\"' hello 'a b'\n");
        assertThat(shell.run(functions + "braid run true ::: a")).isEqualTo(new Result(0, "function\n", ""));
        assertThat(shell.run(functions + "braid run env true ::: a")).isEqualTo(new Result(0, "", ""));
        assertThat(shell.run("hello() { :; }; braid run hello ::: a").status())
                .as("the exit status for an unexported function").isEqualTo(127);
    }

    @Test
    void a_failed_run_exits_even_if_its_input_is_still_open() throws Exception {
        Result result = shell.run("mkfifo list; { echo a; exec sleep " + forever + "; } > list & braid run false < list; echo $?; kill $!");

        assertThat(result.out()).isEqualTo("1\n");
    }

    @Test
    void file_names_with_special_characters_reach_the_job_unchanged() throws Exception {
        for (String name : new String[] {"a b", "it's", "\"q\"", "new\nline", "-n", "--help", "$(id)", "*", "ä€", "{}"}) {
            Files.writeString(directory.resolve(name), name);
        }
        String cat = "find . -type f -printf '%P\\0' | sort -z | ";

        assertThat(shell.run(cat + "braid run -0 cat --").out()).isEqualTo(shell.run(cat + "xargs -0 cat --").out()).contains("new\nline").hasSize(36);
        assertThat(shell.run(cat + "LC_ALL=C braid run -0 -j 1 printf '<%s>'").out()).isEqualTo(shell.run(cat + "xargs -0 printf '<%s>'").out());
    }

    @Test
    void arguments_and_environment_are_passed_on_unchanged() throws Exception {
        String od = "od -An -tx1 | tr -d ' \\n'";

        assertThat(shell.run("LC_ALL=C braid run printf 'ä%s' ::: $'\\xff€' | " + od)).isEqualTo(new Result(0, "c3a4ffe282ac", ""));
        assertThat(shell.run("LC_ALL=C FOO=bar braid run sh -c 'echo $LC_ALL $FOO' ::: x").out()).isEqualTo("C bar\n");
        assertThat(shell.run("LC_ALL=C braid run -a <(echo ä) echo").out()).isEqualTo("ä\n");
        assertThat(shell.run("echo x > ä; LC_ALL=C braid run -a ä echo").out()).isEqualTo("x\n");
    }

    @Test
    void only_descriptors_opened_by_the_user_are_inherited() throws Exception {
        assertThat(shell.run("braid run cat ::: <(echo one) <(echo two)").out()).isEqualTo("one\ntwo\n");

        String list = " sh -c 'for f in /proc/self/fd/*; do echo ${f##*/}; done'";
        assertThat(shell.run("exec 7</dev/null; braid run" + list + " ::: x").out()).isEqualTo(shell.run("exec 7</dev/null;" + list).out());
    }

    @Test
    void the_open_file_limit_is_inherited_and_raised_only_when_needed() throws Exception {
        assertThat(shell.run("ulimit -Sn 1000; braid run -j 4 sh -c 'ulimit -Sn; ulimit -Hn' ::: x").out()).isEqualTo(shell.run("echo 1000; ulimit -Hn").out());
        assertThat(shell.run("ulimit -Sn 100; seq 200 | braid run -j 200 -- sh -c 'sleep 0.1; echo $1' _ {}")).isEqualTo(new Result(0, numbers(1, 200), ""));
        assertThat(shell.run("ulimit -n 100; seq 50 | braid run -j 50 echo")).isEqualTo(new Result(0, numbers(1, 50),
                "braid run: -j 50: only 5 jobs can run at a time because of the open file limit; raise it with ulimit -n\n"));
    }

    @Test
    void the_command_runs_in_600_MB_of_address_space() throws Exception {
        assertThat(shell.run("ulimit -v 600000; seq 200 | braid run -j 8 echo")).isEqualTo(new Result(0, numbers(1, 200), ""));
        assertThat(shell.run("ulimit -v 600000; braid run sh -c 'echo ${MALLOC_ARENA_MAX-none}' ::: a").out())
                .as("jobs must not inherit the launcher's malloc setting").isEqualTo("none\n");
    }

    @Test
    void a_ulimit_that_is_too_low_for_the_JVM_is_reported() throws Exception {
        assertThat(shell.run("ulimit -d 100000; braid run echo ::: a").err())
                .isEqualTo("braid: ulimit -d 100000: the JVM needs more memory; raise the limit to at least 600000\n");
        assertThat(shell.run("ulimit -v 300000; braid run echo ::: a"))
                .isEqualTo(new Result(125, "", "braid: ulimit -v 300000: the JVM needs more address space; "
                        + "raise the limit to at least 600000\n"));
        assertThat(shell.run("ulimit -n 20; braid run echo ::: a"))
                .isEqualTo(new Result(125, "", "braid: the open file limit is too low for the JVM; "
                        + "raise it to at least 64 with ulimit -n\n"));
        assertThat(directory).as("the JVM must not write a crash log").isEmptyDirectory();
    }

    @Test
    void a_JVM_crash_writes_a_log_to_the_temporary_directory_and_prints_its_path() throws Exception {
        Path logs = Files.createDirectory(directory.resolve("my $(logs)"));

        Result result = shell.run("TMPDIR='" + logs + "' braid run sh -c 'kill -SEGV $PPID; exec sleep " + forever + "' ::: a; exit");

        assertThat(result.status()).isNotZero();
        try (Stream<Path> files = Files.list(logs)) {
            Path log = assertThat(files.filter(file -> file.toString().endsWith(".log"))).singleElement().actual();
            assertThat(log).content(StandardCharsets.ISO_8859_1).contains("SIGSEGV");
            assertThat(result.err()).contains("braid: the JVM crashed and wrote a log to " + log + "\n");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--unordered", "--line-buffer", "--line-buffer --tag"})
    void output_lines_stay_intact_when_eight_jobs_write_concurrently(String options) throws Exception {
        Result result = shell.run("braid run -j 8 " + options + " awk -v c={} 'BEGIN { for (i = 0; i < 20000; i++)"
                + " { printf \"%s%s\", c c, c c; printf \"%s\\n\", c c c c; if (i % 100 == 0) fflush() } }' ::: a b c d e f g h"
                + " | sort | uniq -c");

        assertThat(result.out().lines().map(String::strip)).hasSize(8).allMatch(line -> line.matches("20000 (?:(.)\\t)?(.)\\2{7}"));
    }

    @Test
    void the_exit_status_identifies_the_signal_that_stopped_the_run() throws Exception {
        for (String[] signal : new String[][] {{"TERM", "143"}, {"INT", "130"}, {"HUP", "129"}}) {
            Result result = shell.run("set -m; braid run sh -c 'touch ready; sleep " + forever + "' ::: a & p=$!;" + UNTIL_READY
                    + " rm ready; kill -" + signal[0] + " $p; wait $p; echo $?");

            assertThat(result.out()).as(signal[0]).isEqualTo(signal[1] + "\n");
            assertThat(result.err()).contains("braid run: stopping: waiting for 1 job to exit", "0 done, 1 cancelled");
            assertThat(Shell.runs(forever)).isFalse();
        }
    }

    @Test
    void a_signal_that_was_ignored_at_startup_stays_ignored() throws Exception {
        Result result = shell.run("(trap '' HUP; exec braid run sh -c 'touch ready;" + until("[ -e go ]") + " echo done' ::: a) & p=$!;"
                + UNTIL_READY + " kill -HUP $p; touch go; wait $p; echo $?");

        assertThat(result).isEqualTo(new Result(0, "done\n0\n", ""));
    }

    @Test
    void the_timeout_utility_shuts_braid_down_gracefully() throws Exception {
        Result result = shell.run("timeout 1h braid run --grace 1h sh -c 'trap \"echo peace > peace; exit\" TERM; { touch ready; exec sleep " + forever + "; } & wait' ::: a & p=$!;"
                + UNTIL_READY + " kill -ALRM $p; wait $p"); // SIGALRM makes timeout(1) expire immediately

        assertThat(result.status()).isEqualTo(124);
        assertThat(directory.resolve("peace")).hasContent("peace");
        assertThat(result.err()).contains("braid run: terminated: 0 done, 1 cancelled").doesNotContain("killed");
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void a_second_signal_kills_the_jobs_even_while_braid_is_blocked_on_output() throws Exception {
        Result result = shell.run("mkfifo full; exec 8<>full; braid run -k sh -c 'trap \"touch asked\" TERM; touch ready; yes >&2 & while :; do sleep " + forever + " & wait $!; done' ::: a 2>full & p=$!;"
                + UNTIL_READY + " kill $p;" + until("[ -e asked ]") + SIGNAL_GAP + " kill $p; wait $p; echo $?");

        assertThat(result).isEqualTo(new Result(0, "143\n", ""));
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void a_second_signal_kills_background_processes_too() throws Exception {
        String afterItsShell = "trap \"\" TERM; until [ ! -e /proc/$$ ]; do :; done; touch ready; exec sleep " + forever;
        Result result = shell.run("braid run --grace 1h sh -c '(" + afterItsShell + ") & exit 0' ::: a 2> told & p=$!;"
                + UNTIL_READY + " kill $p;" + until("grep -q stopping told") + SIGNAL_GAP + " kill $p; wait $p; echo $?; cat told >&2");

        assertThat(result.out()).isEqualTo("143\n");
        assertThat(result.err()).contains("braid run: stopping: waiting for 1 job to exit");
        assertThat(Shell.runs(forever)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--timeout 1s --grace 1s", "--timeout 1s --grace 1s --line-buffer", "--timeout 1s --grace 1s --unordered"})
    void P4_a_stalled_reader_does_not_keep_a_timed_out_run_from_exiting(String options) throws Exception {
        Result result = shell.run("{ braid run " + options + " -j 3 sh -c '[ $1 = 1 ] || yes; head -c 1000000 /dev/zero; sleep " + forever + "' _ ::: 1 2 3;"
                + " echo $? >&2; touch ended; } | {" + until("[ -e ended ]") + " }");

        assertThat(result.err()).contains("the run timed out after 1 s").endsWith("124\n");
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void no_process_survives_a_broken_output_pipe() throws Exception {
        Result result = shell.run("braid run --line-buffer -j 8 -- sh -c 'trap \"\" PIPE; while :; do echo x; sleep 0.01; done 2>/dev/null; : " + forever
                + "' ::: 1 2 3 4 5 6 7 8 | head -1");

        assertThat(result).isEqualTo(new Result(0, "x\n", ""));
        assertThat(Shell.runs(forever)).isFalse();
    }

    @Test
    void SIGQUIT_does_not_print_a_thread_dump() throws Exception {
        Result result = shell.run("braid run sh -c 'touch ready;" + until("[ -e go ]") + " echo done' ::: a & p=$!;"
                + UNTIL_READY + " kill -QUIT $p; sleep 0.2; touch go; wait $p; echo $?");

        assertThat(result).isEqualTo(new Result(0, "done\n0\n", ""));
        assertThat(shell.run("braid run sh -c 'sh -c \"kill -QUIT \\$\\$\"; echo $?' ::: a").out()).as("SIGQUIT must work in a job")
                .isEqualTo("131\n");
    }

    @Test
    void the_command_waits_for_data_on_non_blocking_standard_input() throws Exception {
        Files.writeString(directory.resolve("nonblocking.pl"), "use Fcntl; fcntl(STDIN, F_SETFL, O_NONBLOCK); exec @ARGV");

        assertThat(shell.run("(sleep 1; echo a) | perl nonblocking.pl braid run echo")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void the_command_runs_in_an_empty_environment() throws Exception {
        assertThat(shell.run("env -i PATH=/usr/bin:/bin \"$(type -P braid)\" run echo ::: a")).isEqualTo(new Result(0, "a\n", ""));
        assertThat(shell.run("TMPDIR= braid run head -c 100000 /dev/zero --verbose ::: /dev/zero | wc -c; ls").out()).matches("200\\d\\d\\d\n");
    }

    @Test
    void JVM_options_in_the_environment_apply_only_to_the_jobs() throws Exception {
        assertThat(shell.run("export JAVA_TOOL_OPTIONS=-Dx=1 JDK_JAVA_OPTIONS=--no-such; braid run sh -c 'echo $JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS' ::: a"))
                .isEqualTo(new Result(0, "-Dx=1 --no-such\n", ""));
    }

    @Test
    void an_invalid_command_line_prints_an_error_and_runs_nothing() throws Exception {
        assertThat(shell.run("braid run --jbos 3 touch made ::: x")).satisfies(result -> {
            assertThat(result.status()).isEqualTo(2);
            assertThat(result.err()).startsWith("braid run: --jbos: unknown option; did you mean --jobs?");
        });
        assertThat(shell.run("braid rnu"))
                .isEqualTo(new Result(2, "", "braid: rnu: unknown command; use braid run, or see braid --help for all commands\n"));
        assertThat(shell.run("braid").status()).isEqualTo(2);
        assertThat(shell.run("braid --version").out()).matches("braid \\d+\\.\\d+\\S* \\((commit [0-9a-f]{8,}(, changed)?, )?JDK \\d+\\S*\\)\n");
        assertThat(shell.run("braid run no-such-command ::: x").status()).isEqualTo(127);
        assertThat(shell.run("braid run /etc/passwd ::: x").status()).isEqualTo(126);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void the_build_creates_a_startup_cache() throws IOException {
        try (Stream<Path> caches = Files.list(Shell.launcher().resolveSibling("cli/braid-cli/target/cache"))) {
            assertThat(caches.filter(cache -> cache.toString().endsWith(".aot"))).hasSize(1).allMatch(cache -> cache.toFile().length() > 1_000_000);
        }
    }

    @Test
    void a_truncated_startup_cache_is_silently_rebuilt_even_under_a_non_ASCII_path() throws Exception {
        // Work in a copy of the checkout, because other tests use the original cache.
        String copy = """
                real=$(dirname "$(type -P braid)")
                mkdir -p jörg/cli/braid-cli/target/cache && cp -a "$real"/{braid,pom.xml} jörg && cp -a "$real/cli/pom.xml" jörg/cli
                ln -s -t jörg "$real"/braid-* && ln -s -t jörg/cli "$real"/cli/braid-cli-*
                cp -a "$real/cli/braid-cli/pom.xml" jörg/cli/braid-cli && ln -s "$real/cli/braid-cli/src" jörg/cli/braid-cli
                cp -a "$real"/cli/braid-cli/target/{app,app.built} jörg/cli/braid-cli/target
                whole=$(echo "$real"/cli/braid-cli/target/cache/*.aot); cut=jörg/cli/braid-cli/target/cache/${whole##*/}
                head -c 1000000 "$whole" >"$cut"; echo "$(stat -c %s "$whole") -p $PWD/jörg/cli/braid-cli/target/app" >"$cut.made"
                """;

        assertThat(shell.run(copy + "LC_ALL=C jörg/braid run echo ::: a; [ $(stat -c %s \"$cut\") -gt 10000000 ]")).isEqualTo(new Result(0, "a\n", ""));
    }

    /** Returns shell code that waits until a command succeeds. */
    private static String until(String command) {
        return " until " + command + "; do sleep 0.01; done;";
    }
}
