package dev.braid.cli.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types command lines into an interactive zsh and presses Tab. */
@Tag("slow")
class ZshCompletionTest {

    private static final String DRIVER =
            """
            zmodload zsh/zpty
            zpty shell 'TERM=dumb zsh -f -i'
            zpty -w shell 'fpath=($PWD $fpath); autoload compinit; compinit -u -D'
            zpty -w shell 'my_command() {}; braid() { print "<<$*>>" }; print $((6 * 7))ready'
            zpty -r shell out '*42ready*'
            for line in "${(@f)$(<typed)}"; do
              zpty -w shell "braid $line"$'\\t'
              zpty -r shell out '*<<*>>*'
              print -r -- "${${out##*<<}%%>>*}"
            done
            zpty -d shell
            """;

    /** The test types the text before the |, and expects zsh to complete the rest. */
    private static final List<String> LINES = List.of(
            "ru|n",
            "run --tags|tring",
            "run --halt s|oon",
            "run --progress pl|ain",
            "run --progress=pl|ain",
            "run --progress my_c|ommand",
            "run --progress none my_c|ommand",
            "run --ui my_c|ommand",
            "run -kj4 --workdir x my_c|ommand",
            "run --tmpdir in|dex",
            "run -a x -a inp|ut.txt",
            "run my_command --tags|",
            "report --c|ompare",
            "secret --s|ecret-file",
            "member --bind x --secret-file inp|ut.txt",
            "members --n|o-secret");

    @Test
    void zsh_completes_options_and_their_values_as_well_as_commands(@TempDir Path directory) throws Exception {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v zsh").start().waitFor() == 0, "zsh is not installed");
        Files.writeString(directory.resolve("_braid"), ZshCompletion.text());
        Files.write(directory.resolve("typed"), LINES.stream().map(line -> line.substring(0, line.indexOf('|'))).toList());
        Files.createDirectory(directory.resolve("index"));
        Files.createFile(directory.resolve("input.txt"));

        Process zsh = new ProcessBuilder("timeout", "120", "zsh", "-fc", DRIVER).directory(directory.toFile()).start();

        assertThat(new String(zsh.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .containsExactlyElementsOf(LINES.stream().map(line -> line.replace("|", "")).toList());
    }
}
