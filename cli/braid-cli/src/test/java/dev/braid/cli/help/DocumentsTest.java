package dev.braid.cli.help;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.braid.cli.option.OptionSpec;
import dev.braid.cli.option.Subcommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the help text, the man page and the bash completion. */
class DocumentsTest {

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(directory.resolve("braid.1"), ManualPage.text("1.0", "2026-01-31"));
        Files.writeString(directory.resolve("completion"), BashCompletion.text());
        Files.createDirectory(directory.resolve("inputs"));
        Files.writeString(directory.resolve("in put.txt"), "");
    }

    @ParameterizedTest
    @EnumSource
    void the_help_and_the_manual_page_describe_every_option(Subcommand command) {
        String help = Help.text(command).replaceAll("\\s+", " ");
        String manual = ManualPage.text("1.0", "2026-01-31").replace("\\&", "").replace('\n', ' ');

        assertThat(command.options()).allSatisfy(option -> {
            assertThat(help).contains(String.join(", ", option.names()), option.description());
            assertThat(manual).contains(ManualPage.escape(option.description()));
            assertThat(manual).contains(option.spellings().map(ManualPage::escape).toList());
        });
    }

    /** The parsers look up every option in these tables. */
    @ParameterizedTest
    @EnumSource
    void the_help_lists_every_spelling_in_the_entry_of_its_option(Subcommand command) {
        List<String> entries = Stream.of(Help.text(command).split("\n(?! {8})", -1)).map(entry -> entry.replaceAll("\\s+", " ")).toList();

        assertThat(command.options()).allSatisfy(option -> {
            String entry = entries.stream().filter(text -> text.contains(option.description())).findFirst().orElseThrow();
            assertThat(entry.replace(option.description(), "").split("[ ,\\[]", -1)).containsAll(option.spellings().toList());
        });
    }

    @Test
    void the_help_shows_which_other_spellings_need_an_equals_sign() {
        assertThat(Help.text(Subcommand.RUN)).contains("Also: --replace[=TEXT]", "Also: --max-lines[=N]");
    }

    @ParameterizedTest
    @EnumSource
    void the_help_fits_in_80_columns(Subcommand command) {
        assertThat(Help.text(command).lines()).allMatch(line -> line.length() <= 80 && !line.endsWith(" "));
    }

    @ParameterizedTest
    @EnumSource
    void the_help_mentions_only_options_that_exist(Subcommand command) {
        List<String> known = Stream.of(command, Subcommand.RUN).flatMap(c -> c.options().stream()).flatMap(OptionSpec::spellings).toList();

        assertThat(Pattern.compile("--[a-z][a-z-]+").matcher(Help.text(command)).results().map(MatchResult::group)).isSubsetOf(known);
    }

    @Test
    void groff_renders_the_manual_page_without_warnings() throws Exception {
        assumeTrue(!bash("type -P groff").isEmpty(), "groff is not installed");

        assertThat(bash("groff -man -Tascii -ww braid.1 2>&1 >/dev/null")).isEmpty();
        assertThat(bash("groff -man -Tutf8 -P-cbou -rLL=200n braid.1"))
                .contains("'echo \"{} squared is $(({} * {}))\"'", "such as , or '\\t'");
    }

    @Test
    void roff_special_characters_are_escaped() {
        assertThat(ManualPage.escape(".so 'a\\b' -xé…")).isEqualTo("\\&.so \\(aqa\\eb\\(aq \\-x\\[u00E9]...");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            braid ''                          | run report secret member members --help --version
            braid r                           | run report
            braid member --s                  | --slots --secret-file
            braid members --                  | --secret-file --no-secret --help
            braid secret --                   | --secret-file --help
            braid run --secret-file ''        | ''
            braid run --re                    | --recstart --recend --retries --resume --resume-failed --results --report
            braid run -j 4 --halt ''          | now soon never
            braid run --halt = s              | soon
            braid run --progress =            | auto plain none
            braid run --progress ''           | auto plain none
            braid run --progress my_c         | my_command
            braid run --progress --tags       | --tagstring
            braid run --progress none my_c    | my_command
            braid run --progress md5sum --re  | ''
            braid run --ui my_c               | my_command
            braid run --ui = 80 my_c          | my_command
            braid run --workdir build my_c    | my_command
            braid run --header : my_c         | my_command
            braid run --cluster a : 1 my_c    | my_command
            braid run --cluster a : my_c      | ''
            braid report a.jsonl --           | --compare --help
            braid run -k my_c                 | my_command
            braid run --jobs = 4 -- my_c      | my_command
            braid run -a ''                   | ''
            braid run -j                      | -j
            braid run -k md5sum --re          | ''
            braid run md5sum ''               | ''
            """)
    void bash_completes_options_and_their_values_as_well_as_commands(String words, String completed) throws Exception {
        assertThat(bash("my_command() { :; }; . ./completion; COMP_WORDS=(" + words + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _braid; echo ${COMPREPLY[*]}"))
                .isEqualTo(completed + "\n");
    }

    @Test
    void bash_completes_file_names_for_file_options_and_command_arguments() throws Exception {
        for (String line : List.of("braid run -a in\\\\ ", "braid run md5sum in\\\\ ")) {
            // Use an interactive shell, because bash itself completes and quotes the file names.
            assertThat(bash("printf '. ./completion\\nbraid() { printf \"<%%s>\" \"$@\"; }\\n" + line
                    + "\\t\\nexit\\n' | TERM=dumb HISTFILE= bash --norc --noprofile -i 2>/dev/null")).contains("<in put.txt>");
        }
    }

    private String bash(String script) throws IOException, InterruptedException {
        Process bash = new ProcessBuilder("bash", "-c", script).directory(directory.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String out = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        bash.waitFor();
        return out;
    }
}
