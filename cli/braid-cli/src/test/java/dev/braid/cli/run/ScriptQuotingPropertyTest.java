package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.run.Command.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Passes hostile inputs to randomly quoted scripts, and runs the scripts in real shells. */
class ScriptQuotingPropertyTest {

    private static final int SCRIPTS = 60;
    private static final int INPUTS = 4;
    private static final List<String> FRAGMENTS = List.of(
            "$(touch hit)", "`touch hit`", "; touch hit;", "'; touch hit; '", "\"; touch hit; \"", "\ntouch hit\n", "\nEND\ntouch hit",
            "a[$(touch hit)]", "> hit", "'", "\"", "\\", "  ", "\t", "/*", "~", "$HOME", "{}", "{a,b}", "}", ")", "#", "!!", "&", "-n",
            "%s", "jörg", "a", "2", "x=y");

    @ParameterizedTest
    @ValueSource(strings = {"bash", "sh"})
    void a_placeholder_yields_the_exact_input_in_a_job_and_in_pasted_dry_run_output(String shell, @TempDir Path directory)
            throws Exception {
        long seed = Long.getLong("braid.seed.base", 1);
        var random = new Random(seed);
        var scripts = new RandomScript(random, shell);
        for (int i = 0; i < SCRIPTS; i++) {
            RandomScript.Code script = scripts.next();
            List<String> inputs = Stream.generate(() -> input(random)).limit(INPUTS).toList();
            String list = String.join("\0", inputs) + "\0";
            String output = inputs.stream().map(input -> script.value().replace("{}", input)).collect(Collectors.joining());
            var expected = new Result(0, output, "");

            Result run = Command.reading(list).run("-0", "--wd", directory.toString(), "--shell", shell, script.source());
            String shown = Command.reading(list).run("-0", "--dry-run", "--shell", shell, script.source()).out();
            Result pasted = Command.reading(shown).run("--wd", directory.toString(), "--shell", "bash");

            assertThat(run).as("seed %d: %s", seed, script.source()).isEqualTo(expected);
            assertThat(pasted).as("seed %d: %s", seed, shown).isEqualTo(expected);
            assertThat(directory).as("seed %d: %s", seed, script.source()).isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo \"{}`echo '$('`\"", "echo {}\"`echo '$('`\"", "echo \"${none:-{}}`echo '$('`\""})
    void a_placeholder_does_not_make_bash_misread_backquotes_in_the_same_word(String script) throws Exception {
        assertThat(Command.reading("a b\n").run("--shell", "bash", script)).isEqualTo(new Result(0, "a b$(\n", ""));
    }

    private static String input(Random random) {
        return random.ints(random.nextInt(4), 0, FRAGMENTS.size()).mapToObj(FRAGMENTS::get).collect(Collectors.joining());
    }
}
