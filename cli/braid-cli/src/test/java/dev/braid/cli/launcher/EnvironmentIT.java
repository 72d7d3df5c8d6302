package dev.braid.cli.launcher;

import static dev.braid.fixtures.shell.EnvironmentCheck.assertSameAsXargs;
import static dev.braid.fixtures.shell.EnvironmentCheck.everyName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.fixtures.shell.Shell;
import dev.braid.fixtures.shell.Shell.Result;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that jobs get the caller's environment, and that this environment does not disturb the command itself. */
@Tag("slow")
class EnvironmentIT {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"mine", ""})
    void jobs_get_the_callers_value_for_every_name_in_the_launcher(String value) throws Exception {
        Path checkoutScript = Shell.launcher().resolveSibling("cli/braid-cli/src/launcher/checkout.sh");
        run("ln -s \"$(type -P braid)\" link");

        assertSameAsXargs(directory, everyName(value, Shell.launcher(), checkoutScript), "./link run");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "",
        "LC_ALL=C.UTF-8 lib=$'\\xff\\x01\\x7f\\xc3' app=$'\\na=b\\n\\n' a.b=1 'c d=2' 3=4 $'\\xfe=5' =6",
        "'BASH_FUNC_printf%%=() { echo no; }' SHELLOPTS=errexit:noglob:xtrace:noclobber BASHOPTS=failglob",
    })
    void jobs_get_the_same_bytes_as_with_xargs(String variables) throws Exception {
        assertSameAsXargs(directory, variables, "braid run");
    }

    @Test
    void the_environment_may_fill_most_of_the_space_that_the_kernel_allows() throws Exception {
        // Each variable has the maximum size of 128 KiB.
        String variables = "$(printf 'v%02d=%0131067d ' $(seq $(($(getconf ARG_MAX) / 131072 * 3 / 4)) | head -36 | sed p))";

        assertSameAsXargs(directory, variables, "braid run");
    }

    @Test
    void a_nested_run_passes_the_environment_on() throws Exception {
        assertSameAsXargs(directory, "home=mine SHLVL=7 JAVA_TOOL_OPTIONS=-Dx", "braid run --pipe braid run");
    }

    @Test
    void a_library_path_that_contains_another_JVM_is_unchanged() throws Exception {
        run("mkdir -p lib/server; touch lib/server/libjvm.so");

        assertSameAsXargs(directory, "\"LD_LIBRARY_PATH=$PWD/lib/server\"", "braid run");
    }

    @Test
    void scripts_run_with_the_callers_exported_shell_options() throws Exception {
        Result result = run("set -o pipefail; export SHELLOPTS; braid run '(exit {}) | true $NOT_SET' ::: 7");

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.err()).contains("exit status 7");
    }

    @Test
    void exported_shell_options_break_neither_placeholders_nor_a_launcher_that_is_passed_to_bash() throws Exception {
        assertThat(run("env SHELLOPTS=keyword braid run 'echo got {}; true' ::: a")).isEqualTo(new Result(0, "got a\n", ""));
        assertThat(run("env SHELLOPTS=errexit:noglob bash braid run echo ::: a")).isEqualTo(new Result(0, "a\n", ""));
    }

    @Test
    void exit_statuses_are_reported_even_if_the_parent_ignores_SIGCHLD() throws Exception {
        assertThat(run("env --ignore-signal=CHLD braid run 'exit {}' ::: 7").err()).contains("exit status 7");
    }

    @Test
    void the_watchdog_inherits_only_the_PATH() throws Exception {
        String names = "cut -zd= -f1 /proc/$(pgrep -P $PPID -f \"^sh /proc/self/fd/4\")/environ";
        String job = "until " + names + " 2>/dev/null | grep -z .; do sleep 0.01; done";

        assertThat(run("TMOUT=600 braid run sh -c '" + job + "' ::: a").out()).isEqualTo("PATH\0");
    }

    @Test
    void the_launcher_leaves_no_zombie_and_puts_no_variable_on_the_command_line() throws Exception {
        Result result = run("TOKEN=hunter2 braid run sh -c 'ps -ww -o args= --pid $PPID --ppid $PPID' ::: a");

        assertThat(result.out()).contains("dev.braid.cli.Main").doesNotContain("hunter2", "<defunct>");
    }

    private Result run(String script) throws IOException, InterruptedException {
        return new Shell(directory).run(script);
    }
}
