package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warnings about commands that are valid but probably do not do what the user intended. */
class CommandWarningTest {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void createFileForSecondInput() throws IOException {
        Files.createFile(Files.createDirectory(directory.resolve("[b]")).resolve("x.txt"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', quoteCharacter = '´', textBlock = """
            ssh {} uptime '|' wc                    → | is passed to ssh
            -I{} kubectl get {} -o jsonpath={.}     → {.} is left as text
            -I{} 'echo {} {/}'                      → {/} is left as text
            zstd --rm {} -o '[x]{1}'                → [x]{1} are left as text
            rm -f '{}/*.txt'                        → [b]/*.txt would match files
            show '$(({%}-1))'                       → no shell runs the command
            show '-i {} -o {}.out'                  → no shell runs the command
            show '"{}"'                             → no shell runs the command
            -I{} bash -c 'echo {}'                  → bash -c '… "$1"' _ {}
            -q -I% sudo sh -ec 'echo %'             → sh -c '… "$1"' _ %
            docker exec db sh -c 'ls $(echo {})'    → to sh as code
            "braid run -j 2 -I@ 'echo @ {}' ::: 1"  → to braid as code
            -X -j1 gzip {1}                         → other inputs may be ignored
            -X sh -c 'echo "$@"'                    → put _ after the script, as in sh -c '… "$@"' _
            -n2 bash -ec 'for f; do ls $f; done' {} → the first input of each job becomes $0
            -X sh -c "awk '{ print \\$0 }' \\$@"     → the first input of each job becomes $0
            -X bash -c 'f() { ls "$@"; }; f "$@"'   → the first input of each job becomes $0
            sudo sh -c 'echo $*'                    → the first input of each job becomes $0
            echo '"$(date) {}"'                     → no shell runs the command
            parallel -a list echo {}                → to parallel as code
            """)
    void a_likely_mistake_causes_one_warning(String command, String warning) throws Exception {
        Result result = dryRun(command);

        assertThat(result.status()).isZero();
        assertThat(result.err()).hasLineCount(1).contains(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "rm -f '{}/*.none'", "-q rm '{}/*.txt'", "find . -path '{}/*'", "git add '{}/*'", "grep '\"{}\"' f", "sed -i 's/a/b/;' {}",
        "-I{} grep -E 'x{2}' {}", "-I% find % -exec ls {} +", "sh -c 'echo \"$1\" {#}' _ {}", "sh -c {}", "ssh {} uptime",
        "braid run -a {} echo {}", "'parallel echo ::: {}'", "show '--title=My {}'", "show '{\"id\":\"{}\"}'",
        "echo '\"{}\"'", "aws s3 sync . s3://b --exclude '*' --include '{}/*.txt'", "-X sh -c 'echo \"$@\"' _",
        "-X sh -c 'echo \"$0\" \"$@\"'", "sh -c 'echo \"$@\"' {} {}", "-X sh script.sh",
        "bash -c 'log() { echo \"${p}$@\"; }; log started'"
    })
    void an_ordinary_command_causes_no_warning(String command) throws Exception {
        assertThat(dryRun(command).err()).isEmpty();
    }

    private Result dryRun(String command) throws UsageException {
        return new Command().runLine("--dry-run --wd " + directory + " " + command + " ::: a [b] [b]");
    }
}
