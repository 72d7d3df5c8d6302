package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import dev.braid.fixtures.os.Errno;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the options and syntax that users know from {@code xargs} and GNU parallel. */
class CompatibilityTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {
        "-n 1", "-n1", "--max-args 1", "--max-args=1", "-L 1", "-N1", "-P 2", "-P2", "--max-procs=2", "-j0", "-P 0", "-j +1", "-j -1", "-j 50%", "-r",
        "--no-run-if-empty", "-q", "--bar", "--eta", "--keep-order", "--group", "--will-cite", "-P2 -n1 -r", "-rn1", "--delay 0.001", "--rate 1000/s",
        "--halt now,fail=1", "--halt 2", "--halt-on-error 1", "--retries 3", "--silent", "--no-notice", "-j=2", "--delay 0", "--max-lines", "-halt soon", "-jobs=2"
    })
    void common_xargs_and_GNU_parallel_options_are_accepted(String options) throws UsageException {
        assertThat(Command.reading("a\nc\n").run((options + " echo x").split(" "))).isEqualTo(new Result(0, "x a\nx c\n", ""));
    }

    @Test
    void all_dry_run_options_are_accepted() throws UsageException {
        for (String option : new String[] {"-n", "--dry-run", "--dryrun"}) {
            assertThat(Command.reading("a b\n").run(option, "no-such-command", "{#}")).isEqualTo(new Result(0, "no-such-command 1\n", ""));
        }
        assertThat(Command.reading("a\n").run("-n", "--", "1", "gzip").out()).isEqualTo("1 gzip a\n");
    }

    @Test
    void a_custom_placeholder_disables_the_default_placeholders() throws UsageException {
        assertThat(Command.reading("a\nb\n").run("-I%", "echo", "%{}%").out()).isEqualTo("a{}a\nb{}b\n");
        assertThat(Command.reading("a\nb\n").run("-qI", "{}", "echo", "{}.{.}").out()).isEqualTo("a.{.}\nb.{.}\n");
        assertThat(Command.reading("a\nb\n").run("--replace={}", "echo", "once").out()).isEqualTo("once\nonce\n");
        assertThat(Command.reading("a\nb\n").run("--replace", "echo", "{}.{2}").out()).as("--replace must take a value only after =")
                .isEqualTo("a.{2}\nb.{2}\n");
    }

    @Test
    void the_n0_option_runs_the_command_without_appending_the_input() throws UsageException {
        for (String option : new String[] {"-n0", "-N0"}) {
            assertThat(new Command().run(option, "echo", "x", ":::", "a", "b").out()).isEqualTo("x\nx\n");
        }
        assertThat(new Command().run("-n0", "echo", "{#}", ":::", "a", "b").out()).isEqualTo("1\n2\n");
    }

    @Test
    void linked_inputs_are_paired_by_position() throws UsageException {
        assertThat(new Command().run("--link", "echo", ":::", "1", "2", "3", ":::", "a", "b").out()).isEqualTo("1 a\n2 b\n3 a\n");
        assertThat(new Command().run("--link", "echo", ":::", "1", "2").out()).isEqualTo("1\n2\n");
    }

    @Test
    void columns_can_be_named_by_a_header() throws Exception {
        assertThat(Command.reading("name\tprice\nä.jpg\t5\nb\t6\n").run("--header", ":", "echo", "{price}", "{name.}", "{#}").out()).isEqualTo("5 ä 1\n6 b 2\n");
        assertThat(new Command().run("--header", ":", "echo", "{b}{a}", ":::", "a", "1", "2", ":::", "b", "x").out()).isEqualTo("x1\nx2\n");
        assertThat(Command.reading("name;price\n\"a;b\";\"1,5\"\n").run("--csv", "--header", ":", "echo", "{price}", "{name}").out()).isEqualTo("1,5 a;b\n");
        assertThat(Command.reading(",name\n0,a\n").run("--csv", "--header", ":", "echo", "{}", "{name}").out()).as("a column without a name").isEqualTo("0 a a\n");
        assertThat(Command.reading("name\na\n").run("--header", ":", "echo", "{nme}")).satisfies(result -> {
            assertThat(result.status()).isEqualTo(1);
            assertThat(result.out()).isEmpty();
            assertThat(result.err()).contains("{nme}: unknown column; the columns are {name}");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"{Year}", "old/{Year}/", "{yaer.}.txt", "{first name}", "x{First name/}"})
    void an_unknown_column_name_anywhere_in_an_argument_is_an_error(String argument) throws UsageException {
        Result result = Command.reading("First Name,year\na,2020\n").run("--csv", "--header", ":", "echo", "{year}", argument);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("}: unknown column; the columns are {First Name}, {year}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{print $1}", "{ print }", "{\"a\":1}", "${HOME}", "%{http_code}", "{a,b}"})
    void braces_that_do_not_look_like_a_column_name_stay_literal(String argument) throws UsageException {
        assertThat(Command.reading("name, year\na,2020\n").run("--csv", "--header", ":", "echo", "{year}", argument))
                .isEqualTo(new Result(0, "2020 " + argument + "\n", ""));
    }

    @Test
    void jobs_can_run_in_another_working_directory() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("in")).resolve("tool"), "#!/bin/sh\necho \"$1\"; pwd\n").toFile()
                .setExecutable(true);

        assertThat(new Command().run("--wd", directory.resolve("in").toString(), "./tool", ":::", "a").out())
                .isEqualTo("a\n" + directory.resolve("in") + "\n");
        assertThat(new Command().run("--workdir", directory + "/new/{}", "pwd", ":::", "a b").out())
                .as("a missing directory must be created")
                .isEqualTo(directory + "/new/a b\n");
        assertThat(new Command().run("--wd", directory + "/new/../ä", "printenv", ":::", "PWD").out())
                .isEqualTo(directory.toRealPath() + "/ä\n");
        assertThat(Command.reading("a\n1\n").run("--header", ":", "--wd", directory + "/{A}", "true").err())
                .contains("{A}: unknown column");
        assertThat(new Command().run("--wd", "/dev/null/x", "pwd", ":::", "a").err()).contains("/dev/null/x: " + Errno.ENOTDIR.message());
    }

    @Test
    void ungrouped_output_prints_partial_lines_immediately() throws Exception {
        Path seen = directory.resolve("seen");

        Result result = Command.reading("a\n").createWhenPrinted(seen, "50%").run("-u", "sh", "-c", "printf 50%%; until [ -e $0 ]; do sleep 0.01; done; echo ' 100%'", seen.toString());

        assertThat(result).isEqualTo(new Result(0, "50% 100%\n", ""));
    }

    @Test
    void any_byte_can_be_the_input_delimiter() throws UsageException {
        for (String comma : new String[] {",", "\\x2c", "\\054"}) {
            assertThat(Command.reading("a,,b\r\n").run("-d", comma, "printf", "[%s]").out()).isEqualTo("[a][][b\r\n]");
        }
        assertThat(Command.reading("a\r\n\nb").run("-d", "\\n", "printf", "[%s]").out()).as("output with a newline delimiter")
                .isEqualTo("[a][b]");
    }

    @Test
    void verbose_mode_prints_each_command_before_running_it() throws UsageException {
        for (String option : new String[] {"-t", "--verbose"}) {
            assertThat(Command.reading("a b\nc\n").run(option, "-j1", "echo")).isEqualTo(new Result(0, "a b\nc\n", "echo 'a b'\necho c\n"));
        }
    }

    @Test
    void several_input_lists_can_be_combined_or_paired() throws Exception {
        String one = Files.writeString(directory.resolve("one"), "a\r\n\r\nb\r\n").toString();
        String two = Files.writeString(directory.resolve("two"), "x\ny\nz\n").toString();

        assertThat(new Command().run("-a", one, "-a", two, "echo").out()).isEqualTo("a x\na y\na z\nb x\nb y\nb z\n");
        assertThat(new Command().run("echo", "{2}{1}", "::::", one, two).out()).isEqualTo("xa\nya\nza\nxb\nyb\nzb\n");
        assertThat(new Command().run("echo", ":::", "1", "2", ":::", "3", "4").out()).isEqualTo("1 3\n1 4\n2 3\n2 4\n");
        assertThat(new Command().run("echo", "::::", two, "::::+", two).out()).isEqualTo("x x\ny y\nz z\n");
        assertThat(new Command().run("echo", "::::", one, "::::+", two)).satisfies(result -> {
            assertThat(result.status()).isEqualTo(1);
            assertThat(result.err()).startsWith("braid run: line 2 cannot be paired: it is empty in only one of the lists");
        });
        assertThat(new Command().run("echo", ":::", "1", "2", ":::+", "a", "b", ":::", "x", "y").out())
                .isEqualTo("1 a x\n1 a y\n2 b x\n2 b y\n");
        assertThat(Command.reading("a\nb\n").run("echo", ":::", "1", "2", "::::", "-").out()).isEqualTo("1 a\n1 b\n2 a\n2 b\n");
        assertThat(Command.reading("a\nb\n").run("--tag", "-a", "-", "echo", ":::", "1").out()).isEqualTo("a 1\ta 1\nb 1\tb 1\n");
    }

    @Test
    void without_a_command_the_inputs_are_joined_into_a_command_line() throws UsageException {
        assertThat(new Command().run(":::", "echo a", "printf %s", ":::", "b", "c").out()).isEqualTo("a b\na c\nbc");
    }

    @Test
    void each_column_becomes_a_separate_argument() throws UsageException {
        assertThat(Command.reading("a,b c\r\n\r\nd,\n").run("--colsep", ",", "-j1", "printf", "[%s]", "{#}", "{2}", "{}").out())
                .isEqualTo("[1][b c][a][b c][3][][d][]");
        assertThat(Command.reading(" a b , c\t\n").run("-C", ",", "printf", "[%s]").out())
                .as("columns must be trimmed").isEqualTo("[a b][c]");
        for (String blanks : new String[] {"\\s+", "[[:space:]]+", "[^[:alpha:]]+", "[&&\t ]+"}) {
            assertThat(Command.reading("old \t space\n").run("-C", blanks, "echo", "{2}{1}").out()).as(blanks).isEqualTo("spaceold\n");
        }
    }

    @Test
    void a_job_receives_its_number_and_slot_in_environment_variables() throws UsageException {
        assertThat(Command.reading("a\nb\n").run("-j1", "-I%", "sh", "-c", "echo $BRAID_SEQ $BRAID_SLOT $PARALLEL_SEQ $PARALLEL_JOBSLOT").out())
                .isEqualTo("1 1 1 1\n2 1 2 1\n");
    }
}
