package dev.braid.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.cli.console.UsageException;
import dev.braid.cli.run.Command.Result;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests empty lines that are either record separators or missing values. In the tables, ¶ represents a newline. */
class GroupGapsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            -N2 echo {1} {2}       → ann¶1¶¶2¶cy¶3¶ → that may be the first value
            -N2 echo               → ann¶1¶¶2¶cy¶3¶ → that may be the first value
            -n2 echo {1} {2}       → ann¶1¶¶2¶cy¶3¶ → that may be the first value
            -N2 --csv echo {1} {2} → ann¶1¶¶2¶cy¶3¶ → that may be the first value
            -N2 echo {1} {2}       → ¶2¶cy¶3¶       → that may be the first value
            -N2 echo {1} {2}       → ann¶1¶¶2¶      → that may be the first value
            -N2 echo               → ann¶1¶bo¶¶2¶   → inside a group
            """)
    void a_group_that_may_be_shifted_does_not_run(String args, String input, String message) throws UsageException {
        Result result = run("-k --dry-run " + args, input);

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).isIn("", "echo ann 1\n");
        assertThat(result.err()).contains("(\"2\") follows an empty line " + message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '→', textBlock = """
            -N2 echo {1} {2}            → a¶1¶¶b¶2¶¶¶c¶3
            -N2 echo                    → ¶a¶1¶¶b¶2¶¶c¶3¶¶
            -N2 echo {1} {2}            → a¶1¶b¶2¶¶c¶3¶
            -N2 --csv echo {1} {2}      → a¶1¶¶b¶2¶¶c¶3¶
            -N2 --header : echo         → h¶a¶1¶¶b¶2¶¶c¶3¶
            -n2 echo                    → a¶¶1¶¶b¶2¶c¶3¶
            -L2 echo                    → a¶¶1¶¶b¶2¶c¶3¶
            """)
    void separated_records_and_xargs_batches_run(String args, String input) throws UsageException {
        assertThat(run(args, input)).isEqualTo(new Result(0, "a 1\nb 2\nc 3\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-j2", "--colsep=,"})
    void a_record_runs_as_soon_as_the_empty_line_after_it_arrives(String option, @TempDir Path directory) throws UsageException {
        Path printed = directory.resolve("printed");
        var input = new SequenceInputStream(Command.lines("a\n1\n\nb\n2\n\n"), Command.linesAfter(printed, "c\n3\n"));

        assertThat(new Command().in(input).createWhenPrinted(printed, "b 2").run(option, "-N2", "echo"))
                .isEqualTo(new Result(0, "a 1\nb 2\nc 3\n", ""));
    }

    @Test
    void groups_that_an_earlier_run_has_logged_are_accepted(@TempDir Path directory) throws UsageException {
        Path log = directory.resolve("log");
        run("--joblog " + log + " -L2 echo", "a¶¶1¶¶b¶2¶c¶3¶");

        assertThat(run("--joblog " + log + " --resume -N2 echo", "a¶¶1¶¶b¶2¶c¶3¶d¶4¶")).isEqualTo(new Result(0, "d 4\n", ""));
    }

    private static Result run(String args, String input) throws UsageException {
        return Command.reading(input.replace('¶', '\n')).runLine(args);
    }
}
