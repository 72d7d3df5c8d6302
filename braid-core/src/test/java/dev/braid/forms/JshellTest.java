package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Braid works in jshell with only the Braid jar on the class path. jshell declares a variable for each result. That declaration fails if
 * the result's type carries an annotation that is missing from the class path.
 */
@Tag("slow")
class JshellTest {

    private static final List<String> LINES = List.of(
            "import dev.braid.*",
            "FanOut.limit(2).map(List.of(1, 2), n -> n + 1)",
            "FanOut.limit(2).outcomes(Map.of(1, 2), n -> n + 1)",
            "FanOut.limit(2).all(() -> 1, () -> 2, Integer::sum)",
            "FanOut.limit(2).parts(page -> page.optional(\"a\", () -> 1).or(2))",
            "FanOut.limit(2).scope(scope -> scope.fork(() -> 1))",
            "FanOut.limit(2).scope(scope -> scope.forkRun(() -> {}))",
            "System.out.println(\"done\")");

    @Test
    void jshell_accepts_the_results_of_the_map_outcomes_all_parts_and_scope_methods() throws Exception {
        Path classes = Path.of(FanOut.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Process jshell = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jshell").toString(),
                        "-J-XX:TieredStopAtLevel=1", "-s", "--execution", "local", "--class-path", classes.toString(), "-")
                .redirectErrorStream(true)
                .start();
        try (var input = jshell.outputWriter()) {
            input.write(String.join("\n", LINES));
        }

        String printed = new String(jshell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(printed).endsWith("done\n").doesNotContain("Error");
    }
}
