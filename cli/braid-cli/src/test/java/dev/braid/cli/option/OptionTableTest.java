package dev.braid.cli.option;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.option.CommandArguments.GivenOption;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the option tables and how they are used to parse a command line. */
class OptionTableTest {

    @ParameterizedTest
    @EnumSource
    void no_two_options_share_a_spelling(Subcommand command) {
        assertThat(command.options().stream().flatMap(OptionSpec::spellings)).doesNotHaveDuplicates();
    }

    @Test
    void the_manual_lists_exactly_the_options_of_braid_run() throws IOException {
        Pattern optionName = Pattern.compile("`(-[\\w-]+)");
        List<String> listed = Files.readAllLines(Path.of("../../docs/command.md")).stream()
                .dropWhile(line -> !line.equals("| Option | Description |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> optionName.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(name -> name.group(1))
                .toList();
        List<String> names = Stream.of(RunOption.values()).flatMap(option -> option.spec().names().stream()).toList();

        assertThat(listed).containsExactlyInAnyOrderElementsOf(names);
    }

    @Test
    void no_accepted_option_is_listed_as_unsupported() {
        assertThat(Subcommand.RUN.options().stream().flatMap(OptionSpec::spellings))
                .noneMatch(spelling -> UnsupportedOptions.alternative(spelling.replaceFirst("--?", "")).isPresent());
    }

    @Test
    void every_spelling_selects_its_option_without_consuming_the_command() throws UsageException {
        for (RunOption option : RunOption.values()) {
            for (String spelling : option.spec().spellings().toList()) {
                boolean needsValue = option.spec().takesValue() && !option.spec().isValueOptional(spelling);
                CommandArguments args = split(spelling + (needsValue ? " value" : "") + " echo");

                assertThat(args.options()).extracting(GivenOption::option).as(spelling).containsExactly(option);
                assertThat(args.operands()).as(spelling).containsExactly(Bytes.of("echo"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            --progress,                 '',    ''
            --progress cat,             '',    cat
            --progress --pipe cat,      '',    cat
            --progress -- plain,        '',    plain
            --progress auto cat,        auto,  cat
            --progress plain cat,       plain, cat
            --progress none cat,        none,  cat
            --progress=none plain,      none,  plain
            """)
    void the_progress_option_consumes_the_next_word_only_if_it_is_a_mode(String line, String value, String command) throws UsageException {
        CommandArguments args = split(line);

        assertThat(args.last(RunOption.PROGRESS).map(GivenOption::value)).hasValue(value);
        assertThat(Bytes.join(args.operands()).text()).isEqualTo(command);
    }

    private static CommandArguments split(String line) throws UsageException {
        List<Bytes> words = Stream.of(line.split(" ", -1)).map(Bytes::of).toList();
        return new CommandArguments(words);
    }
}
