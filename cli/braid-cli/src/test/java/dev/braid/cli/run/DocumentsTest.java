package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.help.Completion;
import dev.braid.cli.help.ManualPage;
import dev.braid.cli.option.RunOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual page and the completions. */
class DocumentsTest {

    @TempDir
    private Path folder = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(folder.resolve("braid.1"), ManualPage.text("1.0", "2026-01-31"));
        Files.writeString(folder.resolve("completion"), Completion.bash());
        Files.createDirectory(folder.resolve("inputs"));
        Files.writeString(folder.resolve("in put.txt"), "");
    }

    @Test
    void each_option_of_the_help_is_in_the_manual_page_and_in_the_completions() throws UsageException {
        String help = new Command().run("--help").out().replaceFirst("(?s)\nExamples\n.*", "");
        List<String> options = Pattern.compile("(?<!\\S)--?(?:[a-z][a-z-]+|\\w(?=[, ]))").matcher(help).results()
                .map(MatchResult::group)
                .filter(option -> RunOption.named(option.replaceFirst("--?", "")).isPresent())
                .distinct()
                .toList();

        assertThat(options).contains("-j", "-P", "--jobs", "--delay", "--resume", "-h").hasSizeGreaterThan(30);
        assertThat(options).allSatisfy(option -> {
            assertThat(ManualPage.text("1.0", "2026-01-31")).contains(option.replace("-", "\\-"));
            assertThat(Completion.bash()).containsPattern("[' ]" + option + "[' ]");
            assertThat(Completion.zsh()).containsPattern("\\)" + option + "[+=]?\\[");
        });
    }

    @Test
    void the_manual_page_has_no_mistakes() throws Exception {
        assumeTrue(!bash("type -P groff").isEmpty(), "groff is not installed");

        assertThat(bash("groff -man -Tascii -ww braid.1 2>&1 >/dev/null")).isEmpty();
        assertThat(bash("groff -man -Tutf8 -P-cbou -rLL=200n braid.1")).contains("sh -c 'echo \"$1 squared is $(($1 * $1))\"' _ {}", "such as , or '\\t'");
    }

    @Test
    void characters_that_are_commands_of_the_manual_stay_text() {
        assertThat(ManualPage.escape(".so 'a\\b' -xé…")).isEqualTo("\\&.so \\(aqa\\eb\\(aq \\-x\\[u00E9]...");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            braid ''                          | run report secret member members --help --version
            braid r                           | run report
            braid member --s                  | --secret-file --slots
            braid members --                  | --no-secret --secret-file --help
            braid secret --                   | --secret-file --help
            braid run --secret-file ''        | ''
            braid run --re                    | --recend --retries --resume-failed --results --report --recstart --resume
            braid run -j 4 --halt ''          | now soon never
            braid run --halt = s              | soon
            braid run --progress =            | auto plain none
            braid run -k my_c                 | my_command
            braid run --jobs = 4 -- my_c      | my_command
            braid run -a ''                   | ''
            braid run -j                      | -j
            braid run -k md5sum --re          | ''
            braid run md5sum ''               | ''
            """)
    void bash_completes_options_their_values_and_the_command(String words, String completed) throws Exception {
        assertThat(bash("my_command() { :; }; . ./completion; COMP_WORDS=(" + words + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _braid; echo ${COMPREPLY[*]}"))
                .isEqualTo(completed + "\n");
    }

    @Test
    void bash_completes_names_of_files_after_the_command_and_options_that_take_one() throws Exception {
        for (String line : List.of("braid run -a in\\\\ ", "braid run md5sum in\\\\ ")) {
            // Typed into an interactive shell: bash itself completes files, and quotes their names.
            assertThat(bash("printf '. ./completion\\nbraid() { printf \"<%%s>\" \"$@\"; }\\n" + line
                    + "\\t\\nexit\\n' | TERM=dumb HISTFILE= bash --norc --noprofile -i 2>/dev/null")).contains("<in put.txt>");
        }
    }

    private String bash(String script) throws IOException, InterruptedException {
        Process bash = new ProcessBuilder("bash", "-c", script).directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        bash.waitFor();
        return out;
    }
}
