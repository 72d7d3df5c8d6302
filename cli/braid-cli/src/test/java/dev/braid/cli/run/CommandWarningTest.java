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

/** Tests the warnings about commands that may be mistakes, but that are correct for some programs. */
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
            gcloud compute ssh {} -- ls '|' wc      → | is passed to gcloud
            echo {} '|' {#}                         → | is passed to echo
            compare {} '>' 3                        → > is passed to compare
            compare --operator '>' {} x             → > is passed to compare
            csvcut -d ';' -c 1 {}                   → ; is passed to csvcut
            datamash -t '|' sum 1                   → | is passed to datamash
            echo '>' {}                             → > is passed to echo
            logger '{} > limit'                     → > limit is passed to logger
            psql -c 'commit;' test {}               → commit; is passed to psql
            echo '> {}'                             → > {} is passed to echo
            printf '%s\\n' x '>{}'                   → >{} is passed to printf
            echo '<' {} '>'                         → < is passed to echo
            -I{} sed 's/{.}/x/' {}                  → {.} is left as text
            -I% fd . % -x convert {} {.}.png        → {.} is left as text
            -I{} kubectl get {} -o jsonpath={.}     → {.} is left as text
            -I% show --format '{0} {1}' %           → {1} is left as text
            git -C {} show main@{1}                 → @{1} is left as text
            grep -E '^[a-z]+@{1}' {}                → @{1} is left as text
            eslint '{}/*.txt'                       → [b]/*.txt would match files
            tar --wildcards -xf a.tar '{}/*.txt'    → [b]/*.txt would match files
            cp x '{}/[xy].txt'                      → [b]/[xy].txt would match files
            show '-i {} -o {}.out'                  → no shell runs the command
            show '"{}"'                             → no shell runs the command
            show '~/{}'                             → no shell runs the command
            make 'OUT=$(DIR)/{}'                    → no shell runs the command
            echo '"$(date) {}"'                     → no shell runs the command
            -I% sudo python3 -c 'open("%")'         → to python3 as code
            sh -c "awk '/{}/' file"                 → to awk as code
            sh -c 'f="{}"; eval ls $f'              → to eval as code
            """)
    void a_possible_mistake_causes_one_warning(String command, String warning) throws Exception {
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
        "bash -c 'log() { echo \"${p}$@\"; }; log started'", "-I% find % -name '*.tmp' -exec rm {} ';'", "git show HEAD@{1}",
        "expr {} '>' 3", "mlr --ifs ';' cat {}", "adb -s {} shell ls '|' wc", "-I% find % -exec sh -c 'mv {} {}.old' ';'",
        "bash -c 'set -- x y; echo \"$@\"'", "bash -c 'function f { echo $1; }; f x'", "sh -c 'awk \"{ print \\$1 }\" file'"
    })
    void an_ordinary_command_causes_no_warning(String command) throws Exception {
        assertThat(dryRun(command).err()).isEmpty();
    }

    private Result dryRun(String command) throws UsageException {
        return new Command().runLine("--dry-run --wd " + directory + " " + command + " ::: a [b] [b]");
    }
}
