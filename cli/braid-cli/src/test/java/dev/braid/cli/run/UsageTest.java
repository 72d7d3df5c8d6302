package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.cli.admin.MemberCommand;
import dev.braid.cli.console.UsageException;
import dev.braid.cli.text.Bytes;
import dev.braid.fixtures.os.Errno;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the errors for invalid command lines, which are reported before any input is read or any job runs. */
class UsageTest {

    @SuppressWarnings("InputStreamSlowMultibyteRead")
    private static final InputStream UNTOUCHED = new InputStream() {
        @Override
        public int read() throws IOException {
            throw new IOException("was read");
        }
    };

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            -j many echo                  | -j many: not a number of jobs; use a value such as 8, 50% for half of the CPUs, or 0 for as many as possible
            --jobs=1.5 echo               | --jobs 1.5: not a number of jobs
            -P x echo                     | -P x: not a number of jobs
            --cluster 10.0.0.5 echo       | --cluster 10.0.0.5: invalid member address; use HOST:PORT, such as 10.0.0.5:5701, or a comma-separated list
            --cluster a:1,b:0 echo        | --cluster b:0: invalid member address
            --member-tag gpu echo         | --member-tag gpu: only cluster members have tags; add --cluster HOST:PORT
            --cluster a:1 --lb echo       | --cluster and --lb: members send a job's output only after it finishes; omit --lb, or use --unordered
            --cluster a:1 -j 50% echo     | -j 50%: must be an absolute number with --cluster; without -j, members use all their slots
            -j                            | -j: requires a value, as in -j 8
            --timeout                     | --timeout: requires a value, as in --timeout 30s
            --timeout soon echo           | --timeout soon: not a duration; use a value such as 30, 1.5s, 500ms, 2m or 1h
            --timeout 0 echo              | --timeout 0: must be greater than zero
            --task-timeout -1 echo        | --task-timeout -1: not a duration
            --grace x echo                | --grace x: not a duration
            --retries 0 echo              | --retries 0: must be a positive number of attempts; with 3, a failing job runs up to 3 times in total
            --retries many echo           | --retries many: must be a positive number of attempts
            --backoff 1s echo             | --backoff has no effect without --retries; set the number of attempts, as in --retries 3
            --rate 0 echo                 | --rate 0: not a rate; use a value such as 10/s, 100/m or 1/500ms
            --rate 5/week echo            | --rate 5/week: not a rate
            --rate 5/s --delay 1 echo     | --delay and --rate: both limit how often jobs start; omit one of them
            --halt son echo               | --halt son: must be one of now, soon, never; now and soon can wait for several failures, as in soon,fail=3 or soon,fail=10%, or for a success, as in now,success=1; did you mean soon?
            --halt 3 echo                 | --halt 3: must be one of now, soon, never
            --halt soon,fail=0 echo       | --halt soon,fail=0: must be one of now, soon, never; now and soon can wait for several failures, as in soon,fail=3 or soon,fail=10%
            --halt soon,fail=101% echo    | --halt soon,fail=101%: must be one of
            --halt now,success=0 echo     | --halt now,success=0: must be one of
            --halt never,fail=2 echo      | --halt never,fail=2: must be one of
            --progress=plaim echo         | --progress plaim: must be one of auto, plain, none; did you mean plain?
            --tagstring {2} echo          | --tagstring {2}: there is no input for {2}; use --colsep
            --tagstring {=uc=} echo       | --tagstring {=uc=}: unsupported placeholder {=uc=}; use {}
            --jsonl --tagstring x echo    | --jsonl and --tagstring: each JSON object
            --tmpdir /no/such echo        | --tmpdir /no/such: not a writable directory; create it
            --tempdir /dev/null echo      | --tempdir /dev/null: not a writable directory
            --tmpdir= echo                | --tmpdir '': not a writable directory
            --cluster a:1 --env X echo    | --env X: with --cluster, jobs inherit the member's environment; use env X="$X" COMMAND
            --cluster a:1 --env X,Y echo  | --env X,Y: with --cluster, jobs inherit the member's environment; use env X="$X" Y="$Y" COMMAND
            --results out/{#}/ echo       | --results out/{#}/: must be a single directory without placeholders; the output of job 57 is stored there as 57/stdout and 57/stderr
            --keep-going --halt soon echo | --keep-going and --halt soon: --keep-going means --halt never; omit one of them. Output is in input order even without --keep-going
            -k --halt now,fail=2 echo     | -k and --halt now,fail=2: -k means --halt never
            --jsonl --tag echo            | --jsonl and --tag: each JSON object already contains the job's input and its complete output; omit one of the options
            --jsonl --line-buffer echo    | --jsonl and --line-buffer: each JSON object
            --resume echo                 | --resume: requires the job log of the earlier run; add --joblog FILE
            --resume-failed echo          | --resume-failed: requires the job log of the earlier run; add --joblog FILE
            --jobz=3 echo                 | --jobz=3: unknown option; did you mean --jobs? Put -- before a command that starts with -
            --keepgoing echo              | --keepgoing: unknown option; did you mean --keep-going?
            --line-bufer echo             | --line-bufer: unknown option; did you mean --line-buffer?
            --xyzzy echo                  | --xyzzy: unknown option; braid run --help lists all options. Put -- before a command
            --jobs= echo                  | --jobs '': not a number of jobs
            -krZ echo                     | -krZ: unknown option -Z; braid run --help lists all options
            -0ny                          | -0ny: unknown option -y; braid run --help lists all options
            -y echo                       | -y: unknown option -y; braid run --help lists all options
            --keep-going=yes echo         | --keep-going=yes: --keep-going takes no value
            --pipe -N0 wc                 | -N 0: must be the number of records in a block
            --pipe-part -a /tmp -N9 wc    | -N 9: must be the number of records in a block, and requires --pipe
            --version                     | --version: unsupported option; use braid --version
            --latest-line echo            | --latest-line: unsupported option; use --line-buffer
            --pipe --fifo wc              | --fifo: unsupported option; use --pipe, or --pipe-part -a FILE, with a command that reads standard input
            --pipe                        | --pipe: missing command; add one that reads standard input, as in braid run --pipe wc -l
            --pipe wc ::: a               | --pipe: requires exactly one input: standard input, or -a FILE
            --pipe-part wc                | --pipe-part: requires exactly one file; use -a FILE
            --pipe -C , wc                | --pipe and -C: with --pipe, jobs read blocks from standard input instead of taking lines as arguments; omit one of the options
            --cluster a:1 --pipe wc       | --cluster and --pipe: jobs on a cluster cannot read standard input
            --pipe --block big wc         | --block big: not a size; use a value such as 10M
            --pipe --block -1 wc          | --block -1: not a size
            --block 10M wc                | --block has no effect without --pipe or --pipe-part; add one of them
            --csv --colsep ab echo        | --colsep ab: must be a single character with --csv, such as ';' or '\\t'
            --header 2 echo               | --header 2: only : is supported, which reads the column names from the first line
            --shell bash echo             | --shell bash: has no effect, because the command is not a script
            --memfree much echo           | --memfree much: not a size; use a value such as 500M or 2G
            --load high echo              | --load high: not a load limit; use a value such as 4, or 100% for one running process per CPU
            --cluster a:1 --load 4 echo   | --load 4: with --cluster, jobs run on the members, not on this machine; omit --load
            --cluster a:1 --wd / echo     | --wd /: with --cluster, jobs run in the member's working directory
            --wd ... echo                 | --wd ...: temporary working directories are not supported; specify a directory, as in --wd work/{#}
            --jsonl -u echo               | --jsonl and -u: each JSON object
            --sshlogin=host echo          | --sshlogin: unsupported option; use braid run ssh {} COMMAND ::: host
            -S a,me@b echo                | -S: unsupported option; use braid run ssh {} COMMAND ::: a me@b
            -S 4/a,: echo                 | -S: unsupported option; use braid run -a hosts ssh {} COMMAND
            --slf nodes.txt echo          | --slf: unsupported option; use braid run -a nodes.txt ssh {} COMMAND
            -iNAME echo                   | -i: unsupported option; use -I NAME
            -0ti<é> echo                  | -i: unsupported option; use -I '<é>'
            -i echo                       | -i: unsupported option; use -I {}, or omit it
            -l5 echo                      | -l: unsupported option; use -L 5
            -l 5 echo                     | -l: unsupported option; use -L 5
            -l echo                       | -l: unsupported option; use -L 1,
            -E STOP echo                  | -E: unsupported option; use sed '/^STOP$/,$d' FILE
            --eof=a/b.* echo              | --eof: unsupported option; use sed '/^a\\/b\\.\\*$/,$d' FILE
            -e echo                       | -e: unsupported option; use sed '/^END$/,$d' FILE
            --nice 19 echo                | --nice: unsupported option; use nice -n 19 braid run
            --nice                        | --nice: unsupported option; use nice braid run
            --memsuspend 2G echo          | --memsuspend: unsupported option; use --memfree 2G
            --process-slot-var=GPU echo   | --process-slot-var: unsupported option; use env GPU={%} COMMAND {}
            --ctagstring {/} echo         | --ctagstring: unsupported option; use --tagstring '{/}'
            --trim l echo                 | --trim: unsupported option; use sed 's/^ *//' FILE
            --trim r echo                 | --trim: unsupported option; use sed 's/ *$//' FILE
            --replce=NAME echo            | --replce=NAME: unknown option; did you mean --replace=NAME?
            -d ab echo                    | -d ab: must be a single byte, such as , or '\\t' or '\\0'
            -0 -d , echo                  | -0 and -d: both set the input delimiter; omit one of them
            --colsep ( echo               | --colsep (: not a regular expression: Unclosed group
            --colsep x* echo              | "--colsep x*: must match at least one character; use a value such as , or '\\t' or '\\|'"
            -I {}                         | -I {}: requires a replacement string and a command, as in -I {} mv {} {}.old
            -a - -a - echo                | standard input can be read only once; do not specify - more than once
            -d , echo ::: y               | -d has no effect on values after :::, which are already separate arguments; omit -d
            echo :::+ x                   | :::+ requires a preceding input to pair with; use ::: or ::::
            echo ::::                     | missing file name after ::::; to pass the values directly, use :::
            echo ::: a ::: b :::          | a list after ::: is empty, so the others cannot be combined with it; remove it
            mv {1} {2} ::: a              | {2}: there is only one input; use --colsep to split lines into columns, or add another list after ::: or :::+
            echo {3} {1} ::: a ::: b      | {3}: there are only 2 inputs; use --colsep
            mv {} {%.jpg}.png             | {%.jpg}: unsupported placeholder
            echo {=s/a/b/=}               | {=s/a/b/=}: unsupported placeholder; use one of {} {.} {/} {//} {/.} {1} {1.} {#} {%}. To transform the input in other ways, use a script
            mv {} {..}                    | {..}: unsupported placeholder
            echo {+/}                     | {+/}: unsupported placeholder
            echo {= $_=Q($_) =}           | {=: unsupported placeholder
            """)
    void a_usage_error_explains_the_mistake_and_what_is_allowed(String args, String message) {
        assertThatThrownBy(() -> new Command().in(UNTOUCHED).run(args.split(" ")))
                .isInstanceOf(UsageException.class)
                .message().startsWith(message);
    }

    @ParameterizedTest
    @CsvSource({"/no/such/file, ENOENT", "/tmp, EISDIR"})
    void an_unreadable_input_file_causes_exit_status_1(String file, Errno reason) throws UsageException {
        for (String option : new String[] {"--tag", "--pipe", "--pipe-part", "--dry-run"}) {
            assertThat(new Command().run(option, "-a", file, "echo"))
                    .isEqualTo(new Command.Result(1, "", "braid run: " + file + ": cannot be read: " + reason.message() + "\n"));
        }
    }

    @Test
    void the_last_value_of_a_repeated_option_wins() throws UsageException {
        assertThat(new Command().run("-j", "8", "-j", "1", "echo", "{%}", ":::", "a", "b").out()).isEqualTo("1\n1\n");
    }

    @Test
    void options_that_ask_for_the_default_change_nothing() throws UsageException {
        assertThat(new Command().run("--gnu", "--plain", "--cleanup", "--env", "PATH", "echo", ":::", "a"))
                .isEqualTo(new Command.Result(0, "a\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--bind=", "--join=", "--slots=", "--tags=", "--resources=", "--classpath="})
    void control_characters_in_a_member_argument_are_escaped(String option) {
        assertThatThrownBy(() -> new Command().run(console -> MemberCommand.run(List.of(Bytes.of(option + "\033[2J\nx")), console)))
                .isInstanceOf(UsageException.class)
                .message().contains("\\x1b[2J\\nx").doesNotContain("\033");
    }

    @Test
    void control_characters_in_a_cluster_address_are_escaped() {
        assertThatThrownBy(() -> new Command().run("--cluster", "\033[2J", "echo")).hasMessageStartingWith("--cluster \\x1b[2J: ");
    }

    @Test
    void a_fractional_rate_above_one_per_nanosecond_is_accepted() throws UsageException {
        assertThat(new Command().run("--rate", "999999999.5/1ms", "echo", ":::", "a").out()).isEqualTo("a\n");
    }

    @Test
    void options_after_the_command_are_passed_to_the_command() throws UsageException {
        assertThat(new Command().run("-j1", "echo", "-n", "--jobs", "-j", "0", "{}", ":::", "a").out()).isEqualTo("--jobs -j 0 a");
    }

    @Test
    void a_double_dash_allows_a_command_that_starts_with_a_dash() throws UsageException {
        assertThat(new Command().run("--", "-no-such", ":::", "a").err()).contains("-no-such: command not found");
    }

    @Test
    void the_short_help_fits_on_one_screen_and_the_long_help_adds_the_remaining_options() throws UsageException {
        String summary = new Command().run("-h").out();
        String all = new Command().run("--help").out();

        assertThat(summary.lines()).hasSizeLessThan(24).allMatch(line -> line.length() <= 80);
        assertThat(summary).contains("braid run --help").doesNotContain("--memfree");
        assertThat(all).contains("--memfree").contains(Stream.of(summary.split("[ ,\n]", -1)).filter(it -> it.startsWith("-")).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--help", "-h"})
    void help_has_examples_and_warns_of_injection(String option) throws UsageException {
        var result = new Command().in(UNTOUCHED).run(option);

        assertThat(result.status()).isZero();
        assertThat(result.out()).contains("--keep-going", "Examples", "'gzip -c {} > {}.gz'", "injection", "127");
    }
}
